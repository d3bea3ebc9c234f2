package io.holdfast;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.ClassFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs that were compiled against the API of a released version link against this one. */
@LongTest
class ReleasedApiTest {
  private static final String INTERNAL = "org.jetbrains.annotations.ApiStatus$Internal"; // a nested class may have it
  private static final Pattern OWN_CLASS = Pattern.compile("io\\.holdfast\\.[\\w.]+");
  private static File present;

  static Stream<File> released() {
    return Stream.of(new File("src/test/released").listFiles(File::isDirectory)).map(each -> new File(each, "api.jar"))
        .filter(File::exists);
  }

  @BeforeAll
  static void pack(@TempDir File directory) {
    present = new File(directory, "present.jar");
    assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, "--create", "--no-compress",
        "--file", present.getPath(), "-C", "target/classes", "io")).isZero();
  }

  @ParameterizedTest
  @MethodSource("released")
  void nothingIsRemovedOrChanged(File released) throws IOException {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    try (JarFile jar = new JarFile(released)) { // analysing the other packages would take most of the time
      Set<String> packages = jar.stream().map(entry -> entry.getName().replaceAll("/[^/]*$", "").replace('/', '.'))
          .collect(Collectors.toSet());
      options.getFilters().getExcludes().add((ClassFilter) type -> !packages.contains(type.getPackageName()));
    }
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
    List<JApiClass> api = new JarArchiveComparator(options)
        .compare(new JApiCmpArchive(released, "released"), new JApiCmpArchive(present, "present")).stream()
        .filter(type -> type.getOldClass().filter(old -> !old.hasAnnotation(INTERNAL)).isPresent()).toList();
    Set<String> names = api.stream().map(JApiClass::getFullyQualifiedName).collect(Collectors.toSet());
    assertThat(names).contains("io.holdfast.client.SharedObjects");

    List<String> broken = new ArrayList<>();
    for (JApiClass type : api) {
      String name = type.getFullyQualifiedName();
      note(broken, name, type);
      type.getFields().forEach(field -> note(broken, name + "." + field.getName(), field));
      type.getConstructors().forEach(each -> each.getOldConstructor()
          .filter(old -> Modifier.isPublic(old.getModifiers()) || Modifier.isProtected(old.getModifiers()))
          .filter(old -> isApi(old.getSignature(), names))
          .ifPresent(old -> note(broken, old.getLongName(), each)));
      type.getMethods().forEach(each -> each.getOldMethod().filter(old -> isApi(old.getSignature(), names))
          .ifPresent(old -> note(broken, old.getLongName(), each)));
    }
    assertThat(broken).isEmpty();
  }

  /** What takes or returns an internal class is internal, too. */
  private static boolean isApi(String signature, Set<String> api) {
    return OWN_CLASS.matcher(signature.replace('/', '.')).results().allMatch(found -> api.contains(found.group()));
  }

  /** A method of a superclass is judged there, where it is known whether it is internal. */
  private static void note(List<String> broken, String name, JApiCompatibility part) {
    part.getCompatibilityChanges().stream().filter(change -> !change.isBinaryCompatible())
        .filter(change -> change.getType() != JApiCompatibilityChangeType.METHOD_REMOVED_IN_SUPERCLASS)
        .forEach(change -> broken.add(name + ": " + change.getType()));
  }
}
