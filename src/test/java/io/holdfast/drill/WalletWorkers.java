package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.overview.ActorUse.Stall;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Two commands {@code holdfast worker}, each with one process for actors. */
final class WalletWorkers {
  /** One command, and the name under which the hosts show its process. */
  record Running(String name, CommandRun command) {
    ProcessHandle process() {
      return ProcessHandle.of(Long.parseLong(name.substring(name.lastIndexOf('-') + 1))).orElseThrow();
    }

    /** Also for the process that watches it, as when their machine is paused. */
    void signal(String signal) throws IOException {
      List<String> kill = new ArrayList<>(List.of("kill", "-" + signal));
      Stream.concat(Stream.of(process()), process().children()).forEach(each -> kill.add(String.valueOf(each.pid())));
      new ProcessBuilder(kill).start().onExit().join();
    }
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
      Ended ended = worker.command.terminate().ended();
      assertThat(ended.code()).as("%s", ended).isZero();
    }
    running.clear();
  }

  /** The command starts another process by itself. */
  void awaitReplacement(Running lost) throws Exception {
    running.set(running.indexOf(lost), ready(lost.command));
  }

  private Running start() throws Exception {
    return ready(operator.start(HostJvm.command("-Xmx64m"), ("worker " + module + " --processes 1 --at " + bridges
        + " --trust host.pem --user wallets --authkey-file wallets.key").split(" ")));
  }

  private static Running ready(CommandRun command) throws Exception {
    return new Running(command.awaitLine("READY ").split(" ")[1], command);
  }

  /** Freezes a drawn worker, and returns it when it holds up a call. */
  Running freeze(SharedObjects client, RandomGenerator random) throws IOException {
    Running victim = running.get(random.nextInt(running.size()));
    victim.signal("STOP");
    Patience.until(() -> assertThat(stalls(client, victim)).as("the calls of %s", victim.name).isNotEmpty());
    return victim;
  }

  static List<Stall> stalls(SharedObjects client, Running worker) {
    return Patience.await(client.host().overview()).actors().stream().flatMap(use -> use.stalls().stream())
        .filter(stall -> stall.text().contains(worker.name)).toList();
  }
}
