package io.holdfast.journal;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

/**
 * The packages of the journal have no cycles. Its API cannot move, so {@code io.holdfast.journal} has both what the
 * sub-packages use and the journals that are made of them. Only {@code format} lies below both.
 */
class JournalPackagesTest {
  private static final String ROOT = "io.holdfast.journal";
  private static final JavaClasses CLASSES = new ClassFileImporter().importPath("target/classes/io/holdfast/journal");
  private static final DescribedPredicate<JavaClass> BOTTOM = belongToAnyOf(Journal.class, JournalOptions.class,
      BadJournal.class, JournalInUse.class, Replica.class, ReplyContext.class, JournalLoad.class, JournalCopy.class,
      ReplayProgress.class, MemoryJournal.class, Scratch.class, HeapTooSmall.class, DiskHealth.class,
      LogRetention.class, FilePin.class, MissingExtension.class);
  private static final DescribedPredicate<JavaClass> TOP = resideInAPackage(ROOT).and(DescribedPredicate.not(BOTTOM));

  @Test
  void subPackagesHaveNoCycles() {
    slices().matching(ROOT + ".(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void subPackagesDoNotUseTheJournalsThatAreMadeOfThem() {
    noClasses().that().resideOutsideOfPackage(ROOT).should().dependOnClassesThat(TOP).check(CLASSES);
  }

  @Test
  void whatSubPackagesUseNeedsOnlyTheFormat() {
    noClasses().that(BOTTOM).should().dependOnClassesThat(resideInAPackage(ROOT + "..")
        .and(DescribedPredicate.not(BOTTOM.or(resideInAPackage(ROOT + ".format"))))).check(CLASSES);
  }

  @Test
  void theFormatUsesNothingElseOfTheJournal() {
    noClasses().that().resideInAPackage(ROOT + ".format").should().dependOnClassesThat(resideInAPackage(ROOT + "..")
        .and(DescribedPredicate.not(resideInAPackage(ROOT + ".format")))).check(CLASSES);
  }

  @Test
  void whatTheSimulationRunsKnowsNeitherRatisNorFiles() {
    noClasses().that().resideInAnyPackage(ROOT + ".format", ROOT + ".write").should().dependOnClassesThat()
        .resideInAnyPackage("org.apache.ratis..", ROOT + ".files").check(CLASSES);
  }
}
