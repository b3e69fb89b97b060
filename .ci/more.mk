# Targets that are rarely needed. make help-all lists them.
.PHONY: help-all demo-swarm bundle sbom format picture

help-all: help
	@printf '\nOther targets\n'
	@grep -hE '^[a-z-]+: #- ' .ci/more.mk | sed -E 's/: #- /\t/' | expand -t 12
	@printf '\nBenchmarks: make bench NAME=...\n'
	@bench/run list

demo-swarm: #- scale a real service on a swarm of three nodes on this machine (needs root and Go)
	@echo "building (a few minutes the first time) ..." >&2
	@e2e/swarm/parts
	@.ci/build -pl e2e
	@$(RIG) -XX:+UseSerialGC io.productify.e2e.swarm.SwarmDemo

bundle: #- make strategy-plugin/target/bundle, the plugin with its own Java
	@$(MVN) -Pbundle package -pl strategy-plugin -DskipTests
	@ls -d strategy-plugin/target/bundle

sbom: #- list the shipped libraries in the format CycloneDX: optimizer/target/bom.json, strategy-plugin/target/bom.json
	@$(MVN) -q -Psbom verify -pl e2e -Dtest=DependencyListTest -Dspotless.check.skip=true
	@ls optimizer/target/bom.json strategy-plugin/target/bom.json

format: #- format the sources
	@$(MVN) -q spotless:apply

picture: #- take docs/images/console.png again, from the running demo (needs Chromium)
	@e2e/parts install
	@$(MVN) verify -pl e2e -Dtest=DemoPicture
	@ls -l docs/images/console.png
