// cAdvisor, reduced to the CPU and memory of Docker's containers: its own manager and collector, without its web
// pages. It takes cAdvisor's flags, and serves /metrics on port 8080.
package main

import (
	"flag"
	"log"
	"net/http"
	"time"

	_ "github.com/google/cadvisor/container/docker/install"
	"github.com/google/cadvisor/lib/cache/memory"
	"github.com/google/cadvisor/lib/container"
	"github.com/google/cadvisor/lib/manager"
	"github.com/google/cadvisor/lib/metrics"
	"github.com/google/cadvisor/lib/model"
	"github.com/google/cadvisor/lib/utils/sysfs"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"k8s.io/utils/clock"
)

func main() {
	flag.Parse()
	wanted := container.MetricSet{container.CpuUsageMetrics: {}, container.MemoryUsageMetrics: {}}
	containers, err := manager.New(memory.New(time.Minute, nil), sysfs.NewRealSysFs(),
		manager.HousekeepingConfigFlags, wanted, []string{""}, nil, "", 0)
	if err == nil {
		err = containers.Start()
	}
	if err != nil {
		log.Fatal(err)
	}
	newest := model.RequestOptions{IdType: model.TypeName, Count: 1, Recursive: true}
	registry := prometheus.NewRegistry()
	registry.MustRegister(metrics.NewPrometheusCollector(containers, nil, wanted, clock.RealClock{}, newest))
	log.Fatal(http.ListenAndServe(":8080", promhttp.HandlerFor(registry, promhttp.HandlerOpts{ErrorHandling: promhttp.ContinueOnError})))
}
