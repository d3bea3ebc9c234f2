package io.holdfast;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.holdfast.actor.Self;
import io.holdfast.actor.host.ActorExtension;
import io.holdfast.host.SharedVerticle;
import io.holdfast.host.objects.Extension;
import io.holdfast.journal.format.SinceProtocol;
import io.holdfast.kit.Directories;
import io.holdfast.types.BuiltInTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dependencies between packages point one way, as docs/architecture.md draws them. */
class DependencyDirectionTest {
  private static final JavaClasses CLASSES = new ClassFileImporter().importPath("target/classes");

  @Test
  void packagesDependOneWay() {
    assertThat(CLASSES.contain(Main.class)).as("the classes were found; empty layers break no rule").isTrue();
    layeredArchitecture().consideringOnlyDependenciesInAnyPackage("io.holdfast..")
        .layer("main").definedBy("io.holdfast")
        .layer("cli").definedBy("io.holdfast.cli..")
        .layer("testing").definedBy("io.holdfast.testing..")
        .layer("spring").definedBy("io.holdfast.spring..")
        .layer("undo").definedBy("io.holdfast.undo..")
        .layer("archive").definedBy("io.holdfast.archive..")
        .layer("server").definedBy("io.holdfast.server..")
        .layer("demo").definedBy("io.holdfast.demo..")
        .layer("http").definedBy("io.holdfast.http..")
        .layer("api").definedBy("io.holdfast.api..")
        .layer("bridge").definedBy("io.holdfast.bridge..")
        .layer("client").definedBy("io.holdfast.client..")
        .layer("wire").definedBy("io.holdfast.wire..")
        .layer("host").definedBy("io.holdfast.host..")
        .layer("access").definedBy("io.holdfast.access..")
        .layer("actor").definedBy("io.holdfast.actor..")
        .layer("types").definedBy("io.holdfast.types..")
        .layer("object").definedBy("io.holdfast.object..")
        .layer("overview").definedBy("io.holdfast.overview..")
        .layer("journal").definedBy("io.holdfast.journal..")
        .layer("model").definedBy("io.holdfast.model..")
        .layer("schema").definedBy("io.holdfast.schema..")
        .layer("error").definedBy("io.holdfast.error..")
        .layer("pickle").definedBy("io.holdfast.pickle..")
        .layer("python").definedBy("io.holdfast.python..")
        .layer("connection").definedBy("io.holdfast.connection..")
        .layer("value").definedBy("io.holdfast.value..")
        .layer("system").definedBy("io.holdfast.system..")
        .withOptionalLayers(true)
        .whereLayer("system").mayNotAccessAnyLayer()
        .whereLayer("schema").mayOnlyAccessLayers("value", "error")
        .whereLayer("main").mayNotBeAccessedByAnyLayer()
        .whereLayer("cli").mayOnlyBeAccessedByLayers("main")
        .whereLayer("testing").mayNotBeAccessedByAnyLayer()
        .whereLayer("spring").mayNotBeAccessedByAnyLayer()
        .whereLayer("undo").mayOnlyBeAccessedByLayers("cli")
        .whereLayer("archive").mayOnlyBeAccessedByLayers("cli", "undo")
        .whereLayer("server").mayOnlyBeAccessedByLayers("main", "cli", "spring")
        .whereLayer("demo").mayOnlyBeAccessedByLayers("main", "cli")
        .whereLayer("http").mayOnlyBeAccessedByLayers("main", "cli", "server")
        .whereLayer("api").mayOnlyBeAccessedByLayers("cli", "http")
        .whereLayer("bridge").mayOnlyBeAccessedByLayers("main", "cli", "server", "demo", "http")
        .whereLayer("python").mayOnlyBeAccessedByLayers("main", "cli", "server", "demo")
        .whereLayer("connection").mayOnlyBeAccessedByLayers("cli")
        .whereLayer("pickle").mayOnlyBeAccessedByLayers("cli", "bridge", "python", "connection")
        .whereLayer("client").mayOnlyBeAccessedByLayers("main", "cli", "demo", "spring")
        .whereLayer("wire").mayOnlyBeAccessedByLayers("http", "bridge", "client", "python", "connection", "host",
            "object", "journal", "actor")
        .whereLayer("host").mayOnlyBeAccessedByLayers("main", "cli", "server", "demo", "http", "bridge", "python",
            "client", "archive", "undo", "testing", "spring", "actor")
        .whereLayer("access").mayOnlyBeAccessedByLayers("main", "cli", "server", "http", "bridge", "host", "actor")
        .whereLayer("actor").mayOnlyBeAccessedByLayers("cli", "server", "undo", "testing", "spring")
        .whereLayer("types").mayOnlyBeAccessedByLayers("main", "cli", "server", "demo", "python", "client", "host",
            "actor")
        .whereLayer("object").mayOnlyBeAccessedByLayers("main", "cli", "server", "demo", "http", "bridge", "python",
            "client", "host", "actor", "types", "testing")
        .whereLayer("overview").mayOnlyBeAccessedByLayers("main", "cli", "server", "http", "client", "host", "actor",
            "api", "types", "object", "archive", "undo", "testing")
        .whereLayer("journal").mayOnlyBeAccessedByLayers("main", "cli", "server", "demo", "host", "actor", "object",
            "archive", "undo")
        .ignoreDependency(resideInAPackage("io.holdfast.types.."), equivalentTo(SinceProtocol.class)) // marks new facts
        .ignoreDependency(Extension.class, ActorExtension.class)
        .ignoreDependency(SharedVerticle.class, Self.class) // only in the signature of perKey
        .check(CLASSES);
  }

  /** The compiler copies constants, so the classes alone would not show every use. */
  @Test
  void twoFilesOfTheCoreNameActors() throws IOException {
    List<String> naming = new ArrayList<>();
    for (String name : List.of("host", "object", "types", "journal", "client", "bridge", "python")) {
      for (Path file : Directories.walk(Path.of("src/main/java/io/holdfast", name)).toList()) {
        if (Files.isRegularFile(file) && Files.readString(file).contains("io.holdfast.actor")) {
          naming.add(name + ": " + file.getFileName());
        }
      }
    }
    assertThat(naming).containsExactlyInAnyOrder("host: Extension.java", "host: SharedVerticle.java");
  }

  @Test
  void onlyTheAutoConfigurationNeedsSpring() {
    noClasses().that().resideOutsideOfPackage("io.holdfast.spring").should().dependOnClassesThat()
        .resideInAPackage("org.springframework..").check(CLASSES);
  }

  @ParameterizedTest
  @ValueSource(strings = {"io.holdfast.types", "io.holdfast.cli"})
  void subPackagesHaveNoCycles(String parent) {
    slices().matching(parent + ".(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void noCycleInTheModelIsLarge() {
    UnaryOperator<String> outer = name -> name.replaceFirst("\\$.*", "");
    Map<String, Set<String>> reached = new HashMap<>();
    CLASSES.that(resideInAPackage("io.holdfast.model..")).forEach(each -> each.getDirectDependenciesFromSelf()
        .forEach(use -> reached.computeIfAbsent(outer.apply(each.getName()), first -> new HashSet<>())
            .add(outer.apply(use.getTargetClass().getBaseComponentType().getName()))));
    reached.forEach((through, further) -> reached.values().stream().filter(each -> each.contains(through))
        .forEach(each -> each.addAll(further)));
    assertThat(reached).hasSizeGreaterThan(50);
    reached.forEach((name, others) -> assertThat(others.stream()
        .filter(other -> reached.getOrDefault(other, Set.of()).contains(name))).hasSizeLessThanOrEqualTo(25));
  }

  /** Users import the whole package. These cannot move, because the first two releases did not mark them internal. */
  @Test
  void theModelHasNoFurtherInternalClasses() {
    assertThat(CLASSES.that(resideInAPackage("io.holdfast.model")).stream()
        .filter(each -> each.isTopLevelClass() && each.isAnnotatedWith("org.jetbrains.annotations.ApiStatus$Internal"))
        .map(each -> each.getSimpleName())).containsOnly("Call", "CallData", "CallTarget", "ClientId", "FunctionModel",
            "Guard", "Names", "OperationModel", "Options", "Origin", "ParameterModel", "PromisedCall", "RecordShape",
            "StateModel", "TypeModel");
  }

  @Test
  void noCommandUsesTheCommandLineThatIsMadeOfThem() {
    noClasses().that().resideInAPackage("io.holdfast.cli.*..").should().dependOnClassesThat()
        .resideInAPackage("io.holdfast.cli").check(CLASSES);
  }

  /** The API cannot move, so one package has both the declarations and the table of their implementations. */
  @Test
  void onlyTheTableOfTypesKnowsTheirImplementations() {
    noClasses().that().resideOutsideOfPackage("io.holdfast.types.*..").and().doNotBelongToAnyOf(BuiltInTypes.class)
        .should().dependOnClassesThat(resideInAPackage("io.holdfast.types.*..")
            .and(not(resideInAPackage("io.holdfast.types.pool")))).check(CLASSES);
    noClasses().that().resideInAPackage("io.holdfast.types..").and().doNotBelongToAnyOf(BuiltInTypes.class)
        .should().dependOnClassesThat().belongToAnyOf(BuiltInTypes.class).check(CLASSES);
  }
}
