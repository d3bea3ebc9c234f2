package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.HoldfastProcess;
import io.holdfast.cli.HoldfastProcess.Ended;
import io.holdfast.client.SharedObjects;
import io.holdfast.overview.ActorUse.Stall;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Two Python workers. They are programs with {@code run_actors}, because {@code holdfast worker} has no TLS. */
final class WalletWorkers {
  /** One process, and the name under which the hosts show it. */
  record Running(String name, HoldfastProcess process) {
  }

  private final Operator operator;
  private final String bridges;
  private final List<Running> running = new ArrayList<>();
  private String module;

  WalletWorkers(Operator operator, String bridges) {
    this.operator = operator;
    this.bridges = bridges;
  }

  static String module(int version) {
    return "wallets_" + version;
  }

  /** Starts new workers, and then stops the old ones. */
  void deploy(String next) throws Exception {
    module = next;
    List<Running> replacements = List.of(start(), start());
    stop();
    running.addAll(replacements);
  }

  void stop() throws Exception {
    for (Running worker : running) {
      worker.process.endInput();
      Ended ended = worker.process.ended();
      assertThat(ended.code()).as("%s", ended).isZero();
    }
    running.clear();
  }

  void replace(Running dead) throws Exception {
    running.set(running.indexOf(dead), start());
  }

  private Running start() throws Exception {
    HoldfastProcess process = operator.start(List.of(operator.python.toString()), "-m", "run_wallets", module, bridges);
    return new Running("actors-" + process.awaitLine("READY ").split(" ")[1], process);
  }

  /** Freezes a drawn worker, and returns it when it holds up a call. */
  Running freeze(SharedObjects client, RandomGenerator random) throws IOException {
    Running victim = running.get(random.nextInt(running.size()));
    victim.process.signal("STOP");
    Patience.until(() -> assertThat(stalls(client, victim)).as("the calls of %s", victim.name).isNotEmpty());
    return victim;
  }

  static List<Stall> stalls(SharedObjects client, Running worker) {
    return Patience.await(client.host().overview()).actors().stream().flatMap(use -> use.stalls().stream())
        .filter(stall -> stall.text().contains(worker.name)).toList();
  }
}
