package io.holdfast.actor;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.holdfast.types.pool.SharedPool;
import org.junit.jupiter.api.Test;

/**
 * The packages of actors have no cycles. The API cannot move, so {@code io.holdfast.actor} has both what users extend,
 * which {@code actor.java} runs, and what they deploy and test with, which is made of all sub-packages.
 */
class ActorPackagesTest {
  private static final String ROOT = "io.holdfast.actor";
  private static final JavaClasses CLASSES = new ClassFileImporter().importPath("target/classes/io/holdfast/actor");
  private static final DescribedPredicate<JavaClass> TOP = belongToAnyOf(Actors.class, ActorKit.class, KitHost.class,
      KitData.class, KitSearch.class, KitTable.class, KitVertx.class);

  @Test
  void subPackagesHaveNoCycles() {
    slices().matching(ROOT + ".(*)..").should().beFreeOfCycles().check(CLASSES);
    noClasses().that(not(TOP)).should().dependOnClassesThat(TOP).check(CLASSES);
  }

  @Test
  void whatUsersExtendKnowsNothingThatRunsIt() {
    noClasses().that(resideInAPackage(ROOT).and(not(TOP))).should().dependOnClassesThat()
        .resideInAnyPackage(ROOT + ".java", ROOT + ".worker", ROOT + ".run", ROOT + ".outbox").check(CLASSES);
  }

  @Test
  void nothingOutsideTheSeamKnowsWhereTheCodeRuns() {
    noClasses().that().resideOutsideOfPackages(ROOT, ROOT + ".java", ROOT + ".plain", ROOT + ".scope").should()
        .dependOnClassesThat().resideInAnyPackage(ROOT, ROOT + ".java", ROOT + ".scope").check(CLASSES);
    noClasses().that().resideOutsideOfPackages(ROOT + ".worker", ROOT + ".host").should()
        .dependOnClassesThat(resideInAPackage(ROOT + ".worker").or(belongToAnyOf(SharedPool.class))).check(CLASSES);
    noClasses().that().resideOutsideOfPackages(ROOT + ".plain", ROOT + ".host").should().dependOnClassesThat()
        .resideInAPackage(ROOT + ".plain").check(CLASSES);
  }

  /** The simulation runs this package as a part of the host's core. */
  @Test
  void whatJoinsTheHostHasNoTimeButThatOfItsScheduler() {
    noClasses().that().resideInAPackage(ROOT + ".host").should().accessTargetWhere(target(nameMatching(
        "nanoTime|currentTimeMillis|now|setTimer|setPeriodic|timeout|randomUUID|executeBlocking"))).check(CLASSES);
  }

  @Test
  void theCodeReachesItsHostOnlyThroughTheSeam() {
    noClasses().that().resideInAnyPackage(ROOT + ".java", ROOT + ".plain", ROOT + ".worker", ROOT + ".scope").should()
        .dependOnClassesThat().resideInAnyPackage(ROOT + ".run", ROOT + ".outbox").check(CLASSES);
  }
}
