package main

import (
	"os"
	"path"
	"strconv"
	"strings"

	"github.com/google/cadvisor/lib/manager"
	"github.com/google/cadvisor/lib/model"
	"github.com/prometheus/client_golang/prometheus"
)

var oomEvents = prometheus.NewDesc("container_oom_events_total", "Processes of a task that were killed for their memory.",
	[]string{"id", "container_label_com_docker_swarm_service_name", "container_label_com_docker_swarm_task_id"}, nil)

// oomKills exports cAdvisor's counter from the control groups. cAdvisor itself counts in the kernel's log, which a
// service of a swarm may not read.
type oomKills struct {
	containers manager.Manager
	options    model.RequestOptions
}

func (oomKills) Describe(out chan<- *prometheus.Desc) {
	out <- oomEvents
}

func (kills oomKills) Collect(out chan<- prometheus.Metric) {
	// A container that cannot be read is left out. The other collector reports that.
	found, _ := kills.containers.GetRequestedContainersInfo("/", kills.options)
	for cgroup, info := range found {
		service, task := info.Spec.Labels["com.docker.swarm.service.name"], info.Spec.Labels["com.docker.swarm.task.id"]
		if count, known := killsIn(cgroup); known && task != "" {
			out <- prometheus.MustNewConstMetric(oomEvents, prometheus.CounterValue, count, cgroup, service, task)
		}
	}
}

// killsIn reads the file of cgroup v2, or else that of v1. Both have a line "oom_kill COUNT".
func killsIn(cgroup string) (count float64, known bool) {
	const root = "/sys/fs/cgroup"
	for _, file := range []string{path.Join(root, cgroup, "memory.events"), path.Join(root, "memory", cgroup, "memory.oom_control")} {
		text, _ := os.ReadFile(file)
		for line := range strings.Lines(string(text)) {
			if value, found := strings.CutPrefix(line, "oom_kill "); found {
				count, err := strconv.ParseFloat(strings.TrimSpace(value), 64)
				return count, err == nil
			}
		}
	}
	return 0, false
}
