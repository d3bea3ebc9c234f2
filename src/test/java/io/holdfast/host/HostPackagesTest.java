package io.holdfast.host;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.holdfast.host.link.BusTransport;
import io.holdfast.host.link.ContextClock;
import io.holdfast.journal.ClusterJournal;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The packages of the host have no cycles, and its core can run in a simulation. The API cannot move, so {@code
 * io.holdfast.host} has both the options that the sub-packages read and the host that is made of them.
 */
class HostPackagesTest {
  private static final String ROOT = "io.holdfast.host";
  private static final JavaClasses CLASSES = new ClassFileImporter().importPath("target/classes/io/holdfast/host");
  private static final DescribedPredicate<JavaClass> BOTTOM = belongToAnyOf(HostOptions.class, HostOperations.class,
      ClusterOptions.class, Quota.class);
  private static final DescribedPredicate<JavaClass> CORE = resideInAnyPackage(ROOT + ".cluster", ROOT + ".link",
      ROOT + ".session", ROOT + ".objects", ROOT + ".routing")
      .and(DescribedPredicate.not(belongToAnyOf(ContextClock.class, BusTransport.class)));

  @Test
  void subPackagesHaveNoCycles() {
    slices().matching(ROOT + ".(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster", "session"})
  void theFilesOfAPackageHaveNoCycles(String name) {
    slices().assignedFrom(new SliceAssignment() {
      @Override
      public SliceIdentifier getIdentifierOf(JavaClass type) {
        return type.getPackageName().equals(ROOT + "." + name) ? SliceIdentifier.of(type.getName().split("\\$")[0])
            : SliceIdentifier.ignore();
      }

      @Override
      public String getDescription() {
        return "the files of " + name;
      }
    }).should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void subPackagesDoNotUseTheHostThatIsMadeOfThem() {
    noClasses().that().resideOutsideOfPackage(ROOT).should()
        .dependOnClassesThat(resideInAPackage(ROOT).and(DescribedPredicate.not(BOTTOM))).check(CLASSES);
  }

  @Test
  void theCoreKnowsNeitherRatisNorHazelcast() {
    noClasses().that(CORE).should().dependOnClassesThat(resideInAnyPackage("org.apache.ratis..", "com.hazelcast..",
        ROOT + ".hazelcast", ROOT + ".network", "io.holdfast.journal.raft")
        .or(belongToAnyOf(ClusterJournal.class))).check(CLASSES);
  }

  @Test
  void theCoreHasNoTimeButThatOfItsScheduler() {
    noClasses().that(CORE).should().accessTargetWhere(JavaAccess.Predicates.target(nameMatching(
        "nanoTime|currentTimeMillis|now|setTimer|setPeriodic|timeout|randomUUID|executeBlocking"))).check(CLASSES);
  }

  @Test
  void theProtocolBetweenNodesDoesNotKnowVertxButForItsFutures() {
    noClasses().that(CORE.and(resideInAnyPackage(ROOT + ".cluster", ROOT + ".link", ROOT + ".session"))).should()
        .dependOnClassesThat(belongToAnyOf(Vertx.class, Context.class)
            .or(resideInAnyPackage("io.vertx.core.eventbus..", "io.vertx.core.internal.."))).check(CLASSES);
  }
}
