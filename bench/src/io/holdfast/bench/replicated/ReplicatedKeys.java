package io.holdfast.bench.replicated;

import io.holdfast.bench.peers.Build;
import io.holdfast.bench.peers.Ratios;
import io.holdfast.bench.replicated.Rival.Outcome;
import io.holdfast.bench.replicated.Rival.Work;
import io.holdfast.cluster.ClusterOfHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three new voters take turns with three members of etcd, and with {@link QuorumFloor}.
 *
 * <pre>java … io.holdfast.bench.replicated.ReplicatedKeys ROUNDS MILLIS CLASS_PATH_OF_ETCD_CALLER DIRECTORY</pre>
 *
 * <p>A "minute" has 60 times the milliseconds of a round.
 */
public final class ReplicatedKeys {
  private static final int MANY = Rival.MOST_CALLERS;

  private record Row(String title, Work work, int callers, double target) {
    boolean hasFloor() {
      return work == Work.CHANGE && callers == 1;
    }
  }

  private final int rounds;
  private final long millis;
  private final Rival holdfast = new Rival();
  private final Rival etcd = new Rival();
  private final Rival floor = new Rival();

  private ReplicatedKeys(int rounds, long millis) {
    this.rounds = rounds;
    this.millis = millis;
  }

  public static void main(String[] arguments) throws IOException {
    ReplicatedKeys run = new ReplicatedKeys(Integer.parseInt(arguments[0]), Long.parseLong(arguments[1]));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> List.of(run.holdfast, run.etcd, run.floor)
        .forEach(Rival::close)));
    Path directory = Path.of(arguments[3]);
    run.startFloor(directory);
    run.startEtcd(arguments[2], directory);
    run.startHoldfast(directory);
    run.warmUp(1);
    run.compare(changes("one minute", 1, 0.7), changes("one minute", MANY, 2));
    run.warmUp(2);
    run.compare(changes("two minutes", 1, 1.2), changes("two minutes", MANY, 3),
        new Row("a read of a key on three voters, 1 in flight", Work.READ, 1, 3));
  }

  private static Row changes(String after, int callers, double target) {
    return new Row("a change of a key on three voters after " + after + ", " + callers + " in flight", Work.CHANGE,
        callers, target);
  }

  private void startFloor(Path directory) throws IOException {
    List<String> options = List.of("-cp", Build.OWN.classPath());
    String main = QuorumFloor.class.getName();
    List<String> at = freeAddresses();
    Rival.lineOf(floor.startJava(options, main, at.get(1), directory.resolve("floor-1").toString()));
    Rival.lineOf(floor.startJava(options, main, at.get(2), directory.resolve("floor-2").toString()));
    Rival.lineOf(floor.startJava(options, main, at.get(0), directory.resolve("floor-0").toString(), at.get(1),
        at.get(2)));
    Rival.lineOf(floor.startJava(options, main, at.get(0)));
    floor.round(Work.CHANGE, 1, 5 * millis);
  }

  private void startEtcd(String classPath, Path directory) throws IOException {
    List<String> peers = freeAddresses();
    List<String> clients = freeAddresses();
    String all = IntStream.range(0, 3).mapToObj(i -> "m" + i + "=http://" + peers.get(i))
        .collect(Collectors.joining(","));
    for (int i = 0; i < 3; i++) {
      etcd.start(new ProcessBuilder("etcd", "--name=m" + i, "--data-dir=" + directory.resolve("etcd-" + i),
          "--listen-peer-urls=http://" + peers.get(i), "--initial-advertise-peer-urls=http://" + peers.get(i),
          "--listen-client-urls=http://" + clients.get(i), "--advertise-client-urls=http://" + clients.get(i),
          "--initial-cluster=" + all).redirectErrorStream(true)
          .redirectOutput(directory.resolve("etcd-" + i + ".log").toFile()));
    }
    Rival.lineOf(etcd.startJava(List.of("-cp", classPath), "io.holdfast.bench.etcd.EtcdCaller",
        clients.toArray(String[]::new)));
    while (etcd.calledMillis() < 25 * millis) { // for the compiler of its caller
      mix(etcd);
    }
  }

  private void startHoldfast(Path directory) throws IOException {
    List<String> options = Stream.concat(Stream.of("-Dio.netty.jfr.enabled=false", "-Dhazelcast.logging.type=slf4j",
        "-cp", Build.OWN.classPath()), Stream.of(System.getenv().getOrDefault("HOLDFAST_JAVA_OPTS", "").split(" "))
        .filter(option -> !option.isEmpty())).toList();
    List<String> at = freeAddresses();
    List<Process> voters = new ArrayList<>();
    for (int i = 0; i < 3; i++) { // in turn, because Hazelcast could otherwise begin with two clusters
      voters.add(holdfast.startJava(options, KeyNode.class.getName(), at.get(i), String.join(",", at),
          directory.resolve("voter-" + i).toString()));
      Rival.lineOf(voters.getLast());
    }
    for (Process voter : voters) {
      Rival.lineOf(voter);
    }
    Process caller = holdfast.startJava(options, KeyNode.class.getName(), ClusterOfHosts.freeAddress(),
        String.join(",", at));
    Rival.lineOf(caller);
    Rival.lineOf(caller);
  }

  private static List<String> freeAddresses() throws IOException {
    return List.of(ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress());
  }

  /** All kinds of work, because a new one would make the JVMs compile again. Returns the single changes. */
  private Outcome mix(Rival rival) throws IOException {
    Outcome single = rival.round(Work.CHANGE, 1, 3 * millis);
    rival.round(Work.CHANGE, MANY, 3 * millis / 2);
    rival.round(Work.READ, 1, millis / 2);
    return single;
  }

  private void warmUp(int minutes) throws IOException {
    while (holdfast.calledMillis() < minutes * 60 * millis) {
      long since = holdfast.calledMillis();
      Outcome single = mix(holdfast);
      System.out.printf(Locale.ROOT, "  after %.0f s of calls, %,.0f single changes a second: %s%n", since / 1e3,
          single.rate(), costs(single));
    }
  }

  private void compare(Row... rows) throws IOException {
    Outcome[][] ours = new Outcome[rows.length][rounds];
    Outcome[][] theirs = new Outcome[rows.length][rounds];
    Outcome[][] least = new Outcome[rows.length][rounds];
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < rows.length; i++) {
        ours[i][round] = holdfast.round(rows[i].work, rows[i].callers, millis);
        theirs[i][round] = etcd.round(rows[i].work, rows[i].callers, millis);
        least[i][round] = rows[i].hasFloor() ? floor.round(Work.CHANGE, 1, millis) : null;
      }
    }
    for (int i = 0; i < rows.length; i++) {
      System.out.println(Ratios.row(rows[i].title, rows[i].work == Work.READ ? "etcd's linearizable read"
          : "etcd with three members", all(ours[i], Outcome::rate), all(theirs[i], Outcome::rate), rows[i].target));
      System.out.println("  each costs all four processes " + costs(ours[i]) + "; against " + costs(theirs[i]));
      if (rows[i].hasFloor()) {
        System.out.printf(Locale.ROOT, "  the floor makes %,.0f a second: %s%n", median(least[i], Outcome::rate),
            costs(least[i]));
      }
    }
  }

  private static String costs(Outcome... rounds) {
    return String.format(Locale.ROOT, "%,.0f us (%,.0f in compilers), %.1f wake-ups",
        median(rounds, Outcome::cpuMicros), median(rounds, Outcome::compilerMicros), median(rounds, Outcome::wakeUps));
  }

  private static double median(Outcome[] rounds, ToDoubleFunction<Outcome> figure) {
    return Ratios.median(all(rounds, figure));
  }

  private static double[] all(Outcome[] rounds, ToDoubleFunction<Outcome> figure) {
    return Arrays.stream(rounds).mapToDouble(figure).toArray();
  }
}
