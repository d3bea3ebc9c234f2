package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples do what their READMEs say. */
@ReleaseTest
@Tag("lane:commands") @Tag("examples")
class ExamplesIT {
  private static final Path EXAMPLES = Path.of("examples").toAbsolutePath();

  @TempDir
  Path directory;

  private Ended java(String file) throws Exception {
    return startJava(file).ended();
  }

  private CommandRun startJava(String file, String... arguments) throws Exception {
    List<String> command = HostJvm.java("-Dlogback.configurationFile=" + Path.of("conf/logback.xml").toAbsolutePath());
    command.add(EXAMPLES.resolve(file).toString());
    command.addAll(List.of(arguments));
    return CommandRun.program(directory, Map.of(), command);
  }

  private CommandRun python(Map<String, String> environment, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("python3"));
    command.addAll(List.of(arguments));
    return CommandRun.program(directory, environment, command);
  }

  private static void assumePython() {
    assumeTrue(Arrays.stream(System.getenv("PATH").split(":"))
        .anyMatch(path -> Files.isExecutable(Path.of(path, "python3"))), "python3 is not installed");
  }

  /** A README shows what the example prints behind the command. */
  private static void assertShown(String readme, String command, String output) throws Exception {
    assertThat(Files.readAllLines(EXAMPLES.resolve(readme))).anySatisfy(
        line -> assertThat(line).contains(command).endsWith("# " + output));
  }

  @Test
  void anEmployeeIsRaised() throws Exception {
    Ended ended = java("java-employee/EmployeeExample.java");
    assertThat(ended.out()).as("%s", ended).containsExactly("bob earns 1100.0");
    assertShown("java-employee/README.md", "EmployeeExample.java", "bob earns 1100.0");
  }

  @Test
  void aDurableEmployeeOutlivesItsProcess() throws Exception {
    for (String said : List.of("bob earns 1100.0", "bob earns 1210.0")) {
      Ended ended = java("java-durable-employee/DurableEmployeeExample.java");
      assertThat(ended.out()).as("%s", ended).containsExactly(said);
      assertShown("java-durable-employee/README.md", "DurableEmployeeExample.java", said);
    }
  }

  @Test
  void aDurableEmployeeOutlivesAServedNode() throws Exception {
    SourceCode.compile(directory.resolve("classes"), "DurableEmployeeExample",
        Files.readString(EXAMPLES.resolve("java-durable-employee/DurableEmployeeExample.java")));
    for (String salary : List.of("1100.0", "1210.0")) {
      try (TestHost host = TestHost.serve(directory, "--classpath", "classes",
          "--deploy", "bob=DurableEmployeeExample$Employee")) {
        Ended raised = CommandRun.run(directory, Map.of(), "call", "--at", host.at("bridge"), "bob", "raise", "10");
        assertThat(raised.out()).as("%s", raised).containsExactly(salary);
        assertShown("java-durable-employee/README.md", "call bob raise 10", salary);
        host.stop();
      }
    }
  }

  @Test
  void aTypeOfOnesOwnWaitsForWarmth() throws Exception {
    Ended ended = java("java-own-verticle/ThermostatExample.java");
    assertThat(ended.out()).as("%s", ended).containsExactly("warm at 21.5");
    assertShown("java-own-verticle/README.md", "ThermostatExample.java", "warm at 21.5");
  }

  @StartsCluster
  @Test
  void aProgramInAClusterSharesItsOwnObject() throws Exception {
    Files.writeString(directory.resolve("secret"), "a-secret-that-only-hosts-have\n");
    String address = ClusterOfHosts.freeAddress();
    try (TestHost host = new TestHost(directory, List.of("--cluster", address, "--cluster-secret-file", "secret"))
        .withOwnKey().asProcess().start()) {
      String bridge = host.at("bridge");
      try (CommandRun node = startJava("java-cluster/ThermometerNode.java", address, "secret")) {
        assertThat(node.awaitLine("")).isEqualTo("node 1 shares hall");
        assertShown("java-cluster/README.md", "ThermometerNode.java", "node 1 shares hall");
        Ended measured = CommandRun.run(directory, Map.of(), "call", "--at", bridge, "hall", "measure");
        assertThat(measured.out()).as("%s", measured).containsExactly("21.5");
        assertShown("java-cluster/README.md", "call hall measure", "21.5");
        try (CommandRun second = startJava("java-cluster/ThermometerNode.java", address, "secret", "read")) {
          assertThat(second.awaitLine("")).isEqualTo("hall has 21.5");
          assertShown("java-cluster/README.md", "secret read", "hall has 21.5");
        }
      }
    }
  }

  @Test
  void theirClassesAreDeployedOnAServedNode() throws Exception {
    Path classes = directory.resolve("classes");
    SourceCode.compile(classes, "EmployeeHost",
        Files.readString(EXAMPLES.resolve("java-employee/EmployeeHost.java")));
    SourceCode.compile(classes, "ThermostatExample",
        Files.readString(EXAMPLES.resolve("java-own-verticle/ThermostatExample.java")));
    try (TestHost host = TestHost.serve(directory, "--classpath", "classes",
        "--deploy", "bob=EmployeeHost$Employee,durability=memory",
        "--deploy", "hall=ThermostatExample$ThermostatObject,target=21.0")) {
      String bridge = host.at("bridge");
      Ended raised = CommandRun.run(directory, Map.of(), "call", "--at", bridge, "bob", "raise", "10");
      assertThat(raised.out()).as("%s", raised).containsExactly("1100.0");
      assertShown("java-employee/README.md", "call bob raise 10", "1100.0");
      Ended measured = CommandRun.run(directory, Map.of(), "call", "--at", bridge, "hall", "measured", "21.5");
      assertThat(measured.code()).as("%s", measured).isZero();
    }
  }

  @Test
  void thePythonClientLeasesAJob() throws Exception {
    assumePython();
    try (TestHost host = TestHost.serve(directory)) {
      Ended ended = python(Map.of("PYTHONPATH", Path.of("clients/python").toAbsolutePath().toString()),
          EXAMPLES.resolve("python-client/jobs.py").toString(), host.at("bridge"), "data/authkey").ended();
      assertThat(ended.out()).as("%s", ended).containsExactly("{'number': 7}");
      assertThat(ended.code()).as("%s", ended).isZero();
      assertShown("python-client/README.md", "jobs.py", "{'number': 7}");
    }
  }

  @Test
  void aPageOfPythonIsAClient() throws Exception {
    assumePython();
    try (TestHost host = TestHost.serve(directory)) {
      Ended ended = python(Map.of(), EXAMPLES.resolve("bridge-python/hello.py").toString(), host.at("bridge"),
          "data/authkey").ended();
      assertThat(ended.out()).as("%s", ended).containsExactly("{'n': 7}");
      assertShown("bridge-python/README.md", "hello.py", "{'n': 7}");
    }
  }

  @Test
  void aPythonProgramSendsOrdersToJava() throws Exception {
    assumePython();
    try (CommandRun java = startJava("java-connection/Pricing.java", "0")) {
      String port = java.awaitLine("listening at port ").replaceAll(".* ", "");
      Ended ended = python(Map.of(), EXAMPLES.resolve("java-connection/order.py").toString(), port).ended();
      assertThat(ended.out()).as("%s", ended).containsExactly("{'item': 'tea', 'total': 10.0}");
      assertShown("java-connection/README.md", "order.py", "{'item': 'tea', 'total': 10.0}");
    }
  }

  @Test
  void theWorkerInPythonWorksByHand() throws Exception {
    assumePython();
    try (TestHost host = TestHost.serve(directory, "--declare", "jobs=queue", "--declare", "results=queue")) {
      String bridge = host.at("bridge");
      String key = Files.readString(directory.resolve("data/authkey"));
      try (CommandRun worker = python(Map.of("HOLDFAST_AUTHKEY", key.strip()),
          EXAMPLES.resolve("factor-worker/worker.py").toString(),
          bridge, "me", "jobs", "results")) {
        CommandRun.run(directory, Map.of(), "call", "--at", bridge, "jobs", "put",
            "{\"chunk\": 0, \"numbers\": [15, 999999999999]}");
        String[] get = {"call", "--at", bridge, "--timeout", "20", "results", "get"};
        assertThat(CommandRun.run(directory, Map.of(), get).out().get(0)).contains("\"event\":\"ready\"");
        assertThat(CommandRun.run(directory, Map.of(), get).out().get(0)).contains("\"event\":\"taken\"");
        assertThat(CommandRun.run(directory, Map.of(), get).out().get(0))
            .contains("\"factors\":[[3,5],[3,3,3,7,11,13,37,101,9901]]");
        assertThat(worker.terminate().ended().code()).isNotZero();
      }
    }
  }
}
