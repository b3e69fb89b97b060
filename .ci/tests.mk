# The order of the steps of .ci/test. The scenarios mostly wait, so with make -j2 the other tests run beside them, and give way.
.PHONY: built quick-tests store-tests scenario-tests

built:
	@.ci/test $(if $(ALL),checked-build,build) $(TEST_ARGS)

quick-tests: built
	@$(if $(ALL),nice -n 5) .ci/test quick $(TEST_ARGS)

store-tests: quick-tests
	@nice -n 5 .ci/test stores $(TEST_ARGS)

scenario-tests: built
	@.ci/test scenarios $(TEST_ARGS) || { .ci/failures; exit 1; }
