package io.productify.strategy;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import org.jspecify.annotations.NullMarked;

/** The rules on packages and their dependencies. */
@AnalyzeClasses(
    packages = "io.productify.strategy",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule PACKAGES_HAVE_NO_CYCLES =
      slices().matching("io.productify.strategy.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule THE_PROTOCOL_KNOWS_NOTHING_OF_SCALING =
      noClasses()
          .that()
          .resideInAPackage("..goplugin..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.productify.strategy",
              "..strategy.policy..",
              "..strategy.plan..",
              "..strategy.optimizer..",
              "..strategy.telemetry..",
              "..strategy.wire..");

  @ArchTest
  static final ArchRule ONLY_THE_RIM_TALKS_HTTP =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "..strategy.optimizer..",
              "..strategy.source..",
              "..strategy.nomad..",
              "io.productify.strategy")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("java.net.http..");

  @ArchTest
  static final ArchRule EVERY_PACKAGE_IS_NULL_MARKED =
      classes().that().resideOutsideOfPackage("..wire..").should(liveInANullMarkedPackage());

  private static ArchCondition<JavaClass> liveInANullMarkedPackage() {
    return new ArchCondition<>("live in a null-marked package") {
      @Override
      public void check(JavaClass item, ConditionEvents events) {
        boolean marked = item.getPackage().isAnnotatedWith(NullMarked.class);
        events.add(
            new SimpleConditionEvent(item, marked, item.getName() + " in " + item.getPackage()));
      }
    };
  }
}
