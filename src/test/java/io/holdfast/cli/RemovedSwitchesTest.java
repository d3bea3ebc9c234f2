package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A removed switch that is still set stops every kind of start, before a file is written. */
class RemovedSwitchesTest {
  @TempDir
  Path directory;

  @ParameterizedTest
  @CsvSource({"HOLDFAST_WAITS, 0.6, withdrawn", "HOLDFAST_PROXIES, 0.7, IdentityHashMap",
      "HOLDFAST_VALUE_FORMS, 0.3, @PlainForm"})
  void aCommandNamesTheStep(String variable, String value, String step) throws Exception {
    for (String[] command : new String[][] {{"serve", "--check"}, {"journal", "inspect"}}) {
      Ended ended = CommandRun.run(directory, Map.of(variable, value), command);
      assertThat(ended.code()).isEqualTo(2);
      assertThat(ended.onlyError()).contains(variable + " has been removed", step, "docs/upgrading.md");
    }
    assertThat(CommandRun.run(directory, Map.of(variable, ""), "serve", "--check").code()).isZero();
  }

  /** Prints how each start ends, given a port and perhaps the name of a system property to set. */
  public static final class Starts {
    public static void main(String[] arguments) {
      if (arguments.length > 1) {
        System.setProperty(arguments[1], "0.3");
      }
      Vertx vertx = Vertx.vertx();
      print(Host.start(vertx, new HostOptions().setData(Path.of("data"))));
      print(SharedObjects.connect(vertx));
      print(SharedObjects.connect(vertx, "127.0.0.1:" + arguments[0], "a key"));
      System.exit(0);
    }

    private static void print(Future<?> start) {
      System.out.println(start.map("started").otherwise(Throwable::getMessage).await());
    }
  }

  @LongTest
  @Test
  void aHostAndAClientInAProgramDoNotStart() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = String.valueOf(silent.getLocalPort());
      assertThat(starts(Map.of("HOLDFAST_VALUE_FORMS", "0.3"), port)).hasSize(3)
          .allMatch(line -> line.contains("variable HOLDFAST_VALUE_FORMS has been removed"));
      assertThat(starts(Map.of(), port, "holdfast.valueForms")).hasSize(3)
          .allMatch(line -> line.contains("property holdfast.valueForms has been removed"));
    }
    assertThat(directory.resolve("data")).doesNotExist();
  }

  private List<String> starts(Map<String, String> environment, String... arguments) throws Exception {
    List<String> command = HostJvm.javaFrom(HostJvm.CLASS_PATH);
    command.add(Starts.class.getName());
    command.addAll(List.of(arguments));
    return CommandRun.program(directory, environment, command).ended().out();
  }
}
