package io.holdfast.python;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonPackage;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestExtent;
import io.holdfast.kit.TestHost;
import io.holdfast.python.Pythons.Python;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Stock Python clients use classes and functions that attached workers have. */
@ReleaseTest
@Tag("lane:clients") @Tag("python")
class WorkersIT {
  private static final Path EXAMPLE = Path.of("examples/employees").toAbsolutePath();
  private static final Path TESTS = Path.of("src/test/python").toAbsolutePath();
  private static final long DEADLINE_S = 400;

  @TempDir
  static Path directory;

  private static String newest() throws Exception {
    List<Python> all = Pythons.all();
    return all.get(all.size() - 1).executable();
  }

  private static String run(String python, TestHost host, Path program, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(python, program.toString(), host.at("python"), host.keyFile()));
    command.addAll(List.of(arguments));
    try (CommandRun client = CommandRun.program(Path.of("."), Map.of(), command)) {
      return client.output(DEADLINE_S);
    }
  }

  @Test
  void theEmployeesOfTheGuide() throws Exception {
    String readme = Files.readString(EXAMPLE.resolve("README.md"));
    int begin = readme.indexOf("```\n", readme.indexOf("It prints")) + 4;
    String shown = readme.substring(begin, readme.indexOf("\n```", begin));
    try (TestHost host = TestHost.serve(Files.createDirectory(directory.resolve("guide")));
        AttachedWorkers workers = AttachedWorkers.start(newest(), host, EXAMPLE, "staff", 2)) {
      assertThat(run(newest(), host, EXAMPLE.resolve("office.py"))).isEqualTo(shown);
      assertThat(workers.processes()).hasSize(4);
    }
  }

  /** The worker's process checks its own memory: see use_hosted.py. */
  @Test
  void hostAndWorkerKeepNothingOfWhatIsDropped() throws Exception {
    int objects = TestExtent.of(1_000, 4_000);
    String callers = String.valueOf(TestExtent.of(100, 1_000));
    Path own = Files.createDirectory(directory.resolve("many"));
    Files.writeString(own.resolve("short-grace.json"), "{\"limits\": {\"python\": {\"graceMs\": 1000}}}");
    try (TestHost host = new TestHost(own, List.of("--config", "short-grace.json")).withOwnKey().asProcess("-Xmx512m")
        .start();
        AttachedWorkers workers = AttachedWorkers.start(newest(), host, TESTS, "hosted:Office", 1)) {
      Path program = TESTS.resolve("use_hosted.py");
      run(newest(), host, program, "many", "10", callers); // threads and connections that wait for the next calls stay
      Map<String, long[]> before = heapOf(host);
      String[] pieces = run(newest(), host, program, "many", String.valueOf(objects), callers).split(" ");
      assertThat(Long.parseLong(pieces[4]) - Long.parseLong(pieces[3])).as("pieces of the worker's memory")
          .isLessThan(4_000 + objects); // an object that is kept has more than six
      Map<String, long[]> after = heapOf(host);
      for (String kind : List.of("io.holdfast.python.HostedObjects$Hosted", "io.holdfast.types.pool.PendingTask")) {
        assertThat(after.getOrDefault(kind, new long[1])[0]).as(kind).isLessThan(10); // the latest few may stay
      }
      assertThat(after.get("Total")[1] - before.get("Total")[1]).as("bytes of the host's heap").isLessThan(4 << 20);
    }
  }

  /** The workers have cloudpickle, and nothing else of what the program has. */
  @Test
  void functionsOfAProgramAreSentAlong() throws Exception {
    PythonPackage cloudpickle = PythonPackage.install("cloudpickle");
    String python = cloudpickle.python().program().toString();
    Path own = Files.createDirectory(directory.resolve("program"));
    try (TestHost host = TestHost.serve(own);
        AttachedWorkers workers = AttachedWorkers.start(python, host, cloudpickle.folder(), "cloudpickle", 2);
        CommandRun program = CommandRun.program(Path.of("."),
            Map.of("PYTHONPATH", Path.of("clients/python").toAbsolutePath() + ":" + cloudpickle.folder()),
            List.of(python, TESTS.resolve("own_functions.py").toString(), host.at("bridge"), host.keyFile()))) {
      program.output(DEADLINE_S);
    }
  }

  private static void assertServes(Python worker, Python client) throws Exception {
    Path own = Files.createDirectory(directory.resolve(worker + "-" + client));
    try (TestHost host = TestHost.serve(own)) {
      try (AttachedWorkers workers = AttachedWorkers.start(worker.executable(), host, TESTS, "hosted", 3)) {
        for (String each : List.of("objects", "errors", "pool", "groups", "nested")) {
          run(client.executable(), host, TESTS.resolve("use_hosted.py"), each);
        }
        String rounds = String.valueOf(TestExtent.of(5, 10));
        run(client.executable(), host, TESTS.resolve("use_hosted.py"), "lost", rounds);
      }
      try (AttachedWorkers workers = AttachedWorkers.start(worker.executable(), host, TESTS, "hosted:Office", 2)) {
        run(client.executable(), host, TESTS.resolve("use_hosted.py"), "registered");
      }
    }
  }

  @TestFactory
  List<DynamicTest> workersServeClientsOfTheirOwnAndOfTheOldestVersion() throws Exception {
    List<Python> pythons = Pythons.all();
    Python oldest = pythons.get(0);
    List<DynamicTest> tests = new ArrayList<>();
    for (Python python : TestExtent.some(pythons)) {
      tests.add(DynamicTest.dynamicTest("worker " + python + ", client " + oldest, () -> assertServes(python, oldest)));
    }
    if (TestExtent.isFull()) {
      Python newest = pythons.get(pythons.size() - 1);
      tests.add(DynamicTest.dynamicTest("all " + newest, () -> assertServes(newest, newest)));
    }
    return tests;
  }

  /** How much of its heap is in use, in the columns of a class histogram: instances, bytes. Collects garbage first. */
  private static Map<String, long[]> heapOf(TestHost host) throws Exception {
    List<String> jcmd = List.of(System.getProperty("java.home") + "/bin/jcmd", "" + host.pid(), "GC.class_histogram");
    Map<String, long[]> heap = new HashMap<>();
    for (String line : succeeded(CommandRun.program(Path.of("."), Map.of(), jcmd).ended()).out()) {
      String[] columns = line.strip().split("\\s+"); // 1: 345 6789 java.lang.String; the last line: Total 345 6789
      if (columns.length >= 3 && columns[1].matches("\\d+") && columns[2].matches("\\d+")) {
        heap.put(columns.length == 3 ? columns[0] : columns[3], new long[] {Long.parseLong(columns[1]),
            Long.parseLong(columns[2])});
      }
    }
    return heap;
  }
}
