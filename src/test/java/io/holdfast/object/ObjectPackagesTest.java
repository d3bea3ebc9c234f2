package io.holdfast.object;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The packages that run an object and convert its values stay small, and have no cycles. A parent package is exempt
 * from the order: it has both what its sub-packages share and what is made of them.
 */
class ObjectPackagesTest {
  private static final JavaClasses CLASSES = new ClassFileImporter()
      .importPaths("target/classes/io/holdfast/object", "target/classes/io/holdfast/model/binding");

  @ParameterizedTest
  @ValueSource(strings = {"io.holdfast.object", "io.holdfast.model.binding"})
  void subPackagesHaveNoCycles(String parent) {
    slices().matching(parent + ".(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @ParameterizedTest
  @ValueSource(strings = {"io.holdfast.object", "io.holdfast.model.binding"})
  void noPackageHasMoreThanFortyInternalClasses(String parent) {
    assertThat(CLASSES.stream().filter(type -> type.getName().startsWith(parent) && isInternal(type))
        .collect(groupingBy(JavaClass::getPackageName, counting()))).containsKey(parent)
        .allSatisfy((name, classes) -> assertThat(classes).as(name).isLessThanOrEqualTo(40));
  }

  private static boolean isInternal(JavaClass type) {
    return type.isTopLevelClass() && !type.getSimpleName().equals("package-info")
        && (!type.getModifiers().contains(JavaModifier.PUBLIC)
            || type.isAnnotatedWith("org.jetbrains.annotations.ApiStatus$Internal"));
  }
}
