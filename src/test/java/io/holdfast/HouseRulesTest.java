package io.holdfast;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Directories;
import io.holdfast.kit.Portable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Those rules of CONTRIBUTING.md that a look at the text can check. */
class HouseRulesTest {
  private static final List<Path> ROOTS = List.of(Path.of("src"), Path.of("examples"), Path.of("clients"),
      Path.of("bench"));
  private static final Set<String> LANGUAGES = Set.of("java", "py", "js");
  private static final int LONGEST_LINE = 120;
  private static final Map<Path, List<String>> LINES = new LinkedHashMap<>();
  private static final String PRODUCT = "(src/main|clients/python/holdfast|clients/node/lib)/.*";

  @BeforeAll
  static void readSources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path root : ROOTS) {
      Directories.walk(root).filter(Files::isRegularFile).filter(file -> LANGUAGES.contains(ending(file)))
          .filter(file -> !file.toString().contains("node_modules")).forEach(sources::add);
    }
    for (Path file : sources) {
      LINES.put(file, Files.readAllLines(file));
    }
  }

  @AfterAll
  static void freeSources() {
    LINES.clear();
  }

  private static Set<Path> sources() {
    return LINES.keySet();
  }

  private static String ending(Path file) {
    String name = file.getFileName().toString();
    return name.substring(name.lastIndexOf('.') + 1);
  }

  private static List<String> linesThat(Predicate<String> breakTheRule) {
    return linesThat(".*", breakTheRule);
  }

  private static List<String> linesThat(String paths, Predicate<String> breakTheRule) {
    List<String> found = new ArrayList<>();
    for (Path file : sources()) {
      List<String> lines = Portable.withSlashes(file).matches(paths) ? LINES.get(file) : List.of();
      for (int i = 0; i < lines.size(); i++) {
        if (breakTheRule.test(lines.get(i))) {
          found.add(Portable.withSlashes(file) + ":" + (i + 1));
        }
      }
    }
    return found;
  }

  /** A quick first look, before a regular expression. */
  private static Predicate<String> hasAny(String... parts) {
    return Stream.of(parts).<Predicate<String>>map(part -> line -> line.contains(part))
        .reduce(line -> false, Predicate::or);
  }

  @Test
  void noLineIsLongerThan120Characters() throws IOException {
    assertThat(linesThat(line -> line.codePointCount(0, line.length()) > LONGEST_LINE)).isEmpty();
  }

  @Test
  void nothingWaitsForTimeToPass() throws IOException {
    assertThat(linesThat(hasAny("sleep").and(Pattern.compile("Thread\\.sleep|TimeUnit\\.\\w+\\.sleep").asPredicate())))
        .isEmpty();
  }

  @Test
  void noTestDrawsItsOwnSeed() throws IOException {
    Pattern unseeded = Pattern.compile("Random\\(\\)(?<!SecureRandom..)(?<!SystemRandom..)|Math\\.random\\("
        + "|(?i:seed) = .*(nanoTime|currentTimeMillis|random\\.randrange)\\("
        + "|new \\w*(Random|Network)\\(.*(nanoTime|currentTimeMillis)\\(");
    assertThat(linesThat(".*/tests?/.*", hasAny("andom", "Time").and(unseeded.asPredicate())))
        .as("take the seed from Seeds, seeds.py or seeds.mjs").isEmpty();
  }

  @Test
  void testsThatStartAClusterSaySo() throws IOException {
    Pattern starts = Pattern.compile("new (LocalCluster|ClusterOfHosts|ThreeHosts)\\(|\\.buildClustered\\("
        + "|await\\(Cluster\\.join\\(|HostNetwork\\.open\\(");
    List<Path> silent = new ArrayList<>();
    for (Path file : sources()) {
      String text = file.toString().matches(".*(Test|IT)\\.java") ? Files.readString(file) : "";
      if (starts.matcher(text).find() && !text.contains("@StartsCluster")) {
        silent.add(file);
      }
    }
    assertThat(silent).as("tests that need @StartsCluster, on the class or on the method").isEmpty();
  }

  @Test
  void eachReleaseTestHasOneLaneAndKnownSubjects() throws IOException {
    String guide = Files.readString(Path.of("CONTRIBUTING.md"));
    Set<String> known = new HashSet<>(matches("(?m)^\\| `([a-z/:]+)` \\|", guide));
    known.addAll(matches("`([a-z/]+)`", guide.split("The subjects are")[1].split("\\|")[0]));
    assertThat(sources()).filteredOn(file -> LINES.get(file).stream().map(String::strip)
        .anyMatch("@ReleaseTest"::equals)).isNotEmpty().allSatisfy(file ->
            assertThat(matches("@Tag\\(\"(.*?)\"\\)", Files.readString(file))).as("the tags of " + file)
                .isSubsetOf(known).hasSizeGreaterThan(1).filteredOn(tag -> tag.startsWith("lane:")).hasSize(1));
  }

  @Test
  void nothingIsLeftToDo() throws IOException {
    assertThat(linesThat(hasAny("DO", "ME", "abled")
        .and(Pattern.compile("\\b(TO" + "DO|FIX" + "ME)\\b|@Dis" + "abled\\b").asPredicate()))).isEmpty();
  }

  @Test
  void noClassIsNamedAfterNothing() throws IOException {
    assertThat(sources()).extracting(file -> file.getFileName().toString())
        .noneMatch(Pattern.compile("(Util|Utils|Helper|Impl|Base|Manager)\\.java").asPredicate());
  }

  @Test
  void theArchitectureAndTheRulesOfPackagesNameOnlyClassesThatExist() throws IOException {
    Set<String> declared = new HashSet<>(Set.of("ContextInternal", "VertxInternal", // of libraries
        "ReflectionFactory",
        "ApiStatus", "LinkedHashMap"));
    for (Path file : sources()) {
      declared.addAll(matches("(?:class|interface|enum|record) ([A-Z]\\w*)", Files.readString(file)));
    }
    String className = "\\b((?:[A-Z][a-z]+){2,})\\b";
    String packages = sources().stream()
        .filter(file -> file.startsWith("src/main") && file.endsWith("package-info.java"))
        .flatMap(file -> LINES.get(file).stream()).collect(Collectors.joining("\n"));
    for (String text : List.of(Files.readString(Path.of("docs/architecture.md")), packages,
        Files.readString(Path.of("docs/library-internals.md")))) {
      assertThat(matches(className, text)).hasSizeGreaterThan(50).filteredOn(name -> !declared.contains(name))
          .as("classes that do not exist").isEmpty();
    }
  }

  private static Set<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).collect(Collectors.toSet());
  }

  @Test
  void allPackagesHaveTheSameVersion() throws IOException {
    Set<String> versions = new HashSet<>(matches("<artifactId>holdfast</artifactId>\\s*<version>([^<]+)<",
        Files.readString(Path.of("pom.xml"))));
    assertThat(versions).hasSize(1);
    for (String file : List.of("clients/python/pyproject.toml", "clients/python/server/pyproject.toml")) {
      assertThat(matches("(?m)^version = \"(.*)\"$", Files.readString(Path.of(file)))).as(file).isEqualTo(versions);
    }
  }

  /** Whoever reads a name must not have to look at the imports to know which class it is. */
  @Test
  void noTwoClassesShareAName() throws IOException {
    assertThat(sources().stream().filter(file -> file.startsWith("src/main/java"))
        .map(file -> file.getFileName().toString()).filter(name -> !name.equals("package-info.java")))
        .hasSizeGreaterThan(100).doesNotHaveDuplicates();
  }

  /** The classes of the product, without the demo, whose code matches. Comments do not count. */
  private static List<String> classesWith(String pattern) throws IOException {
    Predicate<String> matches = Pattern.compile(pattern).asPredicate();
    Predicate<String> isCode = line -> !line.stripLeading().startsWith("*") && !line.stripLeading().startsWith("/");
    return linesThat("src/main/(?!.*/demo/).*", isCode.and(matches)).stream()
        .map(place -> place.replaceAll(".*/|\\..*", "")).distinct().toList();
  }

  @Test
  void onlyCodeOfUsersRunsOnThePoolsOfVertx() throws IOException {
    assertThat(classesWith("executeBlocking\\w*\\(|::executeBlocking|blockingHandler\\(|\\.fileSystem\\(\\)"
        + "|[wW]orkerPool\\(\\)|commonPool\\(|parallelStream\\(")).as("use OwnThreads")
        .containsExactlyInAnyOrder("Actors", "ContextActivity", "ObjectVerticle", "ObjectWorkers", "SpareWorkers",
            "KitInstance");
  }

  /** The exceptions read what other libraries say. */
  @Test
  void noCodeReadsMeaningFromTheTextOfAnError() throws IOException {
    Predicate<String> reads = Pattern.compile("(getMessage|lacks|(error|failed|failure|raised)\\.type)\\(\\)\\)?"
        + "(\\.get\\(\\))?\\.(contains|startsWith|endsWith|matches)\\(|matcher\\(\\w+\\.(getMessage|type)\\(\\)"
        + "|equals\\(\\w+\\.getMessage\\(| in str\\((error|refusal)\\)"
        + "|[A-Z]\\.(match|search|test)\\((str\\(error\\)|(error\\.)?message)\\)"
        + "|str\\((error|unfit|mismatch)\\)\\.(partition|startswith|endswith)").asPredicate();
    assertThat(linesThat(PRODUCT, hasAny("essage", "str(", "lacks", ".type()").and(reads)))
        .as("give the error a field, as ActorVerdict does")
        .allMatch(place -> place.matches(".*/("
            + "S3Store|LinkSocket|Cluster|HazelcastMember|Endpoint|DurableFiles|hints|workers/pickles" // of libraries
            + "|MissingTimeModuleAnalyzer" // the JVM names a missing class only in the message
            + "|ExceptionCopy|OwnExceptions" // they compare a copy with its original, and keep odd names out of logs
            // CPython's RemoteError is only a text, so the error's code is in it:
            + "|workers/calls|holdfast/worker)\\.\\w+:\\d+"));
  }

  /** Finds a pause that is assigned a multiple of itself, or that is shifted, scaled or raised by a count. */
  @Test
  void pausesGrowOnlyByTheBackoffOfTheirLanguage() throws IOException {
    String time = "\\b(\\w*(?:(?i:pause|delay|retry|backoff|wait|sleep)\\w*|[MN]s|_[MN]?S|_m?s))\\b";
    Predicate<String> grows = Pattern.compile(time + "(?:(?:\"])? (?:\\*=|<<)| \\+= \\1\\b"
        + "| = .*(?:\\d[\\w.]* \\* [\\w.#]*\\1\\b|\\b\\1 \\* \\d(?![\\d_]))"
        + "|.*(?:\\* \\(?(?:[\\d.]+ \\*\\*|1L? <<) [a-zA-Z(]|\\b(?:pow|scalb|ldexp)\\())").asPredicate();
    assertThat(linesThat(PRODUCT, hasAny("*", "<<", "+=", "Math.", "ldexp").and(grows)))
        .as("use Backoff, backoff.py or backoff.js")
        .allMatch(place -> place.matches(".*/[bB]ackoff\\.\\w+:\\d+"));
  }

  /** The log forces its segments itself. A checkpoint is only a cache, and has checksums. */
  @Test
  void filesGetTheirNamesFromDurableFiles() throws IOException {
    assertThat(classesWith("\\bFiles\\.move\\(|\\.renameTo\\(")).as("use DurableFiles")
        .isSubsetOf("DurableFiles", "WorkDirectory", "SegmentWriter", "Checkpoints");
  }

  @Test
  void whatWindowsLacksIsUsedInOnePlace() throws IOException {
    assertThat(classesWith("PosixFile|\"(posix|unix)[:\"]|supportedFileAttributeViews|asFileAttribute\\("
        + "|\\.set(Readable|Writable|Executable|Owner)\\(")).as("use FileModes").containsExactly("FileModes");
    assertThat(classesWith("\\bcreate(Symbolic)?Link\\b")).as("use DurableFiles.link").containsExactly("DurableFiles");
    assertThat(classesWith("\\.force\\(|::force\\b")).as("use DurableFiles.sync, which knows about directories")
        .isSubsetOf("DurableFiles", "WorkDirectory", "SegmentWriter", "SnapshotFile", "LogFiles"); // their own files
  }

  @Test
  void onlyDraftsAndScratchFilesAreWrittenInPlace() throws IOException {
    assertThat(classesWith("^(?!.*\\bdraft\\b).*(\\bFiles\\.(write\\w*|copy|newOutputStream|newBufferedWriter)\\("
        + "|new File(OutputStream|Writer)\\(|OpenOption\\.CREATE)")).as("write a draft, and give it to DurableFiles")
        .isSubsetOf("DurableFiles", "WorkDirectory", "Rehearsal",
            "SegmentWriter", "SnapshotFile", "JournalLock", "LogFiles", "EndMark", // the log has rules of its own
            "ScratchDirectory", "CheckpointIndex", "ActorCheckpoint", "ActorFile", "FlushLog", // caches
            "ForcedExit", "PrivateHost", // standard error, and what stands for standard output
            "JournalDownload", "ExportRuns", "JournalCut", "ClusterDirectories", "WorkerCommand"); // in a WorkDirectory
  }
}
