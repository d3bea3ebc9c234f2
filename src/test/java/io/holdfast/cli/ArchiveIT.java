package io.holdfast.cli;

import static io.holdfast.kit.Skips.assumeMachine;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Directories;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.server.settings.InstalledPrograms;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The release archive, unpacked where its user can write nothing. */
@ReleaseTest
@Tag("lane:commands") @Tag("packaging")
class ArchiveIT {
  /** The user nobody. Only root can become another user; without root, the tests run as the user that they have. */
  private static final String OTHER_USER = "65534";
  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  @TempDir
  Path directory;

  private Path release;
  private Path home;

  @BeforeEach
  void unpack() throws Exception {
    Path archive = Directories.list(Path.of("target"))
        .filter(file -> file.getFileName().toString().matches("holdfast-.*\\.tar\\.gz"))
        .findFirst().orElseThrow().toAbsolutePath();
    home = directory.resolve("home");
    Files.createDirectories(home.resolve(".cache/holdfast"));
    run(List.of("tar", "-xzf", archive.toString()));
    release = Directories.list(directory).filter(file -> file.getFileName().toString().startsWith("holdfast-"))
        .findFirst().orElseThrow();
    run(List.of("chmod", "-R", "a-w", release.toString()));
    if (ROOT) {
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
      run(List.of("chown", "-R", OTHER_USER, home.toString()));
    }
  }

  @AfterEach
  void allowToDelete() throws Exception {
    for (List<ProcessHandle> left = ofRelease(); !left.isEmpty(); left = ofRelease()) {
      left.forEach(ProcessHandle::destroyForcibly); // the launcher may still make an archive of classes
      left.forEach(process -> process.onExit().join());
    }
    run(List.of("chmod", "-R", "u+w", release.toString()));
  }

  private List<ProcessHandle> ofRelease() {
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().commandLine().orElse("").contains(release.toString())).toList();
  }

  private void run(List<String> command) throws Exception {
    Ended ended = CommandRun.program(directory, Map.of(), command).ended();
    assertThat(ended.code()).as("%s: %s", command, ended).isZero();
  }

  private CommandRun holdfast(Map<String, String> more, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(ROOT
        ? List.of("setpriv", "--reuid=" + OTHER_USER, "--regid=" + OTHER_USER, "--clear-groups") : List.of());
    command.add(release.resolve("holdfast").toString());
    command.addAll(List.of(arguments));
    Map<String, String> environment = new HashMap<>(Map.of("HOME", home.toString(), "XDG_CACHE_HOME", "", "JAVA_HOME",
        System.getProperty("java.home")));
    environment.putAll(more);
    return CommandRun.program(home, environment, command);
  }

  /** Also proves that the class archive of the first start is used, and that a damaged one does no harm. */
  @Test
  void anotherUserServesAndCallsFromAReadOnlyDirectory() throws Exception {
    Path tools = Files.createDirectory(directory.resolve("tools"));
    Files.writeString(tools.resolve("systemd-notify"), "#!/bin/sh\necho \"$1\" >'" + home + "/told'\n");
    assertThat(tools.resolve("systemd-notify").toFile().setExecutable(true, false)).isTrue();
    Map<String, String> asService = Map.of("NOTIFY_SOCKET", "/run/systemd/notify", "PATH",
        tools + ":" + System.getenv("PATH"));
    try (NewFiles inHome = new NewFiles(home); NewFiles inCache = new NewFiles(home.resolve(".cache/holdfast"));
        CommandRun host = holdfast(asService, "serve", "--bridge", "127.0.0.1:0", "--python", "127.0.0.1:0",
            "--http", "127.0.0.1:0")) {
      String bridge = host.awaitBridge();
      assertThat(inHome.await("told")).isNotNull();
      Path classes = inCache.await("\\d+-\\d+\\.jsa");
      Path loaded = home.resolve("loaded");
      assertThat(counted(bridge, "-Xlog:class+load:file=" + loaded)).isEqualTo("1");
      assertThat(Files.readString(loaded)).contains("io.holdfast.cli.commands.CallCommand source: shared objects file");
      assertThat(classes.toFile().setWritable(true)).isTrue();
      try (RandomAccessFile damaged = new RandomAccessFile(classes.toFile(), "rw")) {
        damaged.seek(damaged.length() / 2);
        damaged.write(new byte[100_000]);
        assertThat(counted(bridge, "")).isEqualTo("2");
        damaged.setLength(damaged.length() / 2);
        assertThat(counted(bridge, "")).isEqualTo("3");
      }
      Ended ended = host.terminate().ended();
      assertThat(ended.code()).as("%s", ended).isZero();
    }
  }

  private String counted(String bridge, String options) throws Exception {
    Ended ended = holdfast(Map.of("HOLDFAST_JAVA_OPTS", options), "call", "--at", bridge, "--create", "counter", "hits",
        "add", "1").ended();
    assertThat(ended.code()).as("%s", ended).isZero();
    assertThat(ended.err()).isEmpty();
    return String.join("\n", ended.out());
  }

  @Test
  void theReadmeLeadsOnlyToFilesThatAreThere() throws Exception {
    assertThat(Pattern.compile("]\\(([^)#:]+)").matcher(Files.readString(release.resolve("README.md"))).results()
        .map(link -> release.resolve(link.group(1))).toList()).hasSizeGreaterThan(20).allMatch(Files::exists);
  }

  @Test
  @EnabledIfSystemProperty(named = "holdfast.release", matches = "true", disabledReason = "needs mvn -Prelease")
  void aReleaseHasTheJavadocOfTheApi() {
    Path javadoc = release.resolve("javadoc");
    assertThat(javadoc.resolve("index.html")).content(UTF_8).contains("io.holdfast.types")
        .doesNotContain("io/holdfast/cli/", "io/holdfast/types/queue/");
    assertThat(javadoc.resolve("io/holdfast/types/SharedQueue.html")).content(UTF_8)
        .contains("Adds an item. Waits while the queue is full.");
  }

  /** Does as root what the unit has systemd do. The group of the other user stands for that of the service. */
  private void runAsSystemd(String key, Path settings) throws Exception {
    for (String line : Files.readAllLines(release.resolve("examples/systemd/holdfast.service"))) {
      if (line.startsWith(key + "=+")) {
        run(Stream.of(line.substring(key.length() + 2).split(" ")).map(word -> word.equals("holdfast") ? OTHER_USER
            : word.replace("/etc/holdfast", settings.toString())).toList());
      }
    }
  }

  @Test
  void theUnitLetsTheHostReadSecretsOfRootAndDoesNotRestartAfterAWrongSetting() throws Exception {
    assumeMachine(ROOT, "only root can act as systemd");
    assumeTrue(InstalledPrograms.find("openssl").isPresent(), "openssl is not installed");
    Path etc = Files.createDirectory(directory.resolve("etc"));
    String users = etc.resolve("users.json").toString();
    assertThat(CommandRun.run(etc, Map.of(), "users", "add", "ana", "--file", users).code()).isZero();
    run(List.of("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj",
        "/CN=localhost", "-keyout", "etc/key.pem", "-out", "etc/host.pem"));
    Files.writeString(etc.resolve("holdfast.json"), """
        {"access": {"users": "%s"}, "tls": {"certificate": "%s/host.pem", "key": "%2$s/key.pem"}}
        """.formatted(users, etc));
    String[] check = {"serve", "--check", "--config", etc + "/holdfast.json"};
    Ended refused = holdfast(Map.of(), check).ended();
    assertThat(refused.err()).hasSize(2).allMatch(line -> line.contains("permission denied"));
    assertThat(Files.readAllLines(release.resolve("examples/systemd/holdfast.service")))
        .contains("RestartPreventExitStatus=" + refused.code());

    for (String moment : List.of("ExecStartPre", "ExecReload")) {
      run(List.of("chown", "0:0", users, "etc/key.pem"));
      run(List.of("chmod", "600", users, "etc/key.pem"));
      runAsSystemd(moment, etc);
      Ended changed = CommandRun.run(etc, Map.of(), "users", "allow", "ana", moment, "get", "--file", users);
      assertThat(changed.code()).as("%s", changed).isZero();
      Ended ended = holdfast(Map.of(), check).ended();
      assertThat(ended.code()).as("%s: %s", moment, ended).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"holdfast.service", "holdfast-backup.service", "holdfast-worker.service"})
  void systemdAcceptsTheUnit(String name) throws Exception {
    assumeTrue(InstalledPrograms.find("systemd-analyze").isPresent(), "systemd-analyze is not installed");
    String unit = Files.readString(release.resolve("examples/systemd/" + name));
    assertThat(unit).containsAnyOf("ExecStart=/opt/holdfast/holdfast ", "python3 -m holdfast.worker ");
    Path installed = Files.writeString(directory.resolve(name),
        unit.replace("/opt/holdfast/", release + "/"));
    Ended ended = CommandRun.program(directory, Map.of(), List.of("systemd-analyze", "verify",
        installed.toString())).ended();
    assertThat(ended.code()).as("%s", ended).isZero();
    assertThat(ended.err()).isEmpty();
  }
}
