package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The README's programs are examples, and its commands, one after the other as a reader types them, print what stands
 * behind them. Only the fixed ports are replaced, and the jar is this class path. {@link FirstPathIT} runs the
 * two nodes.
 */
@LongTest
@Tag("lane:commands") @Tag("examples")
class ReadmeIT {
  private static final Pattern BLOCK = Pattern.compile("```(\\w+)\n(.*?)\n```", Pattern.DOTALL);
  private static final Pattern COMMAND = Pattern.compile("((?:\\w+=\\S+ )*)(.*?)(?: &)?(?: {2,}# (.*))?");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");
  private static final Pattern EXPORTED_OUTPUT = Pattern.compile("export (\\w+)=\\$\\(\\./holdfast (.*)\\)");
  private static final String HTTP = "127.0.0.1:7872";
  private static final String BRIDGE = "127.0.0.1:7870";
  private static final String PYTHON = "127.0.0.1:7871";

  @TempDir
  Path directory;

  private final Map<String, String> environment = new HashMap<>();
  private final Map<String, String> addresses = new HashMap<>(); // as printed in the README, and as they are here
  @Closing
  private final List<CommandRun> hosts = new ArrayList<>();

  private static List<String> blocks(String language) throws IOException {
    return blocks(language, Files.readString(Path.of("README.md")));
  }

  static List<String> blocks(String language, String page) {
    return BLOCK.matcher(page).results()
        .filter(block -> block.group(1).equals(language)).map(block -> block.group(2)).toList();
  }

  @Test
  void everyProgramIsAnExample() throws IOException {
    List<String> examples = Directories.walk(Path.of("examples"))
        .filter(file -> file.toString().matches(".*\\.(java|py)")).map(ReadmeIT::text).toList();
    for (String language : List.of("java", "python")) {
      assertThat(blocks(language)).isNotEmpty().allSatisfy(program -> assertThat(examples)
          .as("an example that contains%n%s", program).anyMatch(example -> Stream.of(unindented(program).split("\n\n"))
              .allMatch(unindented(example)::contains)));
    }
  }

  private static String unindented(String code) {
    return code.replaceAll("(?m)^ +", "");
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  @ReleaseTest
  void everyCommandPrintsWhatIsShown() throws Exception {
    assumeTrue(Stream.of(System.getenv("PATH").split(":")).anyMatch(path -> Files.isExecutable(
        Path.of(path, "python3"))), "python3 is not installed");
    List<String> commands = new ArrayList<>(blocks("bash"));
    commands.removeAll(blocks("bash", FirstPathIT.twoNodesOfTheReadme()));
    commands.addAll(blocks("bash", text(Path.of("examples/first-queue/README.md"))));
    assertThat(type(commands)).as("commands with an output").isPositive();
  }

  @Test
  void theTokenOfTheWalletSpendsOnlyItsOwnMoney() throws Exception {
    String section = text(Path.of("examples/wallet/README.md"));
    assertThat(type(blocks("bash", section))).as("commands with an output").isGreaterThanOrEqualTo(2);

    assertThat(post("ann/deposit", "{'amount':5}")).contains("Denied");
    assertThat(post("ann/buy", "{'order':'order-81','amount':50}")).doesNotContain("error"); // and buys nothing
    assertThat(post("bob/buy", "{'order':'1','amount':5}")).contains("Denied");
    assertThat(post("bob/pay", "{'to':'ann','amount':5}")).contains("Denied");
    assertThat(post("ann/pay", "{'to':'bob','amount':-5}")).contains("cannot pay -5");
    assertThat(post("ann/pay", "{'to':'bob','amount':31}")).contains("cannot pay 31");
    assertThat(CommandRun.run(directory, environment, "users", "check", "ann", "wallet/ann", "mend_state").toString())
        .contains("denied");
    type(List.of("./holdfast state wallet/ann  # {\"balance\":30,\"lines\":2}"));
  }

  private String post(String operation, String arguments) throws Exception {
    return String.join("", CommandRun.program(directory, environment, List.of("curl", "--disable",
        "--noproxy", "*", "-H", expanded("Authorization: Bearer $TOKEN"), "-d", arguments.replace('\'', '"'),
        "http://" + addresses.get(HTTP) + "/api/actors/wallet/" + operation)).ended().out());
  }

  /** Runs the commands, and returns how many outputs it has compared. */
  private int type(List<String> commands) throws Exception {
    int compared = 0;
    for (String line : String.join("\n", commands).split("\n")) {
      Matcher exported = EXPORTED_OUTPUT.matcher(line);
      if (exported.matches()) {
        environment.put(exported.group(1), CommandRun.run(directory, environment, exported.group(2).split(" ")).out()
            .get(0));
        continue;
      }
      Matcher command = COMMAND.matcher(line);
      assertThat(command.matches()).as(line).isTrue();
      Map<String, String> own = new HashMap<>(environment);
      for (String setting : command.group(1).strip().split(" ")) {
        set(own, setting);
      }
      List<String> words = new ArrayList<>(WORD.matcher(command.group(2)).results()
          .map(word -> word.group(1) != null ? word.group(1) : word.group(2) != null ? expanded(word.group(2))
              : word.group(3))
          .map(word -> word.startsWith("examples/") ? Path.of(word).toAbsolutePath().toString()
              : addresses.getOrDefault(word, word)).toList());
      words.replaceAll(word -> word.equals("target/holdfast-run.jar") ? System.getProperty("java.class.path") : word);
      String program = words.remove(0);
      switch (program) {
        case "export" -> set(environment, words.get(0));
        case "./holdfast" -> {
          if (words.get(0).equals("serve")) {
            serve(own, words);
          } else if (words.get(0).equals("state")) {
            awaitState(own, words, command.group(3));
            compared++;
          } else if (!words.get(0).equals("demo")) { // DemoIT runs that
            compared += shows(line, command.group(3), holdfast(own, words));
          }
        }
        case "java", "python3" -> {
          words.add(0, program);
          compared += shows(line, command.group(3), CommandRun.program(directory, own, words).ended());
        }
        case "kill" -> hosts.remove(hosts.size() - 1).terminate().ended();
        case "curl" -> curl(line, words);
        case "javac" -> compile(words);
        case "mvn" -> assertThat(words).as("what runs this test").containsExactly("verify");
        default -> throw new AssertionError("the README has a command that no test runs: " + line);
      }
    }
    return compared;
  }

  private String expanded(String quoted) {
    return Pattern.compile("\\$(\\w+)").matcher(quoted).replaceAll(variable -> environment.get(variable.group(1)));
  }

  /** Twice, because the README says that this has the effect of one call. */
  private void curl(String line, List<String> words) throws Exception {
    words.replaceAll(word -> word.replace(HTTP, addresses.get(HTTP)));
    words.addAll(0, List.of("curl", "--disable", "--noproxy", "*", "--fail"));
    for (int i = 0; i < 2; i++) {
      shows(line, null, CommandRun.program(directory, environment, words).ended());
    }
  }

  /** The last word names the sources, by a pattern that a shell would expand. */
  private void compile(List<String> words) throws IOException {
    Path sources = Path.of(words.remove(words.size() - 1));
    try (DirectoryStream<Path> files = Files.newDirectoryStream(sources.getParent(),
        sources.getFileName().toString())) {
      files.forEach(file -> words.add(file.toString()));
    }
    int output = words.indexOf("-d") + 1;
    words.set(output, directory.resolve(words.get(output)).toString());
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, words.toArray(String[]::new))).isZero();
  }

  private static void set(Map<String, String> environment, String setting) {
    if (!setting.isEmpty()) {
      String value = setting.substring(setting.indexOf('=') + 1);
      environment.put(setting.substring(0, setting.indexOf('=')),
          Files.isDirectory(Path.of(value)) ? Path.of(value).toAbsolutePath().toString() : value);
    }
  }

  /** At free ports, which later commands find at the addresses that the README names. */
  private void serve(Map<String, String> own, List<String> words) throws Exception {
    for (CommandRun earlier : hosts) {
      earlier.terminate().ended();
    }
    int bridge = words.indexOf("--bridge");
    String shown = bridge < 0 ? BRIDGE : words.get(bridge + 1);
    if (bridge < 0) {
      words.addAll(List.of("--bridge", "127.0.0.1:0"));
    } else {
      words.set(bridge + 1, "127.0.0.1:0");
    }
    words.addAll(List.of("--http", "127.0.0.1:0"));
    TestHost.avoidDefaultPorts(words);
    CommandRun host = CommandRun.start(directory, own, words.toArray(String[]::new));
    hosts.add(host);
    JsonObject ready = host.awaitReady();
    addresses.put(shown, ready.getString("bridge"));
    addresses.put(HTTP, ready.getString("http"));
    if (ready.getString("python") != null) {
      addresses.put(PYTHON, ready.getString("python"));
    }
  }

  private Ended holdfast(Map<String, String> own, List<String> words) throws Exception {
    if (!words.contains("--at") && !words.get(0).equals("users")) {
      words.addAll(1, List.of("--at", addresses.get(BRIDGE)));
    }
    return CommandRun.run(directory, own, words.toArray(String[]::new));
  }

  /** A request or a task ends before a reader has typed the next command, but not before this test has. */
  private void awaitState(Map<String, String> own, List<String> words, String output) {
    until(words + " printing " + output, () -> shown(output).matcher(String.join(" ",
        holdfast(own, words).out())).matches());
  }

  /** An ellipsis in the output that a page shows stands for any text. */
  static Pattern shown(String output) {
    return Pattern.compile(Pattern.quote(output).replace("…", "\\E.*\\Q"));
  }

  private static int shows(String line, String output, Ended ended) {
    assertThat(ended.code()).as("%s\n%s", line, ended).isZero();
    if (output != null) {
      assertThat(String.join(" ", ended.out())).as("%s\n%s", line, ended).matches(shown(output));
    }
    return output == null ? 0 : 1;
  }
}
