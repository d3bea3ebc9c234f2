package io.holdfast.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three voters that have only a directory, and a caller without a host: each a {@link LedgerNode} on its own host. */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("server") @Tag("host/network")
class VotersWithoutSettingsIT {
  private static final int VOTERS = 3;
  private static final int CALLER = VOTERS;
  private static final long STEP_S = 180;

  @TempDir
  private Path directory;
  private final CommandRun[] nodes = new CommandRun[VOTERS + 1];
  private final List<CommandRun> started = new ArrayList<>();
  private HostNetwork network;

  @AfterEach
  void end() {
    started.forEach(CommandRun::close);
    if (network != null) {
      network.close();
    }
  }

  @Test
  void eachCallTakesEffectOnceThroughKillsSplitsAndARestartOfAll() throws IOException {
    HostNetwork.assumePossible();
    network = HostNetwork.open(nodes.length);
    startVoters();
    start(CALLER);
    requireNoFailure("the start");

    for (int i = 0; i < VOTERS; i++) {
      nodes[i].kill();
      requireNoFailure("the kill of " + i);
      start(i).awaitLine("shared", STEP_S);
    }
    for (int i = 0; i < VOTERS; i++) {
      network.unplug(i);
      requireNoFailure("the split from " + i);
      network.heal();
      nodes[(i + 1) % VOTERS].signal("STOP"); // so the quorum needs the voter that was away
      requireNoMistake("the return of " + i);
      nodes[(i + 1) % VOTERS].signal("CONT");
      requireNoMistake("the end of the pause");
    }

    IntStream.range(0, VOTERS).forEach(i -> nodes[i].kill());
    startVoters();
    requireNoMistake("the restart of all");

    nodes[CALLER].kill();
    start(CALLER); // it begins by waiting for the lock of the killed one
    requireNoFailure("another caller");
  }

  private void startVoters() throws IOException {
    for (int i = 0; i < VOTERS; i++) {
      start(i);
    }
    IntStream.range(0, VOTERS).forEach(i -> nodes[i].awaitLine("shared", STEP_S));
  }

  private CommandRun start(int node) throws IOException {
    List<String> command = new ArrayList<>(network.on(node));
    command.addAll(HostJvm.java("-Xmx256m"));
    command.addAll(List.of(LedgerNode.class.getName(), node == CALLER ? "caller" : "voter",
        Path.of("cluster.xml").toAbsolutePath().toString(), network.address(node),
        IntStream.range(0, nodes.length).mapToObj(i -> network.address(i) + ":5701").collect(Collectors.joining(","))));
    nodes[node] = CommandRun.program(Files.createDirectories(directory.resolve("node" + node)), Map.of(), command);
    started.add(nodes[node]);
    return nodes[node];
  }

  /** With a quorum, the loss of a voter only delays calls. */
  private void requireNoFailure(String step) throws IOException {
    JsonObject report = requireNoMistake(step);
    assertThat(report.getInteger("failures")).as("failed calls after %s", step).isZero();
    assertThat(report.getBoolean("locked")).as("the caller's lock after %s", step).isTrue();
  }

  private JsonObject requireNoMistake(String step) throws IOException {
    nodes[CALLER].type(step);
    JsonObject report = new JsonObject(nodes[CALLER].awaitLine("{", STEP_S));
    assertThat(report.getJsonArray("mistakes")).as(step).isEmpty();
    return report;
  }
}
