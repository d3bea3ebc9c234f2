package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.http.Echo;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.PythonPackage;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.server.settings.AuthKey;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Standard tools make clients of what a host says about a Java and a Python actor, and those clients call them. */
@ReleaseTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("lane:commands") @Tag("object") @Tag("api") @Tag("http") @Tag("clients/python") @Tag("clients/node")
class GeneratedClientsIT {
  private static final Path REPOSITORY = Path.of("").toAbsolutePath();
  private static final long TOOL_DEADLINE_S = 600;

  private Path directory;
  private Map<String, String> withPython;
  private String python;
  @Closing
  private TestHost host;
  @Closing
  private CommandRun worker;
  private String address;
  private String token;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    directory = temporary;
    PythonPackage packages = PythonPackage.install("pydantic==2.14.4", "jsonschema==4.26.0",
        "openapi-spec-validator==0.9.0", "rfc3339-validator==0.1.4", "tzdata");
    python = packages.python().program().toString();
    withPython = Map.of(AuthKey.VARIABLE, TestHost.KEY, "PYTHONDONTWRITEBYTECODE", "1",
        "PATH", packages.python().program().getParent() + File.pathSeparator + System.getenv("PATH"),
        "PYTHONPATH", REPOSITORY.resolve("clients/python") + File.pathSeparator + packages.folder());
    users("add", "ana", "--key-file", "ana.key", "--allow", "*");
    users("add", "bob", "--key-file", "bob.key");
    users("allow", "bob", "python_echo/*", "add");
    token = users("token", "ana").get(0);
    host = ServedShop.host(directory, "--actors", Echo.EchoActor.class.getName(), "--http", "127.0.0.1:0",
        "--users", "users.json").start();
    address = "http://" + host.at("http");
    worker = CommandRun.fork(Path.of("src/test/python"), withPython, "worker", "echoes", "--at",
        host.at("python"), "--processes", "1");
    worker.awaitLine("READY");
    host.call("java_echo/first", "count"); // A class of Java tells its entries with its first instance.
    until("the worker has offered its classes", () -> host.run("types", "python_echo").code() == 0);
  }

  private List<String> users(String... arguments) throws Exception {
    return succeeded(CommandRun.run(directory, Map.of(), Stream.of(Stream.of("users"), Stream.of(arguments),
        Stream.of("--file", "users.json")).flatMap(words -> words).toArray(String[]::new))).out();
  }

  private Ended run(Path where, String... command) throws Exception {
    return CommandRun.program(where, withPython, List.of(command)).ended(TOOL_DEADLINE_S);
  }

  private static void assumeInstalled(String program) {
    assumeTrue(Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(path -> Files.isExecutable(Path.of(path, program))),
        program + " is missing; .ci/release installs it");
  }

  private Path project(String name, String sources, String... files) throws IOException {
    Path project = Files.createDirectory(directory.resolve(name));
    for (String file : files) {
      Files.copy(REPOSITORY.resolve(sources).resolve(file), project.resolve(file));
    }
    return project;
  }

  @Test
  void realRequestsAndAnswersFitTheDocument() throws Exception {
    succeeded(run(REPOSITORY, python, "src/test/python/check_openapi.py", address, token, Echo.EVERYTHING));
  }

  @Test
  void aGoClientOfTheUneditedDocumentCallsBothActors() throws Exception {
    assumeInstalled("go");
    assumeInstalled("oapi-codegen");
    Path project = project("go", "src/test/go", "go.mod", "go.sum", "main.go");
    HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create(address + "/api/openapi.json"))
        .header("Authorization", "Bearer " + token).build(), BodyHandlers.ofFile(project.resolve("openapi.json")));
    Files.createDirectory(project.resolve("api"));
    succeeded(run(project, "oapi-codegen", "-generate", "types,client", "-package", "api", "-o", "api/api.go",
        "openapi.json"));
    String java = "java 2 3.00 2026";
    String ofPython = "python 1 19.90 2026-12-01T10:00:00+00:00";
    assertThat(succeeded(run(project, "go", "run", "-trimpath", ".", address, token)).out()).containsExactly(java,
        ofPython, java, ofPython, "tree leaf", "state eu/go 1 19.90", "error 422 Failed ValueError", "objects 200");
  }

  @Test
  void typeScriptAcceptsARightProgramAndRefusesAWrongArgument() throws Exception {
    assumeInstalled("npm");
    Path project = project("node", "src/test/node", "generated_cases.mts");
    Files.writeString(project.resolve("package.json"), "{\"type\": \"module\"}");
    List<String> install = new ArrayList<>(List.of("npm", "install", "--no-audit", "--no-fund", "--install-links",
        REPOSITORY.resolve("clients/node").toString()));
    install.addAll(NodeClientIT.TYPESCRIPT);
    succeeded(run(project, install.toArray(String[]::new)));
    Files.write(project.resolve("actors.ts"), succeeded(host.run("types")).out());
    succeeded(compile(project, "generated_cases.mts"));
    succeeded(run(project, "node", "generated_cases.mjs", host.at("bridge"), TestHost.KEY));

    Files.writeString(project.resolve("wrong.mts"), """
        import { connect } from 'holdfast';
        await (await connect('', {})).actor('cart', 42).add('tea', 'two');
        """);
    Ended refused = compile(project, "wrong.mts");
    assertThat(refused.code()).isNotZero();
    assertThat(refused.out()).singleElement().asString().startsWith("wrong.mts(2,").contains("'string'", "'number'");
  }

  private Ended compile(Path project, String program) throws Exception {
    return run(project, "node", "node_modules/typescript/bin/tsc", "--strict", "--noUnusedLocals", "--module",
        "nodenext", "--target", "es2022", "--types", "node", "actors.ts", program);
  }

  @Test
  void theCommandPrintsOnlyWhatItsUserMayCall() throws Exception {
    assertThat(String.join("\n", succeeded(host.run("types", "--user", "bob", "--authkey-file", "bob.key")).out()))
        .contains("add(sku: string", "interface Receipt", "state: any;").doesNotContain("JavaEcho", "Everything");
    Ended refused = host.run("types", "--user", "bob", "--authkey-file", "bob.key", "java_echo");
    assertThat(refused.code()).isOne();
    assertThat(refused.out()).isEmpty();
    assertThat(refused.err()).singleElement().asString().contains("no actors of the type 'java_echo'");
    assertThat(succeeded(host.run("types", "--json", "cart")).out()).singleElement().asString()
        .startsWith("{\"type\":\"cart\"");
  }

  @Test
  void theDashboardHasAFieldForEachParameterOfPython() throws Exception {
    Browser.assumeInstalled();
    try (Browser browser = Browser.start(Files.createDirectory(directory.resolve("profile")))) {
      browser.resize(1400, 900);
      browser.open(address + "/");
      browser.find("input[name=key]").sendKeys(TestHost.KEY, Keys.ENTER);
      browser.awaitHeading("Nothing is stuck");
      browser.open(address + "/#object/python_echo%2Fpage");
      browser.await(".calling", "Adds items");
      assertThat(browser.texts(".parameters label")).containsExactly("sku", "price", "count", "stage", "grace");
      assertThat(browser.texts(".parameters small").get(3)).contains("\"open\", \"in_progress\"");
      assertThat(browser.find("#parameter-4").getDomAttribute("placeholder")).isEqualTo("default: \"PT30S\"");
      browser.find("#parameter-0").sendKeys("1.10", Keys.TAB, "19.90", Keys.TAB, "2", Keys.TAB, "OPEN", Keys.TAB,
          "90s");
      browser.assertAccessible("the form");
      browser.type(Keys.ENTER);
      browser.await(".question", "\"sku\": \"1.10\"");
      browser.button("Call").click();
      browser.await(".calling output", "39.80");

      browser.find(".calling select").sendKeys("size");
      browser.await(".parameters", "base64");
      browser.find("#parameter-0").sendKeys("AQL/", Keys.ENTER);
      browser.await(".calling output", "Result: 3");
    }
  }
}
