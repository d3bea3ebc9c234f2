package io.holdfast.client;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The packages of the client are small, and have no cycles. The API cannot move, so {@code io.holdfast.client} both
 * uses the sub-packages and is used by them.
 */
class ClientPackagesTest {
  private static final String ROOT = "io.holdfast.client";
  private static final JavaClasses CLASSES = new ClassFileImporter().importPath("target/classes/io/holdfast/client");

  @Test
  void subPackagesHaveNoCycles() {
    slices().matching(ROOT + ".(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void listenersAreBuiltOnCallsAndCallsOnFutures() {
    layeredArchitecture().consideringOnlyDependenciesInLayers()
        .layer("listener").definedBy(ROOT + ".listener")
        .layer("call").definedBy(ROOT + ".call")
        .layer("future").definedBy(ROOT + ".future")
        .layer("bridge").definedBy(ROOT + ".bridge")
        .whereLayer("listener").mayOnlyAccessLayers("call", "future")
        .whereLayer("call").mayOnlyAccessLayers("future")
        .whereLayer("future").mayNotAccessAnyLayer()
        .whereLayer("bridge").mayNotAccessAnyLayer()
        .check(CLASSES);
  }

  @Test
  void noPackageHasMoreThanFortyInternalClasses() {
    Map<String, Long> counts = CLASSES.stream().filter(ClientPackagesTest::isInternal)
        .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting()));
    assertThat(counts).containsKey(ROOT)
        .allSatisfy((name, count) -> assertThat(count).as(name).isLessThanOrEqualTo(40));
  }

  private static boolean isInternal(JavaClass type) {
    return type.isTopLevelClass() && !type.getSimpleName().equals("package-info")
        && (!type.getModifiers().contains(JavaModifier.PUBLIC)
            || type.isAnnotatedWith("org.jetbrains.annotations.ApiStatus$Internal"));
  }
}
