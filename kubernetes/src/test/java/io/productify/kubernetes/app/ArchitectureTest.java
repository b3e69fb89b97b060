package io.productify.kubernetes.app;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.productify.kubernetes.cluster.Cluster;
import io.productify.kubernetes.cluster.Workload;

@AnalyzeClasses(
    packages = "io.productify.kubernetes",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule NO_CYCLES =
      slices().matching("io.productify.kubernetes.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule RECONCILERS_KNOW_NO_CLIENT_LIBRARY =
      noClasses()
          .that()
          .resideInAPackage("..reconcile")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.fabric8..");

  @ArchTest
  static final ArchRule ONLY_THE_RECONCILER_CHANGES_A_COUNT =
      noClasses()
          .that()
          .doNotHaveSimpleName("Reconciler")
          .should()
          .callMethod(Cluster.class, "scale", Workload.class, int.class);
}
