package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The launcher in a tree of its own, with tools of its own on the PATH. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it tests the script for bash")
class LauncherIT {
  private static final String JAR = "target/holdfast-run.jar";

  @TempDir
  Path directory;

  private Path root;
  private Path tools;

  @BeforeEach
  void copyTheLauncher() throws Exception {
    root = Files.createDirectories(directory.resolve("tree with blanks"));
    tools = Files.createDirectories(directory.resolve("tools"));
    Files.copy(Path.of("holdfast"), root.resolve("holdfast"), StandardCopyOption.COPY_ATTRIBUTES);
    Files.copy(Path.of("conf/jvm.options"), Files.createDirectory(root.resolve("conf")).resolve("jvm.options"));
    Files.writeString(root.resolve("pom.xml"), "<project/>");
    Files.createDirectories(root.resolve("src/main"));
    Files.createDirectories(root.resolve("examples/python-manager/leases"));
    for (String tool : List.of("bash", "env", "find", "head", "readlink", "mkdir", "rm", "mv", "sleep", "cat", "sed",
        "grep", "tail", "ls", "cksum", "rmdir", "wc")) {
      for (String place : List.of("/bin", "/usr/bin")) {
        Path there = Path.of(place, tool);
        if (Files.exists(there) && !Files.exists(tools.resolve(tool))) {
          tool(tool, "exec " + there + " \"$@\"");
        }
      }
    }
  }

  /** The launcher makes class archives beside its work; the directory can go when it has finished. */
  @AfterEach
  void awaitTheEndOfAllProcesses() {
    CompletableFuture.allOf(ProcessHandle.allProcesses()
        .filter(process -> process.info().commandLine().orElse("").contains(directory.toString()))
        .map(ProcessHandle::onExit).toArray(CompletableFuture[]::new)).orTimeout(60, TimeUnit.SECONDS).join();
  }

  private void tool(String name, String script) throws IOException {
    Path file = Files.writeString(tools.resolve(name), "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  /** A java that is of this version and says what it is run with. */
  private void java(String version) throws IOException {
    tool("java", "if [ \"$1\" = -version ]; then echo 'openjdk version \"" + version + "\"' >&2; exit 0; fi\n"
        + "for a in \"$@\"; do echo \"$a\"; done");
    tool("javac", "exit 0");
  }

  /** A mvn that takes note of being run, and makes the jar where it was told to. */
  private void maven() throws IOException {
    tool("mvn", "echo built >>\"" + directory + "/builds\"\n"
        + "for a in \"$@\"; do case $a in -Drun.jar=*) echo jar >\"${a#-Drun.jar=}\" ;; esac; done");
  }

  private List<String> builds() throws IOException {
    return Files.exists(directory.resolve("builds")) ? Files.readAllLines(directory.resolve("builds")) : List.of();
  }

  private CommandRun start(Path launcher, Map<String, String> more, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(launcher.toString()));
    command.addAll(List.of(arguments));
    Map<String, String> environment = new java.util.HashMap<>(more);
    environment.put("PATH", tools.toString());
    environment.putIfAbsent("JAVA_HOME", "");
    environment.putIfAbsent("XDG_CACHE_HOME", directory.resolve("missing").toString());
    return CommandRun.program(directory, environment, command);
  }

  private Ended run(String... arguments) throws Exception {
    return start(root.resolve("holdfast"), Map.of(), arguments).ended();
  }

  @Test
  void withoutJavaItSaysThatAJdkIsMissing() throws Exception {
    maven();
    Ended ended = run("ls");
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.out()).isEmpty();
    assertThat(ended.onlyError()).startsWith("holdfast: ").contains("Java is missing").contains("JDK, 25 or later");
  }

  @Test
  void anOldJavaIsNamed() throws Exception {
    java("21.0.2");
    maven();
    Ended ended = run("ls");
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.onlyError()).contains("Java 21 is too old").contains("25");
  }

  @Test
  void withoutMavenItSaysThatMavenIsMissing() throws Exception {
    java("25.0.1");
    Ended ended = run("ls");
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.onlyError()).startsWith("holdfast: ").contains("Maven is missing").contains(JAR);
  }

  @Test
  void aJarThatIsThereNeedsNoMaven() throws Exception {
    java("25");
    Files.createDirectories(root.resolve("target"));
    Files.writeString(root.resolve(JAR), "jar");
    Ended ended = run("call", "a b", "--json");
    assertThat(ended.code()).as("%s", ended).isZero();
    assertThat(ended.err()).isEmpty();
    assertThat(ended.out()).contains("-jar", "-Dio.netty.jfr.enabled=false").endsWith("call", "a b", "--json");
  }

  @Test
  void itBuildsWhenTheJarIsMissingOrOlderThanTheSourcesAndSaysSo() throws Exception {
    java("25");
    maven();
    Ended ended = run("ls");
    assertThat(ended.code()).as("%s", ended).isZero();
    assertThat(ended.err().get(0)).contains("building").contains(JAR);
    assertThat(ended.out()).contains(root.toRealPath().resolve(JAR).toString());
    Path cache = Files.createDirectories(root.resolve("clients/python/holdfast/__pycache__"));
    Files.setLastModifiedTime(cache, FileTime.from(Instant.now().plusSeconds(60)));
    assertThat(run("ls").err()).as("the second start, after Python has run").isEmpty();
    assertThat(builds()).hasSize(1);
    Path source = Files.writeString(root.resolve("src/main/New.java"), "");
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(60)));
    assertThat(run("ls").err()).as("after a source has changed").isNotEmpty();
    assertThat(builds()).hasSize(2);
  }

  @Test
  void aBuildThatFailsSaysWhereItsLogIs() throws Exception {
    java("25");
    tool("mvn", "echo '[ERROR] no such thing'; exit 1");
    Ended ended = run("ls");
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.out()).isEmpty();
    assertThat(String.join("\n", ended.err())).contains("no such thing").contains("target/holdfast-build.log");
    assertThat(root.resolve(JAR)).doesNotExist();
    assertThat(root.resolve("target/holdfast-build.lock")).doesNotExist();
  }

  @Test
  void firstStartsAtOneTimeBuildOnce() throws Exception {
    java("25");
    maven();
    List<CommandRun> all = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      all.add(start(root.resolve("holdfast"), Map.of(), "ls"));
    }
    for (CommandRun each : all) {
      Ended ended = each.ended();
      assertThat(ended.code()).as("%s", ended).isZero();
    }
    assertThat(builds()).hasSize(1);
  }

  @Test
  void theLockOfABuilderThatWasKilledIsBroken() throws Exception {
    java("25");
    maven();
    Process gone = new ProcessBuilder("true").start();
    gone.waitFor();
    Files.createDirectories(root.resolve("target/holdfast-build.lock"));
    Files.writeString(root.resolve("target/holdfast-build.lock/pid"), gone.pid() + "\n");
    Ended ended = run("ls");
    assertThat(ended.code()).as("%s", ended).isZero();
    assertThat(builds()).hasSize(1);
  }

  @Test
  void itRunsFromAnywhereAndThroughLinks() throws Exception {
    java("25");
    maven();
    Path absolute = Files.createSymbolicLink(directory.resolve("absolute"), root.resolve("holdfast"));
    Path relative = Files.createSymbolicLink(directory.resolve("relative"), Path.of("absolute"));
    Ended ended = start(relative, Map.of(), "--version").ended();
    assertThat(ended.code()).as("%s", ended).isZero();
    assertThat(ended.out()).contains(root.toRealPath().resolve(JAR).toString());
    assertThat(absolute).isSymbolicLink();
  }

  @Test
  void argumentsAreReadAsUtf8WhereTheLocaleIsAnother() throws Exception {
    tool("java", "[ \"$1\" = -version ] && echo 'openjdk version \"25\"' >&2; echo \"locale ${LC_ALL:-$LANG}\"");
    tool("javac", "exit 0");
    maven();
    for (String other : List.of("", "C", "POSIX")) {
      Ended ended = start(root.resolve("holdfast"), Map.of("LC_ALL", other, "LC_CTYPE", "", "LANG", ""), "ls").ended();
      assertThat(ended.out()).as("LC_ALL=%s", other).containsExactly("locale C.UTF-8");
    }
    Ended missing = start(root.resolve("holdfast"), Map.of("LC_ALL", "", "LC_CTYPE", "", "LANG", "xx_XX.UTF-8"), "ls")
        .ended();
    assertThat(missing.out()).as("not installed").containsExactly("locale C.UTF-8");
    String installed = System.getProperty("os.name").equals("Linux") ? "C.utf8" : "en_US.UTF-8";
    Ended ended = start(root.resolve("holdfast"), Map.of("LC_ALL", "", "LC_CTYPE", "", "LANG", installed), "ls")
        .ended();
    assertThat(ended.out()).containsExactly("locale " + installed);
  }

  @Test
  void furtherOptionsReachTheJvm() throws Exception {
    java("25");
    maven();
    Ended ended = start(root.resolve("holdfast"), Map.of("HOLDFAST_JAVA_OPTS", "-Xmx64m -Dx=y"), "ls").ended();
    assertThat(ended.out()).containsSubsequence("-Xmx64m", "-Dx=y", "-jar");
  }

  @Test
  void theOptionsComeFromTheirFile() throws Exception {
    javaWithArchives();
    Files.writeString(root.resolve("conf/jvm.options"),
        "# all -Dno\n\nall -Da=*\r\nmadness -Db\nshort -Dc\nserve -Dd other mine\nserve -De other\nprivate -Df");
    assertThat(run("ls").out()).startsWith("-Da=*", "-Dc", "-jar");
    assertThat(start(root.resolve("holdfast"), Map.of("JAVA_TOOL_OPTIONS", "-Dmine"), "serve").ended().out())
        .startsWith("-Da=*", "-De", "-jar");
    assertThat(start(root.resolve("holdfast"), Map.of("HOLDFAST_PRIVATE", "directory"), "serve").ended().out())
        .startsWith("-Da=*", "-Dd", "-De", "-Df", "-jar");
  }

  @Test
  void aCheckoutWithAutocrlfHasAScriptThatRuns() throws Exception {
    java("25");
    maven();
    Files.copy(Path.of(".gitattributes"), root.resolve(".gitattributes"));
    Path recorded = Files.createDirectories(root.resolve("src/test/resources")).resolve("recorded");
    Files.writeString(recorded, "a\r\nb\n");
    assumeTrue(CommandRun.works("git", "--version"), "git is not installed");
    CommandRun.program(root, Map.of(), List.of("sh", "-ec", "unset GIT_DIR GIT_INDEX_FILE GIT_WORK_TREE; git init;"
        + " git config core.autocrlf true; git add .; rm -r holdfast src/test; git checkout-index -af")).output(60);
    assertThat(run("ls").out()).endsWith("ls");
    assertThat(Files.readString(recorded)).isEqualTo("a\r\nb\n");
  }

  @Test
  void theUsersOptionsWinInEachVariable() throws Exception {
    javaWithArchives();
    assertThat(run("ls").out()).contains("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    try (NewFiles files = new NewFiles(cache())) {
      runWithCache("ls");
      files.await("\\d+-\\d+\\.jsa");
    }
    for (String variable : List.of("HOLDFAST_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
      Ended ended = start(root.resolve("holdfast"), Map.of("XDG_CACHE_HOME", cache().getParent().toString(), variable,
          "-XX:+UseZGC -XX:TieredStopAtLevel=4 -Dio.netty.jfr.enabled=true -XX:AOTCache=own"), "ls").ended();
      assertThat(ended.out()).as(variable).contains("-Dhazelcast.logging.type=slf4j")
          .doesNotContain("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dio.netty.jfr.enabled=false");
      assertThat(archiveOf(ended)).as(variable).isEqualTo("none");
    }
  }

  @Test
  void optionsThatJavaInheritsDisturbNeitherTheBuildNorTheClassArchive() throws Exception {
    java("25");
    maven();
    tool("mvn", Files.readString(tools.resolve("mvn")) + "echo \"$MAVEN_OPTS\" >\"" + directory + "/maven\"");
    tool("java", Files.readString(tools.resolve("java")) + "for a in \"$@\"; do case $a in"
        + " -XX:*=*.new/archive) echo \"made $JAVA_TOOL_OPTIONS\" >\"${a#*=}\" ;; esac; done");
    try (NewFiles files = new NewFiles(cache())) {
      start(root.resolve("holdfast"), Map.of("XDG_CACHE_HOME", cache().getParent().toString(), "JAVA_TOOL_OPTIONS",
          "-XX:+UseZGC"), "ls").ended();
      assertThat(files.await("\\d+-\\d+\\.jsa")).content().isEqualToIgnoringWhitespace("made");
    }
    assertThat(directory.resolve("maven")).content().endsWith(" -XX:-UseSerialGC\n");
  }

  /** A java that also makes class archives, and takes note of it. */
  private void javaWithArchives() throws Exception {
    java("25");
    tool("java", Files.readString(tools.resolve("java")) + "\nfor a in \"$@\"; do case $a in"
        + " -XX:*=*.new/archive) echo made >\"${a#*=}\"; echo made >>\"" + directory
        + "/archives\" ;; esac; done");
    Files.createDirectories(root.resolve("target"));
    Files.writeString(root.resolve(JAR), "jar");
  }

  private Path cache() throws IOException {
    return Files.createDirectories(directory.resolve("cache/holdfast"));
  }

  private Ended runWithCache(String... arguments) throws Exception {
    Ended ended = start(root.resolve("holdfast"), Map.of("XDG_CACHE_HOME", cache().getParent().toString()), arguments)
        .ended();
    assertThat(ended.code()).as("%s", ended).isZero();
    assertThat(ended.err()).isEmpty();
    return ended;
  }

  private static String archiveOf(Ended ended) {
    return ended.out().stream().filter(line -> line.startsWith("-XX:SharedArchiveFile=")).findFirst()
        .map(line -> line.substring(line.indexOf('=') + 1)).orElse("none");
  }

  @Test
  void theFirstStartMakesAClassArchiveForLaterOnes() throws Exception {
    javaWithArchives();
    try (NewFiles files = new NewFiles(cache())) {
      assertThat(archiveOf(runWithCache("ls"))).isEqualTo("none");
      Path archive = files.await("\\d+-\\d+\\.jsa");
      assertThat(archive).hasContent("made");
      assertThat(archiveOf(runWithCache("top"))).isEqualTo(archive.toString());
      Files.writeString(root.resolve(JAR), "another jar");
      assertThat(archiveOf(runWithCache("ls"))).as("the archive for a jar that was replaced").isEqualTo("none");
      assertThat(files.await("(?!" + archive.getFileName() + ")\\d+-\\d+\\.jsa")).hasContent("made");
    }
  }

  @Test
  void theHostsOfAClusterGetAnAotCacheOfTheirOwn() throws Exception {
    javaWithArchives();
    Path alone = Files.writeString(directory.resolve("alone.json"), "{\"cluster\": {\"secretFile\": null}}");
    Path joined = Files.writeString(directory.resolve("joined.json"), "{\"cluster\": {\"secretFile\": \"s\"}}");
    try (NewFiles files = new NewFiles(cache())) {
      runWithCache("ls");
      String common = files.await("\\d+-\\d+\\.jsa").toString();
      assertThat(archiveOf(runWithCache("serve", "--cluster-secret-file", "s"))).as("meanwhile").isEqualTo(common);
      String own = "-XX:AOTCache=" + files.await("clusteraot\\d+-\\d+\\.jsa");
      assertThat(runWithCache("serve", "--cluster-secret-file=s").out()).contains(own);
      assertThat(runWithCache("serve", "--config", joined.toString()).out()).contains(own);
      assertThat(runWithCache("serve", "--config", alone.toString()).out()).doesNotContain(own);
      files.await("aot\\d+-\\d+\\.jsa");
    }
  }

  @Test
  void aHostGetsAnAotCacheUnlessItsOptionsRuleThatOut() throws Exception {
    javaWithArchives();
    try (NewFiles files = new NewFiles(cache())) {
      runWithCache("ls");
      String common = files.await("\\d+-\\d+\\.jsa").toString();
      assertThat(archiveOf(runWithCache("serve"))).as("meanwhile").isEqualTo(common);
      String option = "-XX:AOTCache=" + files.await("aot\\d+-\\d+\\.jsa");
      assertThat(runWithCache("serve").out()).contains(option).noneMatch(line -> line.contains(common));
      for (String variable : List.of("HOLDFAST_JAVA_OPTS", "JAVA_TOOL_OPTIONS")) {
        assertThat(start(root.resolve("holdfast"), Map.of("XDG_CACHE_HOME", cache().getParent().toString(), variable,
            "-Xshare:auto"), "serve").ended().out()).contains("-XX:SharedArchiveFile=" + common).doesNotContain(option);
      }
    }
  }

  @Test
  void firstStartsAtOneTimeMakeOneClassArchive() throws Exception {
    javaWithArchives();
    try (NewFiles files = new NewFiles(cache())) {
      List<CommandRun> all = new ArrayList<>();
      for (int i = 0; i < 5; i++) {
        all.add(start(root.resolve("holdfast"), Map.of("XDG_CACHE_HOME", cache().getParent().toString()), "ls"));
      }
      for (CommandRun each : all) {
        assertThat(each.ended().err()).isEmpty();
      }
      files.await("\\d+-\\d+\\.jsa");
    }
    assertThat(directory.resolve("archives")).hasContent("made");
  }

  @Test
  void aJavaThatMakesNoArchiveIsAskedOnce() throws Exception {
    java("25");
    Files.createDirectories(root.resolve("target"));
    Files.writeString(root.resolve(JAR), "jar");
    try (NewFiles files = new NewFiles(cache())) {
      runWithCache("serve");
      assertThat(files.await("\\d+-\\d+\\.jsa")).isEmptyFile();
      assertThat(archiveOf(runWithCache("serve"))).isEqualTo("none");
    }
  }

  @Test
  void withoutACacheItStartsInSilence() throws Exception {
    javaWithArchives();
    Path file = Files.writeString(directory.resolve("file"), "not a directory");
    for (String cache : List.of(directory.resolve("missing").toString(), file.toString())) {
      Ended ended = start(root.resolve("holdfast"), Map.of("XDG_CACHE_HOME", cache), "ls").ended();
      assertThat(ended.code()).as("%s", ended).isZero();
      assertThat(ended.err()).isEmpty();
      assertThat(archiveOf(ended)).isEqualTo("none");
    }
  }

  @Test
  void withoutSourcesItRunsTheJarBesideIt() throws Exception {
    java("25");
    Files.delete(root.resolve("pom.xml"));
    Ended missing = run("ls");
    assertThat(missing.code()).as("%s", missing).isEqualTo(2);
    assertThat(missing.onlyError()).contains("holdfast-run.jar is missing").contains("unpack");
    Path jar = Files.writeString(root.resolve("holdfast-run.jar"), "jar");
    Ended ended = run("ls");
    assertThat(ended.err()).isEmpty();
    assertThat(ended.out()).contains(jar.toRealPath().toString()).endsWith("ls");
  }
}
