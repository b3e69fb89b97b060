.DEFAULT_GOAL := help
.PHONY: help demo check test test-all e2e simulate soak bench docs release clean

MVN := .ci/mvn
RIG := java -XX:TieredStopAtLevel=1 -cp "e2e/target/classes:e2e/target/lib/*"
# Only the command line sets these; some systems have them in the environment.
NAME :=
PLATFORM :=
LOAD := requests
SEARCH_requests := HarmSearchTest\#clients*
SEARCH_queues := HarmSearchTest\#items*
SEARCH_cpu := HarmSearchTest\#withCpu*
SEARCH_healthy := HarmSearchTest\#healthy*
SEARCH_unseen := ScaleDownSearchTest
ALL := $(filter test-all,$(MAKECMDGOALS))

help:
	@grep -hE '^[a-z0-9-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 12

demo: ## build, then play a day of a shop in half a minute (DEMO_ARGS="--help")
	@echo "building (a minute or two the first time) ..." >&2
	@.ci/build -pl e2e
	@optimizer/target/quarkus-app/optimizer demo $(DEMO_ARGS)

check: ## format, compile everything, and run the unit tests of the changed classes
	@start=$$(date +%s); mkdir -p target && touch target/unchecked && \
	$(MVN) -q -T 2 spotless:apply test -Dspotless.check.skip=true -Dchecker.argument=-g -Dtest="$$(.ci/changed-tests)" && \
	echo "checked in $$(($$(date +%s) - start)) s"

test: quick-tests ## run the tests that need only a JDK
	@$(if $(ALL),,.ci/summary)

test-all: scenario-tests test store-tests ## also run the checkers, real servers, a browser, the platforms and the release (needs root; faster with -j2)
	@e2e/parts check
	@.ci/summary

e2e: ## run only the scenarios on real parts (PLATFORM=nomad, swarm, kubernetes, newest-kubernetes, pods, cpu, replicas, gateway, models or stores)
	@e2e/run "$(PLATFORM)" $(TEST_ARGS)

simulate: ## search random scenarios for errors and waste (SEED=random SEEDS=10 LOAD=requests, queues, cpu, healthy or unseen); with HOURS, check the invariants instead; with ASSIST=1, compare with an HPA alone
	$(if $(SEARCH_$(LOAD)),,$(error LOAD must be requests, queues, cpu, healthy or unseen, was '$(LOAD)'))
	@seed=$(or $(SEED),$$(date +%s)); echo "from seed $$seed"; reports=optimizer/simulation/target/surefire-reports; rm -rf $$reports; \
	$(MVN) -q test -pl optimizer/simulation -Dspotless.check.skip=true -Dsimulation.seed=$$seed \
		$(if $(HOURS),-Dtest=InvariantsTest -Dsimulation.seeds=$(or $(SEEDS),1) -Dsimulation.hours=$(HOURS),-Dtest=$(if $(ASSIST),AssistSearchTest,'$(SEARCH_$(LOAD))') -Dsimulation.seeds=$(or $(SEEDS),10)) \
		&& { grep -qs "<testcase" $$reports/*.xml || { echo "no test has run: correct its name in the Makefile"; false; }; } \
		&& echo "$(if $(HOURS),all invariants held,the search is no worse than its known result)"

soak: ## inject faults into real programs under load, and check that no count is too low (MINUTES=10 SEED=random)
	@e2e/parts install || test $$? = 4
	@.ci/build -pl e2e
	@$(RIG) io.productify.e2e.soak.Soak $(or $(MINUTES),10) $(SEED)

bench: ## run a benchmark (NAME=list names them)
	@bench/run $(NAME)

docs: ## generate the settings pages and the examples in docs/contract from the code
	@$(MVN) -q test -pl optimizer -Dtest=ConfigurationReferenceTest,ApplicationsResourceTest -Ddocs.write=true

release: ## build anew, and write archives, Debian packages and checksums into target/release
	@$(MVN) -q -Pbundle,sbom clean package -pl '!bench,!e2e' -Dmaven.test.skip=true -DskipTests -Dspotless.check.skip=true
	@deploy/release

clean: ## remove the files of the build
	@$(MVN) -q clean

include .ci/tests.mk .ci/more.mk
