.DEFAULT_GOAL := help
.PHONY: help help-all demo demo-swarm test-swarm bench-swarm test-nomad test-kubernetes test-pods bench-hpa bench-controller test-stores bench-stores bench-report bench-report-savings bench-queues bench-nomad bench-capacity bench-simulation simulate picture check test bundle sbom release docs format bench bench-files bench-against bench-plan bench-headroom bench-sarimax bench-forecast bench-decisions replay e2e soak clean

MVN := $(if $(shell command -v mvn),mvn,./mvnw) -B -ntp
comma := ,
E2E := java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "e2e/target/classes:e2e/target/lib/*"
QUICK_BUILD := mkdir -p target && touch target/unchecked && $(MVN) -q -T 2 package -pl e2e -am -Dchecker.argument=-g \
	-Dmaven.test.skip=true -DskipTests -Dspotless.check.skip=true -Dwarnings.argument=-nowarn >&2

FIRST := demo|check|test|docs|release|help-all
BENCHMARKS := bench[a-z-]*|replay
TARGETS = grep -hE '^[a-z0-9-]+:.*\#\# ' $(MAKEFILE_LIST) | sed -E 's/:.*\#\# /\t/' | expand -t 20

help:
	@$(TARGETS) | grep -E '^($(FIRST)) '

help-all: help ## also list the other targets and the benchmarks
	@printf '\nOther targets\n'
	@$(TARGETS) | grep -vE '^($(FIRST)|$(BENCHMARKS)) '
	@printf '\nBenchmarks (docs/reference/performance.md)\n'
	@$(TARGETS) | grep -E '^($(BENCHMARKS)) ' | sort

demo: ## build, then play a day of a shop in half a minute (DEMO_ARGS="--help")
	@echo "building (a minute or two the first time) ..." >&2
	@$(QUICK_BUILD)
	@optimizer/target/quarkus-app/optimizer demo $(DEMO_ARGS)

demo-swarm: ## scale a real service on a swarm of three nodes on this machine (needs root and Go)
	@echo "building (a few minutes the first time) ..." >&2
	@e2e/swarm/parts
	@$(QUICK_BUILD)
	@$(E2E) io.productify.e2e.swarm.SwarmDemo

test-swarm: ## run the scenarios on real Docker swarms (needs root, Go and micromamba)
	@e2e/parts install || test $$? = 4
	@e2e/swarm/parts --traefik
	@$(MVN) verify -pl e2e -am -Dswarm.skip=false -Dtest='io.productify.e2e.swarm.*Test' -Dsurefire.failIfNoSpecifiedTests=false

bench-swarm: ## measure start, cycle and memory of swarmctl with 100 real services (needs root and Go)
	@e2e/swarm/parts
	@$(QUICK_BUILD)
	@$(E2E) io.productify.e2e.swarm.SwarmBench

test-nomad: ## run the scenarios on a real Nomad and with real proxies and RabbitMQ (needs Go and micromamba)
	@e2e/parts install || test $$? = 4
	@e2e/parts stand
	@$(MVN) verify -pl e2e -am -Dnomad.skip=false -Dtest='io.productify.e2e.stand.*Test,RealProgramsTest' -Dsurefire.failIfNoSpecifiedTests=false

test-kubernetes: ## run the scenarios on a real control plane of Kubernetes (needs micromamba)
	@e2e/parts install || test $$? = 4
	@e2e/parts kubernetes
	@$(MVN) verify -pl e2e -am -Dkubernetes.skip=false -Dtest='io.productify.e2e.kubernetes.*Test' -Dsurefire.failIfNoSpecifiedTests=false

test-pods: ## install the chart on a real kubelet, and judge by a client: 20 minutes (needs root, Go and micromamba)
	@e2e/parts install || test $$? = 4
	@e2e/parts pods
	@$(QUICK_BUILD)
	@e2e/pods/images
	@e2e/pods/machine $(E2E) -Djava.util.concurrent.ForkJoinPool.common.parallelism=2 io.productify.e2e.kubernetes.RealPods

bench-hpa: ## play five short days to real HPAs and to the backtest's hpa: 20 minutes
	@e2e/parts kubernetes
	@$(QUICK_BUILD)
	@$(E2E) io.productify.e2e.kubernetes.HpaBench

bench-controller: ## measure reconciliations, writes and memory of the controller with 1,000 resources: ten minutes
	@e2e/parts kubernetes
	@$(QUICK_BUILD)
	@grep -m1 'model name' /proc/cpuinfo; echo "cores: $$(nproc)"; java -version 2>&1 | head -1
	@$(E2E) io.productify.e2e.kubernetes.ControllerBench

test-stores: ## run the tests of reading on Prometheus 2, Prometheus 3 and VictoriaMetrics (needs Go)
	@e2e/parts install || test $$? = 4
	@e2e/parts stores
	@$(MVN) test -pl optimizer -Dstores -Dgroups=real-prometheus

RELEASED := target/9951f2bf

$(RELEASED):
	@mkdir -p $@.new && git archive $(notdir $@) | tar -x -C $@.new
	@cd $@.new && $(MVN) -q package -pl optimizer -Dchecker.argument=-g -Dmaven.test.skip=true -Dspotless.check.skip=true
	@mv $@.new $@

bench-stores: $(RELEASED) ## measure a plan's processor time with 200 applications, beside the last release, and with 2,000: 40 minutes
	@$(QUICK_BUILD)
	@grep -m1 'model name' /proc/cpuinfo; echo "cores: $$(nproc)"; java -version 2>&1 | head -1
	@$(E2E) io.productify.e2e.bench.StoreLoad 200 5 10 $(RELEASED)
	@$(E2E) io.productify.e2e.bench.StoreLoad 2000 10 5

bench-report: ## measure time and memory of optimizer report with 10 and 100 services in a real Prometheus: six minutes
	@$(QUICK_BUILD)
	@grep -m1 'model name' /proc/cpuinfo; echo "cores: $$(nproc)"; java -version 2>&1 | head -1
	@$(E2E) io.productify.e2e.bench.ReportBench optimizer/target/quarkus-app/optimizer

bench-nomad: ## play a shop's morning on a real Nomad and in the simulation: 35 minutes
	@e2e/parts install || test $$? = 4
	@e2e/parts stand
	@$(QUICK_BUILD)
	@grep -m1 'model name' /proc/cpuinfo; echo "cores: $$(nproc)"; java -version 2>&1 | head -1
	@$(subst bench/target/classes,e2e/target/classes:e2e/target/lib/*,$(SIMULATION)) -Djava.util.concurrent.ForkJoinPool.common.parallelism=2 io.productify.e2e.stand.NomadBench

check: ## format, compile everything, and run the unit tests of the changed classes, in about a minute
	@start=$$(date +%s); mkdir -p target && touch target/unchecked && \
	$(MVN) -q -T 2 spotless:apply test -Dspotless.check.skip=true -Dchecker.argument=-g \
		-Dtest="$$(.ci/changed-tests)" -Dsurefire.failIfNoSpecifiedTests=false && \
	echo "checked in $$(($$(date +%s) - start)) s"

test: ## run the tests, with real parts where possible; CI adds the release, Swarm, Nomad and Kubernetes
	@.ci/test $(TEST_ARGS)

bundle: ## make strategy-plugin/target/bundle, the plugin with its own Java
	@$(MVN) -Pbundle package -pl strategy-plugin -DskipTests
	@ls -d strategy-plugin/target/bundle

sbom: ## list the shipped libraries in the format CycloneDX: optimizer/target/bom.json, strategy-plugin/target/bom.json
	@$(MVN) -q -Psbom verify -pl e2e -am -Dtest=DependencyListTest \
		-Dsurefire.failIfNoSpecifiedTests=false -Dspotless.check.skip=true
	@ls optimizer/target/bom.json strategy-plugin/target/bom.json

release: ## build anew, and write archives, Debian packages and checksums into target/release
	@$(MVN) -q -Pbundle,sbom clean package -pl '!bench,!e2e' -Dmaven.test.skip=true -DskipTests -Dspotless.check.skip=true
	@deploy/release

docs: ## generate the settings pages and the examples in docs/contract from the code
	@$(MVN) -q test -pl optimizer -Dtest=ConfigurationReferenceTest,ApplicationsResourceTest -Ddocs.write=true

format: ## format the sources
	@$(MVN) -q spotless:apply

bench: ## measure start, memory and request times of optimizer and plugin: over ten minutes
	@$(MVN) -q package -DskipTests -Dspotless.check.skip=true
	@java -cp "e2e/target/classes:e2e/target/lib/*" io.productify.e2e.bench.Bench

bench-files: ## list the source files that one request executes
	@$(MVN) -q package -Dmaven.test.skip=true -DskipTests -Dspotless.check.skip=true
	@java -cp "e2e/target/classes:e2e/target/lib/*" io.productify.e2e.bench.FilesOfARequest

bench-against: ## compare the time of a request with that of another built checkout: OTHER=dir
	@test -x "$(OTHER)/optimizer/target/quarkus-app/optimizer" || { echo "OTHER must name a checkout in which mvn package has run" >&2; exit 2; }
	@$(MVN) -q package -DskipTests -Dspotless.check.skip=true
	@java -cp "e2e/target/classes:e2e/target/lib/*" io.productify.e2e.bench.Bench --against "$(OTHER)"

bench-plan: ## measure plans by exact and by milp, and the memory of 100,000 of them
	@$(MVN) -q -Pbench -pl optimizer,bench package -DskipTests -Dquarkus.build.skip=true -Dspotless.check.skip=true
	@grep -m1 'model name' /proc/cpuinfo; echo "cores: $$(nproc)"; java -version 2>&1 | head -1
	@java -cp "bench/target/classes:bench/target/lib/*" org.openjdk.jmh.Main $(or $(ONLY),'PlanBenchmark|TwoStreamBenchmark|ExactBenchmark')
	@java -Xmx256m -cp "bench/target/classes:bench/target/lib/*" io.productify.bench.PlanMemory

bench-headroom: ## measure the time and the memory that a service level and boosted trees take
	@$(MVN) -q -Pbench -pl optimizer,bench package -DskipTests -Dquarkus.build.skip=true -Dspotless.check.skip=true
	@java -cp "bench/target/classes:bench/target/lib/*" io.productify.bench.HeadroomBench

bench-sarimax: ## measure the SARIMAX kernel
	@$(MVN) -q -Pbench -pl optimizer,bench package -DskipTests -Dquarkus.build.skip=true -Dspotless.check.skip=true
	@grep -m1 'model name' /proc/cpuinfo; echo "cores: $$(nproc)"; java -version 2>&1 | head -1
	@java -cp "bench/target/classes:bench/target/lib/*" org.openjdk.jmh.Main SarimaxBenchmark

bench-forecast: ## compare forecasts on recorded traces (TRACES=dir, LIGHTGBM=file)
	@$(MVN) -q -Pbench -pl optimizer,bench package -DskipTests -Dquarkus.build.skip=true -Dspotless.check.skip=true
	@java -cp "bench/target/classes:bench/target/lib/*" io.productify.bench.quality.ForecastBench $(TRACES) $(LIGHTGBM:%=--lightgbm=%)

bench-decisions: ## write 1000 decisions per second for a minute (STORE=jdbc:...), and measure the cost for a request
	@$(MVN) -q -Pbench package -DskipTests -Dspotless.check.skip=true
	@grep -m1 'model name' /proc/cpuinfo; echo "cores: $$(nproc)"; java -version 2>&1 | head -1
	@rm -f bench/target/decisions.db*
	@java -cp "bench/target/classes:optimizer/target/classes:optimizer/target/quarkus-app/lib/main/*:optimizer/target/quarkus-app/lib/boot/*" io.productify.bench.DecisionLogBench \
		$(or $(STORE),jdbc:sqlite:bench/target/decisions.db) 1000 60 10000
	@java -cp "e2e/target/classes:e2e/target/lib/*" io.productify.e2e.bench.DecisionLogCost

ENGINE := exact
REPLAYED := optimizer/target/replay
REPLAY = optimizer/target/quarkus-app/optimizer backtest --most-steps 9000 --engine $(ENGINE) \
	--service-level 99,99.9,99.99 --baseline target-value:target=0.85

replay: ## compare plans at three service levels with reactive rules on recorded traces (TRACES=dir, ENGINE=exact)
	@$(MVN) -q -pl optimizer package -DskipTests -Dspotless.check.skip=true
	@grep -m1 'model name' /proc/cpuinfo; echo "cores: $$(nproc)"; java -version 2>&1 | head -1
	@mkdir -p $(REPLAYED)
	@awk 'BEGIN { print "timestamp_seconds,value"; noise = 1; for (t = 0; t < 28 * 86400; t += 60) { \
		noise = noise * 16807 % 2147483647; hour = t % 86400 / 3600; rate = hour >= 6 && hour < 20 ? 1000 : 100; \
		print t "," rate * (1 + 0.104 * (noise / 2147483647 - 0.5)) } }' >$(REPLAYED)/daily_step.csv
	@play() { \
		echo "== steps from starting a replica until it serves: $$1"; \
		$(REPLAY) --startup-steps $$1 --trace $(TRACES)/*.csv --out $(REPLAYED)/$$1-steps && \
		$(REPLAY) --startup-steps $$1 --trace $(REPLAYED)/daily_step.csv --out $(REPLAYED)/$$1-steps/daily_step; \
	}; \
	failed=0; \
	play 3 >$(REPLAYED)/3-steps.txt 2>&1 & \
	play 1 || failed=1; \
	wait $$! || failed=1; \
	cat $(REPLAYED)/3-steps.txt; exit $$failed
	@$(MAKE) -s bench-capacity

# The simulation needs the service's libraries, and the launcher's options for the JIT compiler.
SIMULATION = java -XX:+UseSerialGC -Xms512m -XX:CompileCommand=quiet '-XX:CompileCommand=MaxNodeLimit,*BOBYQAOptimizer::*,1000' \
	-XX:InlineSmallCode=1000 -XX:FreqInlineSize=100 -Djava.util.logging.manager=org.jboss.logmanager.LogManager \
	-cp "bench/target/classes:optimizer/target/classes:optimizer/target/quarkus-app/lib/main/*:optimizer/target/quarkus-app/lib/boot/*"
CAPACITY_TABLE = $(SIMULATION) io.productify.bench.CapacityTable

simulate: ## check the invariants on random scenarios (SEED=random SEEDS=1 HOURS=24)
	@seed=$(or $(SEED),$$(date +%s)); echo "from seed $$seed"; \
	$(MVN) -q test -pl optimizer -Dtest=InvariantsTest -Dspotless.check.skip=true -Dtest.jvm=-XX:+UseSerialGC \
		-Dsimulation.seed=$$seed -Dsimulation.seeds=$(or $(SEEDS),1) -Dsimulation.hours=$(or $(HOURS),24) && echo "all invariants held"

bench-simulation: ## play two days of four services request by request beside HPAs, and measure the time of a day
	@$(MVN) -q -Pbench -pl optimizer,bench package -DskipTests -Dspotless.check.skip=true
	@grep -m1 'model name' /proc/cpuinfo; java -version 2>&1 | head -1
	@$(SIMULATION) io.productify.bench.SimulatedDay

bench-report-savings: ## hold the report on 50 invented services against their next week: 20 minutes (SEED=1 SEEDS=50)
	@$(MVN) -q -Pbench -pl optimizer,bench -am package -DskipTests -Dspotless.check.skip=true
	@$(SIMULATION) io.productify.bench.ReportHonesty $(or $(SEED),1) $(or $(SEEDS),50)

bench-queues: ## play three days of four traces as queues, beside KEDA's best thresholds: eight minutes (TRACES=dir)
	@$(MVN) -q -Pbench -pl optimizer,bench -am package -DskipTests -Dspotless.check.skip=true
	@$(SIMULATION) io.productify.bench.QueueTable 3 0 $(addprefix $(TRACES)/,ms_mongo_app1_req_60s.csv wc98_web_60s.csv nasa95_jul_web_60s.csv twitter_stream_60s.csv)

bench-capacity: ## play recorded traces on replicas that queue, with a learned and the best typed capacity (TRACES=dir)
	@$(MVN) -q -Pbench -pl optimizer,bench package -DskipTests -Dspotless.check.skip=true
	@$(CAPACITY_TABLE) $(addprefix $(TRACES)/,wc98_web_60s.csv nasa95_jul_web_60s.csv isp_uk_traffic_300s.csv azure_fleet_cpu_300s.csv)
	@echo "== traces that no constant was chosen on"
	@$(CAPACITY_TABLE) $(addprefix $(TRACES)/,azure_func21_bursty_60s.csv ms_mongo_app1_req_60s.csv) $(wildcard $(TRACES)/more/*.csv)

picture: ## take docs/images/console.png again, from the running demo (needs Chromium)
	@e2e/parts install
	@$(MVN) package -DskipTests -pl optimizer,strategy-plugin
	@$(MVN) verify -pl e2e -am -Dtest=DemoPicture -Dsurefire.failIfNoSpecifiedTests=false
	@ls -l docs/images/console.png

e2e: ## run only the scenarios on real parts
	@e2e/parts install
	@$(MVN) package -DskipTests -pl optimizer,strategy-plugin
	@$(MVN) verify -pl e2e -am -Dtest='io.productify.e2e.**' -Dsurefire.failIfNoSpecifiedTests=false

soak: ## inject faults under load, and check that no count is too low (MINUTES=10 SEED=random)
	@e2e/parts install || test $$? = 4
	@$(MVN) -q package -Dmaven.test.skip=true -DskipTests -Dspotless.check.skip=true
	@java -XX:TieredStopAtLevel=1 -cp "e2e/target/classes:e2e/target/lib/*" io.productify.e2e.soak.Soak $(or $(MINUTES),10) $(SEED)

clean: ## remove the files of the build
	@$(MVN) -q clean
