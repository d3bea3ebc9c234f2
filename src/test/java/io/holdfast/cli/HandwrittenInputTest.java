package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.bridge.Certificates;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Directories;
import io.holdfast.kit.Portable;
import io.holdfast.server.settings.ArgumentText;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.Declaration;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.json.JsonArray;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people write for a host is read as they mean it, or refused with all errors at once. */
class HandwrittenInputTest {
  @TempDir
  Path directory;

  private Ended check(String configuration, String... arguments) throws Exception {
    Files.writeString(directory.resolve("h.json"), configuration);
    return CommandRun.run(directory, Map.of(), List.of("serve", "--check", "--config", "h.json"), arguments);
  }

  @Test
  void everyErrorIsSaidAtOnceAndNothingStarts() throws Exception {
    Ended ended = check("""
        {
          "brigde": "off", // a typing error
          "limits": {"objects": 0, "sessions": "many"},
          "declare": ["jobs", "a = queue", "get({0})=nothing"],
          "tls": {"key": "k.pem"},
          "access": {"users": "nobody.json"},
        }
        """, "--authkey-file", "nowhere");
    assertThat(ended.code()).isEqualTo(2);
    assertThat(ended.err()).hasSize(8).satisfiesExactlyInAnyOrder(
        line -> assertThat(line).contains("h.json: unknown setting 'brigde'"),
        line -> assertThat(line).contains("h.json: limits.objects"),
        line -> assertThat(line).contains("h.json: limits.sessions"),
        line -> assertThat(line).contains("h.json: declare").contains("'jobs'"),
        line -> assertThat(line).contains("h.json: declare").contains("no type is called 'nothing'"),
        line -> assertThat(line).contains("h.json: tls.key").contains("tls.certificate"),
        line -> assertThat(line).contains("h.json: access.users").contains("nobody.json"),
        line -> assertThat(line).contains("--authkey-file"));
    assertThat(Directories.list(directory)).containsExactly(directory.resolve("h.json"));
  }

  @Test
  void aGoodConfigurationIsSaidToBeGood() throws Exception {
    Ended ended = check("{\"bridge\": \"127.0.0.1:0\"}");
    assertThat(ended.code()).as("%s", ended).isZero();
    assertThat(ended.err()).isEmpty();
    assertThat(directory.resolve("data")).doesNotExist();
  }

  @Test
  void wrongQuotesAreNamed() throws Exception {
    assertThat(check("""
        {"limits": {"objects": "5000", "sessions": "many", "bridge": {"connections": "600"}}, "inMemory": "true",
         "quotas": [{"names": "*", "items": "7"}], "data": 2024}
        """).err()).satisfiesExactlyInAnyOrder(
        line -> assertThat(line).contains("limits.objects").endsWith(", without quotes"),
        line -> assertThat(line).contains("limits.sessions").doesNotContain("quotes"),
        line -> assertThat(line).contains("connections").endsWith(", without quotes"),
        line -> assertThat(line).contains("inMemory").endsWith("use true or false, without quotes"),
        line -> assertThat(line).contains("quotas: items").endsWith(", without quotes"),
        line -> assertThat(line).contains("data").endsWith("use text, in double quotes"));
  }

  @Test
  void aTildeIsTheHomeDirectoryAndIsRefusedIfDataMayBeBelowADirectoryOfThatName() throws Exception {
    Path home = Files.createDirectory(directory.resolve("home"));
    Files.writeString(home.resolve("key"), "a key");
    Files.writeString(home.resolve("holdfast"), "no directory");
    Files.writeString(home.resolve("h.json"), "{\"data\": \"~/holdfast\"}");
    String[] check = {"serve", "--check", "--config=~/h.json", "--authkey-file=~/key"};
    Map<String, String> environment = Map.of("HOME", home.toString());
    assertThat(Portable.withSlashes(CommandRun.run(directory, environment, check).onlyError()))
        .contains("home/holdfast' is not a directory");

    Files.createDirectories(directory.resolve("~/holdfast"));
    for (String[] command : List.of(check, new String[] {"serve", "--config=~/h.json", "--authkey-file=~/key"},
        new String[] {"journal", "inspect", "--data=~/holdfast"})) {
      Ended ended = CommandRun.run(directory, environment, command);
      assertThat(ended.code()).as("%s", ended).isEqualTo(2);
      assertThat(Portable.withSlashes(ended.onlyError())).contains("may have your data", "write './~/holdfast'");
    }
    assertThat(CommandRun.run(directory, environment, "serve", "--check", "--data=./~/holdfast").code()).isZero();
  }

  private Ended checkPermissions(String permissions) throws Exception {
    Path users = Files.writeString(directory.resolve("users.json"),
        "{\"users\": {\"ana\": {\"key\": \"0123456789abcdef\", \"permissions\": [" + permissions + "]}}}");
    Portable.setMode(users, "rw-------");
    return check("{\"access\": {\"users\": \"users.json\"}}");
  }

  @Test
  void misspeltPermissionsAreWarningsWithTheRightSpelling() throws Exception {
    Ended ended = checkPermissions("""
        {"objects": ["*"], "types": ["Queue", "JoinableQueue", "dcit", "Employee"],
         "operations": ["putNowait", "puts"]},
        {"objects": ["*"], "types": ["queue"], "operations": ["acknowlege", "reads", "*", "create", "call:score"]},
        {"objects": ["a"], "types": ["Queue"], "operations": ["wait", "notify", "notify_all", "signal"]}
        """);
    assertThat(ended.code()).as("%s", ended).isZero();
    assertThat(ended.err()).satisfiesExactly(
        line -> assertThat(line).contains("users.json: users.ana: ", "type 'Queue'", "write 'queue'"),
        line -> assertThat(line).contains("write 'joinable_queue'"),
        line -> assertThat(line).contains("write 'dict'"),
        line -> assertThat(line).contains("operation 'putNowait'", "write 'put_nowait'"),
        line -> assertThat(line).contains("write 'acknowledge'"));
    assertThat(checkPermissions("{\"objects\": [\"*\"], \"operations\": [\"*\"], \"types\": "
        + new JsonArray(IntStream.range(1, 30).mapToObj(i -> "queue" + "_".repeat(i)).toList()) + "}").err())
        .hasSize(20);
  }

  @Test
  void eachRemovedSettingIsRefusedWithItsStep() throws Exception {
    Ended ended = check("""
        {"http": "127.0.0.1:0", "journal": {"shards": 4}, "limits": {"bridge": {"stallMs": 10}}, "cluster": null,
         "clusterHost": "10.0.0.1"}
        """);
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.err()).allMatch(line -> line.contains("h.json: the setting ")).satisfiesExactly(
        line -> assertThat(line).contains("http has been removed", "{\"address\""),
        line -> assertThat(line).contains("journal.shards has been removed", "Delete it"),
        line -> assertThat(line).contains("limits.bridge.stallMs has been removed", "Delete it"),
        line -> assertThat(line).contains("cluster has been removed", "{\"address\""),
        line -> assertThat(line).contains("clusterHost has been removed", "--cluster-host"));
    assertThat(CommandRun.run(directory, Map.of(), "journal", "recover", "--shard=1", "--to", "7").onlyError())
        .contains("--shard has been removed", "one log");
  }

  @Test
  void aClusterWithoutALogIsToldHowToGetASecret() throws Exception {
    Files.copy(Path.of("cluster.xml"), directory.resolve("cluster.xml"));
    for (String[] options : new String[][] {{"--cluster", "cluster.xml"},
        {"--cluster-host", "127.0.0.1", "--cluster"}}) {
      Ended ended = check("{}", options);
      assertThat(ended.code()).as("%s", ended).isZero();
      assertThat(ended.err()).singleElement().asString().contains("--cluster HOST:PORT --cluster-config cluster.xml");
    }
    assertThat(check("{\"cluster\": {\"address\": \"cluster.xml\"}}").err()).singleElement().asString()
        .contains("h.json: cluster.address", "--cluster-config cluster.xml");
    assertThat(check("{}", "--cluster", "absent.xml").code()).isEqualTo(2);
  }

  private String key(byte[] content) throws Exception {
    Path file = Files.write(directory.resolve("key"), content);
    return new String(AuthKey.read(file, "--authkey-file"), StandardCharsets.ISO_8859_1);
  }

  @Test
  void whatAnEditorAddsToAKeyIsNoPartOfIt() throws Exception {
    for (String text : List.of("a key", "a key\n", "a key\r\n", "a key\n\n\n", "\uFEFFa key\r\n", " a key \t\n")) {
      assertThat(key(text.getBytes(StandardCharsets.UTF_8))).isEqualTo("a key");
    }
    byte[] random = {(byte) 0x80, 7, ' ', '\n'};
    assertThat(key(random)).isEqualTo(new String(Arrays.copyOf(random, 3), StandardCharsets.ISO_8859_1));
    assertThatThrownBy(() -> key("\uFEFFa key".getBytes(StandardCharsets.UTF_16LE)))
        .isInstanceOf(UsageException.class).hasMessageContaining("UTF-16");
    assertThatThrownBy(() -> key(" \r\n".getBytes(StandardCharsets.UTF_8))).isInstanceOf(UsageException.class)
        .hasMessageContaining("is empty");
  }

  @Test
  void anArgumentIsWhatItLooksLike() {
    assertThat(ArgumentText.value("{\"n\": 7,}", "ARG")).isEqualTo(DictValue.of("n", 7));
    assertThat(ArgumentText.value("[todo]", "ARG")).isEqualTo(Value.of("[todo]"));
    assertThat(ArgumentText.value("5 # five", "ARG")).isEqualTo(Value.of("5 # five"));
    assertThat(ArgumentText.value("NaN", "ARG")).isEqualTo(Value.of("NaN"));
    assertThatThrownBy(() -> ArgumentText.value("{\"n\": seven}", "ARG")).isInstanceOf(UsageException.class)
        .hasMessageContaining("line 1, column ").hasMessageContaining("double quotes");
    Declaration spaced = Declaration.parse(" jobs = queue , maxsize = 5, kind = lifo", "TYPE", "--declare");
    assertThat(spaced.name()).isEqualTo("jobs");
    assertThat(spaced.kind()).isEqualTo("queue");
    assertThat(spaced.options()).isEqualTo(DictValue.of("maxsize", 5, "kind", "lifo"));
  }

  @Test
  void brokenJsonIsRefusedAndSentencesAreText() {
    for (String broken : List.of("{\"n\": 7", "{'n': 7}", "{n: 7}", "[1, NaN]", "[1, 2", "['a']", "[True]", "[{a:1}]",
        "{\"n\": 7} x", "[[1, 2], [3", "{\u201cn\u201d: 7}", "[\"a\"")) {
      assertThatThrownBy(() -> ArgumentText.value(broken, "ARG"), broken).isInstanceOf(UsageException.class)
          .hasMessageContaining("looks like JSON").hasMessageContaining("To give it as text");
    }
    for (String text : List.of("[urgent] fix it", "[1, 2] are the sources", "[2026-01-01] began", "[12:30]", "{name}",
        "{0} of {1}", "[[a page]]", "[1] # see [2]", "[a] say \"b\" [c]", "[::1]:7870", "{", "[", "[10.0.0.1]")) {
      assertThat(ArgumentText.value(text, "ARG")).isEqualTo(Value.of(text));
    }
    assertThat(ArgumentText.value("\"{n: 7}\"", "ARG")).isEqualTo(Value.of("{n: 7}"));
  }

  @Test
  void theVariableHasTheSameKeyAsAFile() {
    Terminal terminal = new Terminal(System.in, System.out, System.err, Map.of(AuthKey.VARIABLE, " a key\r\n"),
        directory, false);
    assertThat(AuthKey.ofHost(terminal, null, "--authkey-file", directory).bytes()).asString().isEqualTo("a key");
  }

  @Test
  void whatCannotStartIsNotGood() throws Exception {
    Ended ended = check("""
        {
          "declare": ["a=qeueu", "b=queue,maxsiz=5", "c=semaphore,value=-1", "d=queue,durability=journal", "e=list",
            "e=dict", "good=queue,ttl_ms=5000"],
          "http": {"behindProxy": "my proxy", "metrics": {"objects": ["a*b"]}},
        }
        """, "--in-memory", "--fresh", "~a*", "--bridge", "nowhere:x", "--data", "h.json/data");
    assertThat(ended.code()).isEqualTo(2);
    assertThat(ended.err()).satisfiesExactlyInAnyOrder(
        line -> assertThat(line).contains("no type is called 'qeueu'"),
        line -> assertThat(line).contains("b=queue", "maxsize"),
        line -> assertThat(line).contains("c=semaphore"),
        line -> assertThat(line).contains("d=queue", "in memory"),
        line -> assertThat(line).contains("e=dict", "as a list"),
        line -> assertThat(line).contains("http.behindProxy", "https://"),
        line -> assertThat(line).contains("http.metrics.objects"),
        line -> assertThat(line).contains("--fresh"),
        line -> assertThat(line).contains("--bridge"),
        line -> assertThat(line).contains("--data", "is not a directory"));
  }

  @Test
  void whatMayStartIsAWarning() throws Exception {
    Files.writeString(directory.resolve("secret"), "sixteen bytes or more");
    Ended ended = check("{\"declare\": [\"bob=Employee\", \"Jobs()=queue,maxsiz=5\", \"Meet()=barrier\"]}",
        "--cluster", "127.0.0.1:7880", "--cluster-secret-file", "secret");
    assertThat(ended.code()).as("%s", ended).isZero();
    assertThat(ended.err()).satisfiesExactlyInAnyOrder(line -> assertThat(line).contains("Employee", "another host"),
        line -> assertThat(line).contains("no option 'maxsiz'"));
  }

  private Ended checkTls(String certificate, String key, String clientCa) throws Exception {
    return check("{\"tls\": {\"certificate\": \"%s\", \"key\": \"%s\", \"clientCa\": \"%s\"}}".formatted(certificate,
        key, clientCa));
  }

  @Test
  void pemFilesMustBeUsableAndBelongTogether() throws Exception {
    new Certificates(directory).own("host");
    Files.writeString(directory.resolve("garbage"), "garbage");
    Files.writeString(directory.resolve("other.key"), "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder()
        .encodeToString(KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate().getEncoded())
        + "\n-----END PRIVATE KEY-----\n");
    assertThat(checkTls("host.pem", "host.key", "host.pem").err()).isEmpty();
    assertThat(checkTls("garbage", "host.key", "host.pem").onlyError()).contains("tls.certificate: ", "PEM");
    assertThat(checkTls("host.pem", "garbage", "host.pem").onlyError()).contains("tls.key: ", "PKCS #8");
    assertThat(checkTls("host.pem", "host.key", "host.key").onlyError()).contains("tls.clientCa: ", "PEM");
    assertThat(checkTls("host.pem", "other.key", "host.pem").onlyError()).contains("tls.key: ", "is not the key");
  }
}
