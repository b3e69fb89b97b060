package io.productify.swarm;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Service;

@AnalyzeClasses(
    packages = "io.productify.swarm",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule NO_CYCLES =
      slices().matching("io.productify.swarm.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule ONLY_SCALER_AND_MOVER_CHANGE_A_COUNT =
      noClasses()
          .that()
          .resideOutsideOfPackages("..execute", "..drain")
          .should()
          .callMethod(Docker.class, "scale", Service.class, int.class);
}
