package io.productify.optimizer;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateChanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The rules of the structure that CONTRIBUTING states, executable. */
@AnalyzeClasses(
    packages = "io.productify.optimizer",
    importOptions = ArchitectureTest.WithoutTests.class)
class ArchitectureTest {

  private static final String BASE = "io.productify.optimizer";
  private static final String ROOT = BASE + ".";

  /** The groups of the core and then the other modules. Each may use only those before it. */
  private static final List<String> LAYERS =
      List.of(
          "time",
          "load",
          "forecast",
          "learn",
          "plan",
          "state",
          "pipeline",
          "view",
          "adapters",
          "wiring",
          "simulation",
          "tools",
          "api",
          "validate",
          "demo",
          "telemetry",
          "tls",
          "app");

  private static final String PROMETHEUS = ROOT + "adapters.prometheus";

  /** The parts of the Prometheus adapter, and then its entry points, in the same order. */
  private static final List<String> PROMETHEUS_PARTS =
      List.of(
          ".promql",
          ".client",
          ".settings",
          ".queries",
          ".discovery",
          ".samples",
          ".signals",
          ".read",
          "");

  private static final String[] CORE = packages(LAYERS.subList(0, LAYERS.indexOf("adapters")));

  /** Beside the core, these calculate and do nothing else. */
  private static final DescribedPredicate<JavaClass> PURE =
      resideInAnyPackage(CORE)
          .or(
              resideInAnyPackage(
                  ROOT + "simulation",
                  ROOT + "simulation.fault",
                  ROOT + "simulation.service",
                  ROOT + "tools.replay",
                  ROOT + "tools.report.size",
                  ROOT + "tools.report.survey"));

  /** The tests of other modules come as folders or as jars. */
  static final class WithoutTests implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("/test-classes/") && !location.contains("-tests.jar");
    }
  }

  @ArchTest
  static final ArchRule CORE_KNOWS_NO_FRAMEWORK =
      noClasses()
          .that(PURE)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                  "io.quarkus..",
                  "io.vertx..",
                  "io.smallrye..",
                  "io.micrometer..",
                  "jakarta..",
                  "org.eclipse.microprofile..",
                  "org.jboss..",
                  "org.slf4j..",
                  "java.util.logging..",
                  "java.net..",
                  "java.io..",
                  "java.nio..",
                  "java.sql..",
                  "com.fasterxml..",
                  "tech.tablesaw..",
                  "com.google.ortools.."));

  @ArchTest
  static final ArchRule CORE_READS_NO_CLOCK_AND_DRAWS_NOTHING =
      noClasses()
          .that(
              PURE.or(
                  resideInAnyPackage(
                      ROOT + "adapters..", ROOT + "simulation..", ROOT + "tools.traces")))
          .and()
          .resideOutsideOfPackage(ROOT + "adapters.time")
          .should()
          .callMethod(Instant.class, "now")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(Math.class, "random")
          .orShould()
          .callConstructor(Random.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Clock.class);

  /** A timer beside the scheduler would make a simulation depend on the machine's speed. */
  @ArchTest
  static final ArchRule TIMERS_GO_THROUGH_THE_SCHEDULER =
      noClasses()
          .that(
              resideOutsideOfPackages(
                  ROOT + "adapters.time",
                  ROOT + "api..",
                  ROOT + "adapters.sql..",
                  ROOT + "adapters.http.."))
          .should()
          .callMethodWhere(
              JavaCall.Predicates.target(
                  HasName.Predicates.nameMatching(
                      "orTimeout|completeOnTimeout|delayedExecutor|delayIt|ifNoItem")));

  @ArchTest
  static final ArchRule NO_CYCLES = slices().matching(ROOT + "(**)").should().beFreeOfCycles();

  /** The stages and their results can be read one after the other. */
  @ArchTest
  static final ArchRule NO_CYCLES_BETWEEN_THE_FILES_OF_A_REQUEST =
      slices()
          .assignedFrom(
              new SliceAssignment() {
                @Override
                public SliceIdentifier getIdentifierOf(JavaClass type) {
                  return type.getPackageName()
                          .matches(".*\\.optimizer\\.(pipeline|state|plan\\.(limits|reason))")
                      ? SliceIdentifier.of(type.getName().split("\\$", 2)[0])
                      : SliceIdentifier.ignore();
                }

                @Override
                public String getDescription() {
                  return "files";
                }
              })
          .should()
          .beFreeOfCycles();

  @ArchTest
  static final ArchRule ONLY_MILP_IMPORTS_OR_TOOLS =
      noClasses()
          .that(resideOutsideOfPackages(ROOT + "adapters.milp.."))
          .should()
          .dependOnClassesThat(resideInAPackage("com.google.ortools.."));

  private static String[] packages(List<String> layers) {
    return layers.stream().map(name -> ROOT + name + "..").toArray(String[]::new);
  }

  @ArchTest
  static void packagesDependInOneDirection(JavaClasses classes) {
    for (int i = 1; i < LAYERS.size(); i++) {
      noClasses()
          .that()
          .resideInAnyPackage(packages(LAYERS.subList(0, i)))
          .should()
          .dependOnClassesThat()
          .resideInAPackage(ROOT + LAYERS.get(i) + "..")
          .check(classes);
    }
  }

  @ArchTest
  static void thePartsOfThePrometheusAdapterDependInOneDirection(JavaClasses classes) {
    List<String> parts = PROMETHEUS_PARTS.stream().map(PROMETHEUS::concat).toList();
    for (int i = 0; i < parts.size(); i++) {
      String[] allowed = parts.subList(0, i + 1).toArray(String[]::new);
      noClasses()
          .that()
          .resideInAPackage(parts.get(i))
          .should()
          .dependOnClassesThat(
              resideInAPackage(PROMETHEUS + "..").and(resideOutsideOfPackages(allowed)))
          .check(classes);
    }
  }

  /** Others set the adapter up, and the simulation stands in for its client. */
  @ArchTest
  static final ArchRule THE_PROMETHEUS_ADAPTER_KEEPS_ITS_INNER_PARTS =
      noClasses()
          .that()
          .resideOutsideOfPackage(PROMETHEUS + "..")
          .should()
          .dependOnClassesThat(
              resideInAPackage(PROMETHEUS + "..")
                  .and(
                      resideOutsideOfPackages(
                          PROMETHEUS, PROMETHEUS + ".client", PROMETHEUS + ".settings")));

  /** A command may use what all share, but no other command. */
  @ArchTest
  static final ArchRule COMMANDS_STAND_ALONE =
      slices()
          .matching(ROOT + "tools.(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(
              alwaysTrue(),
              resideInAnyPackage(
                  ROOT + "tools.options",
                  ROOT + "tools.output",
                  ROOT + "tools.traces",
                  ROOT + "tools.replay"));

  @ArchTest
  static final ArchRule ONLY_THE_COMMITTER_COMMITS =
      noClasses()
          .that()
          .doNotHaveFullyQualifiedName(Committer.class.getName())
          .should()
          .callMethod(
              ApplicationRegistry.class,
              "commit",
              ScalingTarget.class,
              StateChanges.class,
              Instant.class);

  @ArchTest
  static final ArchRule NO_DRAWERS =
      noClasses()
          .should()
          .resideInAnyPackage("..util..", "..common..", "..helper..", "..manager..", "..impl..");

  @ArchTest
  static void everyPackageIsNullMarked(JavaClasses classes) {
    assertThat(classes.stream().map(JavaClass::getPackage).distinct())
        .allSatisfy(javaPackage ->
            assertThat(javaPackage.isAnnotatedWith("org.jspecify.annotations.NullMarked"))
                .as(javaPackage.getName())
                .isTrue());
  }

  @ArchTest
  static final ArchRule EVERYTHING_IS_IN_A_KNOWN_PLACE =
      classes().that(resideOutsideOfPackages(BASE)).should().resideInAnyPackage(packages(LAYERS));

  @Test
  void theStoryFitsOnOneScreen() throws IOException {
    Path pipeline =
        Path.of("../core/src/main/java/io/productify/optimizer/pipeline/PlanningPipeline.java");
    List<String> lines = Files.readAllLines(pipeline);
    assertThat(lines.subList(lines.indexOf("/**"), lines.size())).hasSizeLessThanOrEqualTo(60);
  }
}
