package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.http.Program;
import io.holdfast.http.Program.Answer;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.server.settings.AuthKey;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Crosses each type with right, convertible and wrong input, at every listener, for a Java and a Python actor. */
@LongTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("lane:commands") @Tag("object") @Tag("cli")
class TypedInputIT {
  private static final String SAME = "same";
  private static final String REFUSED = "refused";
  private static final String JAVA = "java_samples";
  private static final List<String> LANGUAGES = List.of(JAVA, "python_samples");

  /**
   * Each type has three lines: its name and the form that a refusal shows; words that people type; and JSON. The last
   * two have three columns: right, convertible and wrong input. "-" is none.
   */
  private static final String TABLE = """
      flag | true or false
        false | False ; no ; 0 ; OFF | maybe ; 2
        false | "False" ; 0 | "maybe" ; {"approved": false} ; []
      whole | whole number
        5000 | "5000" ; +5000 ; 5_000 ; 5000.0 ; 5e3 | 5,000 ; 5k ; true
        5000 | "5000" ; 5000.0 | "many" ; 1.5 ; true
      real | a number
        0.5 | .5 ; 0.50 ; 5E-1 | 0,5 ; 50%
        0.5 | "0.5" | "half" ; [0.5]
      decimal | decimal number
        12345678901234567.10 | "12345678901234567.10" | 19,90 ; $19.90 ; 1.200,50
        - | "12345678901234567.10" | "19,90" ; true
      text | text
        1.10 | "1.10" | -
        "1.10" | - | ["1.10"] ; {"text": "1.10"}
      stage | IN_PROGRESS
        in_progress | IN_PROGRESS ; in-progress ; In Progress | progress ; 1
        "in_progress" | "IN_PROGRESS" | "done" ; 1
      moment | 2026-12-15T09:30Z
        2026-12-01T10:00:00Z | 2026-12-01 10:00 UTC ; 2026-12-1t10:00+0000 | 1900000000000 ; 01/12/2026 ; today
        "2026-12-01T10:00:00Z" | "2026-12-01 10:00 UTC" | 1900000000000 ; "today"
      local | 2026-12-15T09:30
        2026-12-01T10:00 | 2026/12/01 10:00 ; 2026-12-01 10:00 am | 2026-12-01T25:00 ; 10:00
        "2026-12-01T10:00:00" | "2026-12-01 10:00" | "10:00" ; 2026
      day | 2026-12-15
        2026-12-05 | 2026-12-5 ; 2026/12/05 | 05.12.2026 ; 12/5/2026 ; 2026-02-30 ; 2026-12
        "2026-12-05" | "2026-12-5" | "05.12.2026" ; 20261205
      opens | 09:30
        09:30 | 9:30 ; 9:30 AM ; 09:30:00 | 9.30 ; 930 ; 24:30
        "09:30" | "9:30" | "9.30" ; 930
      grace | 30s
        PT1M30S | 90s ; 1m30s ; 1.5 minutes ; 0:01:30 | 90 ; 1:30 ; 1M ; P1M
        "PT1M30S" | "90s" | "soon" ; true
      id | UUID
        123e4567-e89b-12d3-a456-426614174000 | 123E4567E89B12D3A456426614174000 | 123e4567
        "123e4567-e89b-12d3-a456-426614174000" | "123E4567E89B12D3A456426614174000" | "123e4567" ; 7
      maybe | whole number
        null | None ; NULL | nothing
        null | - | "nothing"
      numbers | whole number
        [1, 2] | ["1", 2.0,] | [1, "two"]
        [1, 2] | ["1", 2.0] | [1, "two"] ; [[1]]
      tags | text
        ["gift"] | {"$set": ["gift"]} | [["gift"]]
        ["gift"] | - | "gift" ; [["gift"]]
      seats | whole number
        {"$dict": [[7, "ann"]]} | {"7": "ann"} | {"A7": "ann"}
        - | {"7": "ann"} | {"A7": "ann"} ; "ann"
      line | "sku"
        {"sku": "tea", "price": 19.90} | {"price": "19.90", "sku": "tea"} | tea
        - | {"sku": "tea", "price": "19.90"} | "tea" ; {"sku": "tea", "price": "19,90"}
      lines | decimal number
        [{"sku": "tea", "price": 19.90}] | [{"sku": "tea", "price": "19.90"}] | [{"sku": "tea", "price": "x"}]
        - | [{"sku": "tea", "price": "19.90"}] | [{"sku": "tea", "price": true}]
      """;

  private enum Fit { RIGHT, CONVERTIBLE, WRONG }

  private record Input(String actors, String type, String form, boolean isJson, Fit fit, boolean isFirst, String text) {
    String component() {
      return actors.equals(JAVA) ? type : "its_" + type;
    }
  }

  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final List<Input> inputs = new ArrayList<>();
  private SoftAssertions softly = new SoftAssertions();
  @Closing
  private TestHost host;
  @Closing
  private CommandRun worker;
  private Program http;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    List<String[]> rows = TABLE.lines().map(line -> line.strip().split(" \\| ")).toList();
    for (int row = 0; row < rows.size(); row++) {
      String[] head = rows.get(row - row % 3);
      for (Fit fit : row % 3 == 0 ? new Fit[0] : Fit.values()) {
        List<String> texts = List.of(rows.get(row)[fit.ordinal()].split(" ; "));
        for (String text : texts.equals(List.of("-")) ? List.<String>of() : texts) {
          boolean isJson = row % 3 == 2;
          LANGUAGES.forEach(actors -> inputs.add(new Input(actors, head[0], head[1], isJson, fit,
              texts.indexOf(text) == 0, text)));
        }
      }
    }
    PythonScript.Interpreter python = PythonScript.assumeForClient();
    host = ServedShop.host(directory, "--actors", Samples.SamplesActor.class.getName(), "--http", "127.0.0.1:0")
        .start();
    worker = CommandRun.fork(Path.of("src/test/python"), Map.of(AuthKey.VARIABLE, TestHost.KEY,
        "PATH", python.program().getParent() + File.pathSeparator + System.getenv("PATH"),
        "PYTHONPATH", Path.of("clients/python").toAbsolutePath().toString(), "PYTHONDONTWRITEBYTECODE", "1"),
        "worker", "samples", "--at", host.at("python"), "--processes", "1");
    http = new Program(vertx, host.port("http")).signedIn();
    worker.awaitLine("READY");
    until("the worker has offered its classes", () -> Stream.of("python_samples", "approval")
        .allMatch(type -> http.get("/api/objects/" + type + "%2F1").status() == 200));
    for (String actors : LANGUAGES) {
      http.call("/api/objects/" + actors + "%2Fsample/fill", "[true]");
      http.call("/api/objects/" + actors + "%2Fother/fill", "[true]");
      http.call("/api/objects/" + actors + "%2Fother/fill", "[false]");
    }
  }

  @AfterEach
  void report() {
    SoftAssertions all = softly;
    softly = new SoftAssertions();
    all.assertAll();
  }

  private List<Input> inputs(Predicate<Input> chosen) {
    return inputs.stream().filter(chosen).toList();
  }

  /** What a person types is converted, or refused. A refusal of a word shows the form. */
  private void expectOfPerson(Input input, String outcome) {
    if (input.fit != Fit.WRONG) {
      softly.assertThat(outcome).as("%s", input).isEqualTo(SAME);
    } else {
      softly.assertThat(outcome).as("%s", input).startsWith(REFUSED).contains(input.isJson ? "takes" : input.form);
    }
  }

  /** What a program sends arrives as what it means, or not at all. */
  private void expectOfProgram(Input input, String outcome) {
    softly.assertThat(outcome.startsWith(REFUSED) ? REFUSED : outcome).as("%s: %s", input, outcome)
        .isIn(input.fit == Fit.RIGHT ? Set.of(SAME) : input.fit == Fit.WRONG ? Set.of(REFUSED) : Set.of(SAME, REFUSED));
  }

  private static String outcome(Answer answer) {
    return answer.status() == 200 ? String.valueOf(answer.json().getValue("result")) : REFUSED + " " + answer.message();
  }

  private String shell(String command, String... arguments) throws Exception {
    Ended ended = host.run(command, arguments);
    return ended.code() == 0 ? String.join("\n", ended.out()) : REFUSED + " " + ended.err();
  }

  @Test
  @ReleaseTest
  void theTableHasEveryTypeOfTheActors() {
    assertThat(inputs.stream().map(Input::type).distinct()).containsExactlyElementsOf(
        Arrays.stream(Samples.AllTypes.class.getRecordComponents()).map(component -> component.getName()).toList());
  }

  /** Each command connects anew, so the further spellings are left to the edits, which have the same parser. */
  @Test
  @ReleaseTest
  void theShellConvertsArguments() throws Exception {
    for (Input input : inputs(each -> !each.isJson && each.isFirst)) {
      expectOfPerson(input, shell("call", input.actors + "/1", input.type,
          (input.fit == Fit.RIGHT ? "value=" : "") + input.text));
    }
  }

  @Test
  void httpConvertsForTheDashboardAndKeepsDecimalsForAll() {
    for (Input input : inputs(Input::isJson)) {
      String path = "/api/objects/" + input.actors + "%2F1/" + input.type;
      expectOfProgram(input, outcome(http.post(path, "[" + input.text + "]")));
      expectOfPerson(input, outcome(http.post(path + "?convert=true", "{\"value\": " + input.text + "}")));
    }
    for (Input input : inputs(each -> each.type.matches("decimal|lines?") && each.fit == Fit.RIGHT)) {
      expectOfProgram(input, outcome(http.post("/api/objects/" + input.actors + "%2F1/" + input.type,
          "[" + input.text + "]")));
    }
  }

  @Test
  @ReleaseTest
  void nodeIsUnderstoodOrRefused() throws Exception {
    try (CommandRun node = NodeProgram.start(Path.of("."), "src/test/node/samples.mjs", host.at("bridge"),
        TestHost.KEY)) {
      callFrom(node, type -> type.matches("moment|tags|seats"));
    }
  }

  @Test
  @ReleaseTest
  void pythonIsUnderstoodOrRefused() throws Exception {
    try (CommandRun python = ServedShop.python(host, "samples.py", "bridge", "calls")) {
      callFrom(python, type -> true);
    }
  }

  private void callFrom(CommandRun client, Predicate<String> hasOwnClass) throws Exception {
    List<Input> sent = Stream.concat(inputs(Input::isJson).stream(),
        inputs(each -> !each.isJson && each.fit == Fit.RIGHT && hasOwnClass.test(each.type)).stream()
            .map(each -> new Input(each.actors, each.type, each.form, true, Fit.RIGHT, true, "sample"))).toList();
    client.type(sent.stream().map(each -> each.actors + " " + each.type + " " + each.text)
        .collect(Collectors.joining("\n")));
    client.endInput();
    List<String> outcomes = succeeded(client.ended()).out();
    assertThat(outcomes).hasSameSizeAs(sent);
    for (int i = 0; i < sent.size(); i++) {
      expectOfProgram(sent.get(i), outcomes.get(i));
    }
  }

  private String found(String actors, String condition) {
    Answer answer = http.get("/api/states?prefix=" + actors + "/&where="
        + URLEncoder.encode(condition, StandardCharsets.UTF_8));
    return answer.status() != 200 ? outcome(answer) : answer.json().getJsonArray("states").stream()
        .map(state -> ((JsonObject) state).getString("key")).filter(key -> key.matches("sample|other"))
        .collect(Collectors.joining(" ")).replace("sample", SAME);
  }

  @Test
  @ReleaseTest
  void conditionsAreReadByTheType() {
    for (Input input : inputs(each -> !each.isJson)) {
      expectOfPerson(input, found(input.actors, input.component() + "=" + input.text));
      if (input.type.matches("whole|real|decimal|text|moment|local|day|opens|grace")) {
        expectOfPerson(input, found(input.actors, input.component() + ">" + input.text).replace("other", SAME));
      }
    }
    for (String actors : LANGUAGES) {
      for (String condition : List.of("tags=gift", "lines.sku=tea", "lines.price>19.8", "numbers>1", "seats.7=ann")) {
        softly.assertThat(found(actors, (actors.equals(JAVA) ? "" : "its_") + condition)).as(condition).isEqualTo(SAME);
      }
    }
  }

  /** Gives the actor the other values, and returns the beginning of an edit. */
  private JsonObject reset(String actors) {
    http.call("/api/objects/" + actors + "%2Fedited/fill", "[true]");
    http.call("/api/objects/" + actors + "%2Fedited/fill", "[false]");
    return new JsonObject().put("actor", actors + "/edited")
        .put("number", http.get("/api/states/" + actors + "%2Fedited").json().getLong("number"));
  }

  private String checked(String actors, String type) {
    return outcome(http.post("/api/objects/" + actors + "%2Fedited/check", new JsonArray().add(type).encode()));
  }

  @Test
  @ReleaseTest
  void editsAreReadByTheType() {
    for (Input input : inputs(each -> !each.isJson)) {
      Answer answer = http.post("/api/host/mend_state", reset(input.actors)
          .put("changes", List.of(input.component() + "=" + input.text)).encode());
      expectOfPerson(input, answer.status() != 200 ? outcome(answer) : checked(input.actors, input.type));
    }
  }

  @Test
  void aWholeStateKeepsItsDecimalsAndTheOffsetsOfItsTimes() throws Exception {
    for (String actors : LANGUAGES) {
      String its = actors.equals(JAVA) ? "" : "its_";
      for (boolean isOfShell : List.of(true, false)) {
        JsonObject edit = reset(actors);
        JsonObject state = http.get("/api/states/" + actors + "%2Fedited").json().getJsonObject("state")
            .put(its + "decimal", "DIGITS").put(its + "moment", "2026-12-01T10:00").put(its + "grace", "90s");
        String json = (isOfShell ? state : edit.put("state", state)).encode()
            .replace("\"DIGITS\"", "12345678901234567.10");
        assertThat(isOfShell ? shell("state", actors + "/edited", "--replace", json)
            : outcome(http.post("/api/host/mend_state?convert=true", json))).doesNotStartWith(REFUSED);
        assertThat(Stream.of("decimal", "moment", "grace").map(type -> checked(actors, type))).containsOnly(SAME);
      }
      reset(actors);
      succeeded(host.run("state", actors + "/edited", "--set", its + "moment=2026-12-01T10:00"));
      assertThat(checked(actors, "moment")).isEqualTo(SAME);
    }
  }

  @Test
  @ReleaseTest
  void whatDoesNotFitIsRefusedWithItsForm() throws Exception {
    assertThat(shell("call", "approval/1", "decide", "False")).isEqualTo("declined");
    assertThat(shell("call", "approval/1", "decide", "nope")).contains("'approved' takes true or false");
    assertThat(shell("call", "approval/1", "limit", "unlimited")).contains("'most' takes a whole number");
    succeeded(host.run("call", "approval/1", "limit", "1"));
    assertThat(shell("state", "approval/1", "--set", "grace=30")).contains("such as 30s");
    assertThat(shell("state", "approval/1", "--set", "grace=30s")).isEqualTo("{\"grace\":30000000}");
    assertThat(shell("state", "approval/", "--where", "grace=30s")).contains("approval/1");
    assertThat(shell("call", "cart/1", "add", "7", "2,5")).contains("'count' takes a whole number, such as");
    assertThat(http.post("/api/objects/approval%2F1/decide?convert=yes", "[true]").message()).contains("true or false");
  }
}
