// cAdvisor, reduced to the CPU and memory of Docker's containers: its own manager and collector, without its web
// pages. It takes cAdvisor's flags, and serves /metrics on port 8080.
package main

import (
	"flag"
	"log"
	"net/http"
	"os"
	"slices"
	"time"

	_ "github.com/google/cadvisor/container/docker/install"
	"github.com/google/cadvisor/lib/cache/memory"
	"github.com/google/cadvisor/lib/container"
	"github.com/google/cadvisor/lib/container/containerd"
	"github.com/google/cadvisor/lib/manager"
	"github.com/google/cadvisor/lib/metrics"
	"github.com/google/cadvisor/lib/model"
	"github.com/google/cadvisor/lib/utils/sysfs"
	"github.com/google/cadvisor/lib/watcher"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"k8s.io/utils/clock"
)

// The socket of a containerd that dockerd has started itself.
const ownContainerd = "/var/run/docker/containerd/containerd.sock"

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func isDocker(factory container.ContainerHandlerFactory) bool {
	return factory.String() == "docker"
}

func main() {
	flag.Parse()
	if !exists(*containerd.ArgContainerdEndpoint) && exists(ownContainerd) {
		*containerd.ArgContainerdEndpoint = ownContainerd
	}
	wanted := container.MetricSet{container.CpuUsageMetrics: {}, container.MemoryUsageMetrics: {}}
	containers, err := manager.New(memory.New(time.Minute, nil), sysfs.NewRealSysFs(),
		manager.HousekeepingConfigFlags, wanted, []string{""}, nil, "", 0)
	if err == nil {
		err = containers.Start()
	}
	if err != nil {
		log.Fatal(err)
	}
	// cAdvisor would go on without any container, and never try again.
	if !slices.ContainsFunc(container.GetReorderedFactoryList(watcher.Raw), isDocker) {
		log.Fatal("Docker's containers cannot be read: check -docker and -containerd")
	}
	newest := model.RequestOptions{IdType: model.TypeName, Count: 1, Recursive: true}
	registry := prometheus.NewRegistry()
	registry.MustRegister(metrics.NewPrometheusCollector(containers, nil, wanted, clock.RealClock{}, newest), oomKills{containers, newest})
	log.Fatal(http.ListenAndServe(":8080", promhttp.HandlerFor(registry, promhttp.HandlerOpts{ErrorHandling: promhttp.ContinueOnError})))
}
