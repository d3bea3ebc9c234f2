package io.holdfast.cli;

import static io.holdfast.cli.KubernetesManifest.at;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.server.settings.InstalledPrograms;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the workers and backups of the examples for systemd and Kubernetes, each with only the files that it gets. */
@ReleaseTest
@Tag("lane:commands") @Tag("examples")
class ServiceExamplesIT {
  @TempDir
  Path directory;
  private String bridge;

  @Test
  void theyWorkWithAHostThatHasTheTlsAndTheUsersOfTheManifest() throws Exception {
    assumeTrue(Stream.of("openssl", "curl", "python3").allMatch(name -> InstalledPrograms.find(name).isPresent()),
        "openssl, curl or python3 is not installed");
    writeFiles();
    try (CommandRun host = holdfast("serve --config holdfast.json --authkey-file authkey --bridge 127.0.0.1:0 "
        + "--python 127.0.0.1:0 --http 127.0.0.1:0")) {
      JsonObject ready = host.awaitReady();
      bridge = ready.getString("bridge");
      for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) { // they name the pod's address
        succeeded(start("curl -f --noproxy * --cacert ca.pem -HHost:10.0.0.1:7872 "
            + at(KubernetesManifest.container(), probe, "httpGet", "scheme") + "://" + ready.getString("http")
            + KubernetesManifest.path(probe)).ended());
      }
      for (String command : List.of(ofUnit("holdfast-worker"), ofPod("holdfast-worker", "command"))) {
        try (CommandRun worker = start(command)) {
          worker.awaitLine("READY ");
          succeeded(run("call cart/1 add --trust ca.pem --authkey-file authkey --at " + bridge));
          succeeded(worker.terminate().ended());
        }
      }
      for (String command : List.of(ofUnit("holdfast-backup"), ofPod("holdfast-backup", "args"))) {
        try (CommandRun backups = holdfast(command.replace("/opt/holdfast/holdfast ", ""))) {
          backups.awaitLine("20"); // the time of the first one
          succeeded(backups.terminate().ended());
        }
      }
      succeeded(host.terminate().ended());
    }
  }

  private void writeFiles() throws Exception {
    succeeded(start("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=holdfast -addext "
        + "subjectAltName=IP:127.0.0.1 -keyout host-key.pem -out host.pem").ended());
    Files.copy(directory.resolve("host.pem"), directory.resolve("ca.pem"));
    Files.writeString(directory.resolve("authkey"), "a key that only operators have");
    succeeded(run("users add shop --key-file shop.key --file users.json"));
    succeeded(run("users allow shop workers attach take leave offer_actor:cart --file users.json"));
    Files.writeString(directory.resolve("holdfast.json"),
        KubernetesManifest.settings().replace("/etc/holdfast", directory.toString()));
    Files.writeString(directory.resolve("shop.py"), """
        import holdfast
        class Cart(holdfast.Actor, type="cart"):
            def add(self): pass
        """);
  }

  /** With the variables of the comment at its top. */
  private String ofUnit(String name) throws IOException {
    String unit = Files.readString(Path.of("examples/systemd", name + ".service")).replaceAll("\\\\\n *", "");
    String command = all("(?m)^ExecStart=(.*)", unit).findFirst().orElseThrow().group(1);
    for (MatchResult variable : all("(?m)^# +([A-Z]+)=(.*)", unit).toList()) {
      command = command.replaceAll("\\$\\{?" + variable.group(1) + "}?", variable.group(2));
    }
    return local(command.replace("/etc/holdfast", directory.toString()), "${CREDENTIALS_DIRECTORY}",
        all("(?m)^LoadCredential=(.*):", unit).map(each -> each.group(1)).toList());
  }

  private String ofPod(String name, String words) throws IOException {
    Object pod = at(KubernetesManifest.resource("Deployment", name), "spec", "template", "spec");
    return local(((List<?>) at(pod, "containers", 0, words)).stream().map(String::valueOf)
        .collect(Collectors.joining(" ")), (String) at(pod, "containers", 0, "volumeMounts", 0, "mountPath"),
        ((List<?>) at(pod, "volumes", 0, "secret", "items")).stream().map(each -> (String) at(each, "path")).toList());
  }

  /** The command with this test's host, an archive in a directory, and copies of its secrets. */
  private String local(String command, String ofSecrets, List<String> secrets) throws IOException {
    Path own = Files.createTempDirectory(directory, "service");
    for (String secret : secrets) {
      Files.copy(directory.resolve(secret), own.resolve(secret));
    }
    assertThat(command).contains("--at=");
    return command.replace(ofSecrets, own.toString()).replaceAll("--at=\\S+", "--at=" + bridge)
        .replaceAll("s3://\\S+", own + "/archive");
  }

  private static Stream<MatchResult> all(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results();
  }

  private CommandRun start(String command) throws IOException {
    return CommandRun.program(directory,
        Map.of("PYTHONPATH", Path.of("clients/python").toAbsolutePath().toString()), List.of(command.split(" ")));
  }

  private CommandRun holdfast(String words) throws IOException {
    return CommandRun.start(directory, Map.of(), words.split(" "));
  }

  private Ended run(String words) throws Exception {
    return CommandRun.run(directory, Map.of(), words.split(" "));
  }
}
