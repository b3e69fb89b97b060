// Command vpa feeds the samples of one workload to the recommender of the Vertical Pod Autoscaler, with its default
// settings, and prints the cores and bytes of each container.
//
// A line of the input has a container, a second, the replicas, and the cores and bytes of each of them.
package main

import (
	"bufio"
	"fmt"
	"log"
	"os"
	"time"

	"k8s.io/autoscaler/vertical-pod-autoscaler/pkg/recommender/config"
	"k8s.io/autoscaler/vertical-pod-autoscaler/pkg/recommender/logic"
	"k8s.io/autoscaler/vertical-pod-autoscaler/pkg/recommender/model"
)

func main() {
	states := model.ContainerNameToAggregateStateMap{}
	pods := map[string][]*model.ContainerState{}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var name string
		var second int64
		var replicas int
		var cores, bytes float64
		if _, err := fmt.Sscan(lines.Text(), &name, &second, &replicas, &cores, &bytes); err != nil {
			log.Fatalf("%q: %v", lines.Text(), err)
		}
		if states[name] == nil {
			states[name] = model.NewAggregateContainerState()
		}
		for len(pods[name]) < replicas {
			pods[name] = append(pods[name], model.NewContainerState(model.Resources{}, states[name]))
		}
		pods[name] = pods[name][:replicas]
		at := time.Unix(second, 0)
		for _, pod := range pods[name] {
			pod.AddSample(&model.ContainerUsageSample{MeasureStart: at, Usage: model.CPUAmountFromCores(cores), Resource: model.ResourceCPU})
			pod.AddSample(&model.ContainerUsageSample{MeasureStart: at, Usage: model.MemoryAmountFromBytes(bytes), Resource: model.ResourceMemory})
		}
	}
	for name, advice := range recommender().GetRecommendedPodResources(states) {
		fmt.Println(name, model.CoresFromCPUAmount(advice.Target[model.ResourceCPU]), model.BytesFromMemoryAmount(advice.Target[model.ResourceMemory]))
	}
}

func recommender() logic.PodResourceRecommender {
	defaults := config.DefaultRecommenderConfig()
	return logic.CreatePodResourceRecommender(logic.RecommendationConfig{
		SafetyMarginFraction:   defaults.SafetyMarginFraction,
		PodMinCPUMillicores:    defaults.PodMinCPUMillicores,
		PodMinMemoryMb:         defaults.PodMinMemoryMb,
		TargetCPUPercentile:    defaults.TargetCPUPercentile,
		TargetMemoryPercentile: defaults.TargetMemoryPercentile,
		// The bounds are computed too, and not printed.
		ConfidenceIntervalCPU:    defaults.ConfidenceIntervalCPU,
		ConfidenceIntervalMemory: defaults.ConfidenceIntervalMemory,
	})
}
