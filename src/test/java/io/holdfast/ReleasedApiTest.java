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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtBehavior;
import javassist.CtClass;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A program that follows the manual of the last release links against this build, unless the changelog lists the
 * break. Classes and members that the manual does not show may change freely.
 */
@LongTest
class ReleasedApiTest {
  private static final Path LATEST = Path.of("src/test/released/bf7beee3");
  private static final String INTERNAL = "org.jetbrains.annotations.ApiStatus$Internal"; // a nested class may have it
  private static final Pattern OWN_CLASS = Pattern.compile("io[./]holdfast[./][\\w./$]+");
  private static final Pattern BREAKING = Pattern.compile("(?ms)^\\*\\*Breaking\\*\\*$.*?(?:^$|\\z)");
  private static final Pattern CODE = Pattern.compile("`([\\w.]*)[^`]*`");

  @TempDir
  Path directory;

  /** @param member null if the class itself has changed, or a constructor */
  private record Break(String type, String member, JApiCompatibilityChangeType change) {
    boolean isAmong(Set<String> listed) {
      return listed.contains(type) || listed.contains(type + "." + member);
    }
  }

  @Test
  void whatTheLastManualShowsStaysUnlessTheChangelogListsTheBreak() throws IOException {
    Set<String> listed = listedBreaks(Files.readString(Path.of("CHANGELOG.md")));
    assertThat(breaks(manual(), file -> true)).filteredOn(each -> !each.isAmong(listed))
        .as("keep these, or name each as `Class.member` under **Breaking** in CHANGELOG.md, with its upgrade step")
        .isEmpty();
  }

  @Test
  void aNameIsGuardedIfTheManualShowsItOrACallThatReturnsIt() throws IOException {
    Predicate<String> withoutQueues = file -> !file.equals("SharedQueue.class");
    assertThat(breaks(Set.of("SharedObjects", "queue", "put"), withoutQueues))
        .anyMatch(each -> each.type.equals("SharedQueue") && "put".equals(each.member))
        .noneMatch(each -> "get".equals(each.member));
    assertThat(breaks(Set.of("SharedObjects", "put"), withoutQueues))
        .noneMatch(each -> each.type.equals("SharedQueue"));
  }

  @Test
  void onlyTheBreaksOfTheComingReleaseAreAllowed() {
    assertThat(listedBreaks("""
        # Changelog

        ## [Unreleased] 2.0.0

        **Breaking**
        - `Door.open(key)` is gone; call
          the method of the lock.

        - `Door.close` is faster.

        ## [1.0.0]

        **Breaking**
        - `Window` is gone.
        """)).containsExactly("Door.open");
  }

  private static Set<String> listedBreaks(String changelog) {
    return BREAKING.matcher(changelog.split("(?m)^## ")[1]).results()
        .flatMap(list -> CODE.matcher(list.group()).results()).map(code -> code.group(1)).collect(Collectors.toSet());
  }

  private static Set<String> manual() throws IOException {
    return Set.copyOf(Files.readAllLines(LATEST.resolve("manual.txt")));
  }

  private List<Break> breaks(Set<String> words, Predicate<String> isPresent) throws IOException {
    Map<String, JApiClass> api = compare(isPresent);
    assertThat(api).containsKey("io.holdfast.client.SharedObjects");
    Predicate<CtBehavior> isApi = old -> // what takes or returns an internal class is internal, too
        (Modifier.isPublic(old.getModifiers()) || Modifier.isProtected(old.getModifiers()))
            && ownClasses(old.getSignature()).allMatch(api::containsKey);
    List<Break> breaks = new ArrayList<>();
    for (JApiClass type : shown(api, words)) {
      String name = simpleName(type.getFullyQualifiedName());
      note(breaks, name, null, type);
      type.getConstructors().stream().filter(each -> each.getOldConstructor().filter(isApi).isPresent())
          .filter(each -> words.contains(name)).forEach(each -> note(breaks, name, null, each));
      type.getFields().stream().filter(each -> words.contains(each.getName()))
          .forEach(each -> note(breaks, name, each.getName(), each));
      type.getMethods().stream().filter(each -> each.getOldMethod().filter(isApi).isPresent())
          .filter(each -> words.contains(each.getName())).forEach(each -> note(breaks, name, each.getName(), each));
    }
    return breaks;
  }

  /** Returns the classes of the released API by their names, each compared with that of this build. */
  private Map<String, JApiClass> compare(Predicate<String> isPresent) throws IOException {
    File released = LATEST.resolve("api.jar").toFile();
    Set<String> packages;
    try (JarFile jar = new JarFile(released)) { // analysing the other packages would take most of the time
      packages = jar.stream().map(entry -> entry.getName().replaceAll("/[^/]*$", "")).collect(Collectors.toSet());
    }
    File present = directory.resolve("present.jar").toFile();
    List<String> arguments = new ArrayList<>(List.of("--create", "--no-compress", "--file", present.getPath()));
    try (Stream<Path> files = Files.walk(Path.of("target/classes/io"))) {
      files.filter(file -> file.toString().endsWith(".class") && isPresent.test(file.getFileName().toString()))
          .forEach(file -> arguments.addAll(List.of("-C", "target/classes", file.subpath(2, file.getNameCount())
              .toString())));
    }
    assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err,
        arguments.toArray(String[]::new))).isZero();

    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.getFilters().getExcludes()
        .add((ClassFilter) type -> !packages.contains(type.getPackageName().replace('.', '/')));
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
    return new JarArchiveComparator(options)
        .compare(new JApiCmpArchive(released, "released"), new JApiCmpArchive(present, "present")).stream()
        .filter(type -> type.getOldClass().filter(old -> !old.hasAnnotation(INTERNAL)).isPresent())
        .collect(Collectors.toMap(JApiClass::getFullyQualifiedName, type -> type));
  }

  /** The classes that the manual names, and those that a program reaches through their supertypes and methods. */
  private static List<JApiClass> shown(Map<String, JApiClass> api, Set<String> words) {
    Set<String> shown = new HashSet<>();
    Deque<String> next = new ArrayDeque<>();
    api.keySet().stream().filter(name -> words.contains(simpleName(name))).forEach(next::add);
    while (!next.isEmpty()) {
      String name = next.remove();
      if (api.containsKey(name) && shown.add(name)) {
        CtClass old = api.get(name).getOldClass().orElseThrow();
        next.add(old.getClassFile2().getSuperclass());
        next.addAll(List.of(old.getClassFile2().getInterfaces()));
        Arrays.stream(old.getDeclaredMethods()).filter(method -> words.contains(method.getName()))
            .flatMap(method -> ownClasses(Objects.requireNonNullElse(method.getGenericSignature(),
                method.getSignature()))).forEach(next::add);
      }
    }
    return shown.stream().sorted().map(api::get).toList();
  }

  private static Stream<String> ownClasses(String signature) {
    return OWN_CLASS.matcher(signature).results().map(MatchResult::group).map(name -> name.replace('/', '.'));
  }

  private static String simpleName(String name) {
    return name.replaceAll(".*[.$]", "");
  }

  /** A method of a superclass is judged there, where it is known whether it is internal. */
  private static void note(List<Break> breaks, String type, String member, JApiCompatibility part) {
    part.getCompatibilityChanges().stream().filter(change -> !change.isBinaryCompatible())
        .filter(change -> change.getType() != JApiCompatibilityChangeType.METHOD_REMOVED_IN_SUPERCLASS)
        .forEach(change -> breaks.add(new Break(type, member, change.getType())));
  }
}
