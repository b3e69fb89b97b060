package io.productify.optimizer;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.planning.Committer;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateChanges;
import io.productify.optimizer.time.SystemScheduler;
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
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  private static final String BASE = "io.productify.optimizer";
  private static final String ROOT = BASE + ".";

  private static final String[] RIM = {
    BASE,
    ROOT + "api..",
    ROOT + "app..",
    ROOT + "tools",
    ROOT + "tools.command..",
    ROOT + "tools.exporter..",
    ROOT + "tools.demo..",
    ROOT + "simulation.prometheus..",
    ROOT + "metrics.http..",
    ROOT + "metrics.prometheus..",
    ROOT + "traces..",
    ROOT + "recorded..",
    ROOT + "metrics.nomad..",
    ROOT + "engine.milp..",
    ROOT + "decisions.sql.."
  };

  @ArchTest
  static final ArchRule CORE_KNOWS_NO_FRAMEWORK =
      noClasses()
          .that(resideOutsideOfPackages(RIM))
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
              resideOutsideOfPackages(
                  BASE,
                  ROOT + "app..",
                  ROOT + "api..",
                  ROOT + "tools.command..",
                  ROOT + "tools.demo..",
                  ROOT + "tools.exporter.."))
          .and()
          .doNotBelongToAnyOf(SystemScheduler.class)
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
                  ROOT + "time", ROOT + "api..", ROOT + "decisions.sql..", ROOT + "metrics.http.."))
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
                          .matches(".*\\.optimizer\\.(planning|state|limits|overload)")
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
          .that(resideOutsideOfPackages(ROOT + "engine.milp.."))
          .should()
          .dependOnClassesThat(resideInAPackage("com.google.ortools.."));

  /** Each package may use only those before it. */
  private static final List<String> LAYERS =
      List.of(
          "time",
          "metrics",
          "quality",
          "objectives",
          "traces",
          "recorded",
          "forecast",
          "headroom",
          "capacity",
          "queue",
          "outcomes",
          "demand",
          "engine",
          "baseline",
          "safety",
          "request",
          "limits",
          "overload",
          "state",
          "planning",
          "nodes",
          "serving",
          "decisions",
          "api",
          "app",
          "simulation",
          "tools");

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
        .allSatisfy(
            javaPackage ->
                assertThat(javaPackage.isAnnotatedWith("org.jspecify.annotations.NullMarked"))
                    .as(javaPackage.getName())
                    .isTrue());
  }

  @ArchTest
  static final ArchRule EVERYTHING_IS_IN_A_KNOWN_PLACE =
      classes().that(resideOutsideOfPackages(BASE)).should().resideInAnyPackage(packages(LAYERS));

  @Test
  void theStoryFitsOnOneScreen() throws IOException {
    Path pipeline = Path.of("src/main/java/io/productify/optimizer/planning/PlanningPipeline.java");
    List<String> lines = Files.readAllLines(pipeline);
    assertThat(lines.subList(lines.indexOf("/**"), lines.size())).hasSizeLessThanOrEqualTo(60);
  }
}
