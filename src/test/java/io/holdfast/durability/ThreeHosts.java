package io.holdfast.durability;

import static io.holdfast.kit.Await.await;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.Skips;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster of three hosts on a network of their own, and a fourth one without a vote, which only passes calls on. To
 * be killed is to meet a fault: mostly one host does, the owner more often than others, and sometimes two or all do.
 */
final class ThreeHosts implements Victim {
  private static final int VOTERS = 3;
  static final int HOSTS = VOTERS + 1;
  static final int WITHOUT_VOTE = VOTERS;
  static final int BRIDGE = 7870;
  static final int PYTHON = 7871;
  private static final long DEADLINE_S = 120;
  private static final int CLUSTER = 7880;
  private static final int LONGEST_FAULT_MS = 4_000;
  /** A fault that is owed outlasts an election, or it would show nothing. */
  private static final long LEAST_OWED_NS = TimeUnit.MILLISECONDS.toNanos(1_500);
  private static final int LOST_PERCENT = 30;
  private static final int LEAST_FROZEN_MS = 1_500;
  private static final int VOTE_MS = 500;
  /** There is no election if the third voter is away. */
  private static final int MOST_LOOKS = 12;
  /** The others take a host for dead after 10 s, and end the sessions of its stock clients. */
  private static final int CUT_OFF_MS = 16_000;
  /** Hosts that took each other for dead have met again after this. */
  private static final long CALM_NS = TimeUnit.SECONDS.toNanos(15);
  private static final Set<Fault> LEAVE_THE_NETWORK_ALONE = Set.of(Fault.KILLED, Fault.STOPPED, Fault.FULL);
  /** A paused host says that, too. {@code EventLoopsIT} judges whether event loops block. */
  private static final String BUSY_MACHINE = "has been blocked for";
  private static final String VOTE_FILE = "journal/raft/686f6c64-6661-7374-0000-000000000000/current/raft-meta";
  private static final String OWNS = "this host owns the objects";

  /** What may happen to a host. */
  enum Fault {
    /** kill -9. */
    KILLED,
    /** SIGTERM. */
    STOPPED,
    /** SIGSTOP. */
    PAUSED,
    /** SIGSTOP of all hosts. The owner may go on before the others. */
    FROZEN,
    /** Out of everybody's reach. */
    UNPLUGGED,
    /** Out of the other hosts' reach, while clients still use it. */
    ISOLATED,
    /** The same, for so long that they take it for dead. */
    CUT_OFF,
    /** Other hosts do not hear it. */
    MUTE,
    /** It does not hear other hosts. */
    DEAF,
    /** Its network loses packets. */
    LOSSY,
    /** No byte is left on its disk. */
    FULL,
    /** Its disk is full while the owner is killed, and then it is killed, too. */
    FULL_AT_ELECTION
  }

  private static final class Member {
    private volatile CommandRun process; // null while there is none
    private volatile CompletableFuture<Void> ready = new CompletableFuture<>();
    private boolean paused;
  }

  private final Path directory;
  private final List<String> arguments;
  private final Random random;
  private final Consumer<String> log;
  private final Set<Fault> faults;
  private final String patches;
  private final HostNetwork network = HostNetwork.open(HOSTS);
  private final SmallDisks disks;
  private final List<Member> members = Stream.generate(Member::new).limit(HOSTS).toList();
  private final AtomicInteger next = new AtomicInteger();
  private volatile List<InetSocketAddress> running = List.of();
  private volatile CompletableFuture<Void> up = new CompletableFuture<>();
  private final List<Fault> possible = new ArrayList<>(List.of(Fault.values()));
  private final List<Fault> owed = new ArrayList<>(); // these come first, and the owner meets them
  private final Set<Fault> met = EnumSet.noneOf(Fault.class);
  private Onlookers onlookers; // null if there are none
  private long disturbedNs = System.nanoTime() - CALM_NS; // the latest fault of the network, or pause
  private Fault lasting; // null if there is none
  private long earliestEndNs; // of that fault

  /**
   * @param arguments of {@code serve}, but for the addresses
   * @param random draws the faults
   * @param log receives a line about each fault
   * @param faults that only the owner meets; empty for any fault of any host
   * @param patches a directory with classes that the hosts use instead of their own; empty for none
   */
  ThreeHosts(Path directory, List<String> arguments, Random random, Consumer<String> log, Set<Fault> faults,
      String patches) throws IOException {
    this.faults = faults;
    this.patches = patches;
    this.directory = directory;
    this.arguments = arguments;
    this.random = random;
    this.log = log;
    Files.writeString(directory.resolve("secret"), "the secret of the hosts in these tests\n");
    disks = SmallDisks.mount(IntStream.range(0, VOTERS).mapToObj(this::data).toList());
    if (!faults.isEmpty()) {
      possible.retainAll(faults);
    }
    if (!disks.areThere()) {
      possible.removeAll(Set.of(Fault.FULL, Fault.FULL_AT_ELECTION));
      log.accept("no disk can be mounted, so none is full; other faults happen");
    }
    if (!network.canLosePackets()) {
      Skips.goOnWithout("nft");
      possible.remove(Fault.LOSSY);
      log.accept("nft is not installed, so no packets are lost at random; other faults happen");
    }
  }

  // ---------------------------------------------------------------- hosts

  /** Lets the fault last for a while, ends it, and waits until most hosts are ready. The others go on to start. */
  @Override
  public void start() throws Exception {
    if (lasting != null) {
      pause(random.nextInt(LONGEST_FAULT_MS));
    }
    heal();
    CompletableFuture<Void> most = new CompletableFuture<>();
    AtomicInteger ready = new AtomicInteger();
    for (Member member : members) {
      member.ready.whenComplete((there, failure) -> {
        if (failure != null) {
          most.completeExceptionally(failure);
        } else if (ready.incrementAndGet() > HOSTS / 2) {
          most.complete(null);
        }
      });
    }
    most.get(DEADLINE_S, TimeUnit.SECONDS);
  }

  @Override
  public boolean startAndKill(long ms) throws Exception {
    heal();
    pause(ms);
    kill();
    return true;
  }

  private static void pause(long ms) throws Exception {
    new CompletableFuture<Void>().completeOnTimeout(null, ms, TimeUnit.MILLISECONDS).get(DEADLINE_S, TimeUnit.SECONDS);
  }

  private void heal() throws Exception {
    if (lasting != null) {
      pause(Math.max(0, TimeUnit.NANOSECONDS.toMillis(earliestEndNs - System.nanoTime())));
      log.accept("the fault ends");
      disturbedNs = LEAVE_THE_NETWORK_ALONE.contains(lasting) ? disturbedNs : System.nanoTime();
      lasting = null;
    }
    network.heal();
    disks.heal();
    for (int i = 0; i < HOSTS; i++) {
      Member member = members.get(i);
      if (member.paused) {
        member.process.signal("CONT");
        member.paused = false;
      } else if (member.process == null) {
        member.process = launch(i);
        member.ready = ready(i, member.process);
      }
    }
    announce();
  }

  private CompletableFuture<Void> ready(int host, CommandRun process) {
    CompletableFuture<Void> ready = new CompletableFuture<>();
    Thread waiting = new Thread(() -> {
      try {
        process.awaitLine("READY ", DEADLINE_S);
        log.accept("host " + host + " is ready");
        ready.complete(null);
        announce();
      } catch (Exception | AssertionError e) {
        ready.completeExceptionally(new AssertionError("host " + host + " is not ready: " + e.getMessage(), e));
      }
    }, "start of host " + host);
    waiting.setDaemon(true);
    waiting.start();
    return ready;
  }

  private CommandRun launch(int host) throws IOException {
    String seeds = String.join(",", IntStream.range(0, HOSTS).mapToObj(i -> network.address(i) + ":" + CLUSTER)
        .toList());
    List<String> command = new ArrayList<>(network.on(host));
    command.addAll(List.of("sh", "-c", "exec \"$@\" 2>>" + log(host).getFileName(), "sh"));
    String classPath = (patches.isEmpty() ? "" : patches + File.pathSeparator) + HostJvm.CLASS_PATH;
    List<String> java = HostJvm.commandFrom(classPath, "-Xmx256m", "-Dholdfast.test.checkpointEntries=100",
        "-Dhazelcast.logging.type=slf4j",
        "-Dvertx.logger-delegate-factory-class-name=io.vertx.core.logging.SLF4JLogDelegateFactory",
        "-Dlogback.configurationFile=" + Path.of("conf", "logback.xml").toAbsolutePath());
    command.addAll(java);
    command.addAll(List.of("serve", "--python", network.address(host) + ":" + PYTHON, "--http", "off",
        "--declare", "appended" + host + "=list",
        "--bridge", network.address(host) + ":" + BRIDGE,
        "--cluster", network.address(host) + ":" + CLUSTER, "--join", seeds, "--expect", String.valueOf(VOTERS),
        "--cluster-secret-file", "secret"));
    command.addAll(host < VOTERS ? List.of("--data", data(host).getFileName().toString()) : List.of("--in-memory"));
    command.addAll(arguments);
    return CommandRun.program(directory, TestHost.WITH_KEY, command);
  }

  private Path data(int host) {
    return directory.resolve("data-" + host);
  }

  private Path log(int host) {
    return directory.resolve("host-" + host + ".log");
  }

  /** The host that said last that it owns the objects. */
  private int owner() throws IOException {
    int owner = 0;
    String latest = "";
    for (int i = 0; i < HOSTS; i++) {
      try (Stream<String> lines = Files.lines(log(i))) { // each line begins with the time
        String last = lines.filter(line -> line.contains(OWNS)).reduce("", (one, other) -> other);
        if (last.compareTo(latest) > 0) {
          latest = last;
          owner = i;
        }
      }
    }
    return owner;
  }

  // ---------------------------------------------------------------- faults

  @Override
  public void kill() throws Exception {
    boolean isOwed = owesFaults();
    Fault fault = isOwed ? owed.remove(0) : possible.get(random.nextInt(possible.size()));
    boolean isWatched = onlookers != null && switch (fault) {
      case FULL, CUT_OFF -> true;
      case KILLED, STOPPED -> random.nextBoolean();
      default -> false;
    };
    if (isWatched) {
      awaitAll();
    }
    List<Integer> hosts = new ArrayList<>(IntStream.range(0, HOSTS).boxed().toList());
    Collections.shuffle(hosts, random);
    int owner = owner();
    if (random.nextInt(3) > 0 || !faults.isEmpty() || isOwed) {
      hosts.remove((Integer) owner);
      hosts.add(0, owner);
    }
    if (fault == Fault.FULL_AT_ELECTION) {
      hosts.removeAll(List.of(owner, WITHOUT_VOTE));
    }
    int many = fault == Fault.FROZEN ? 0
        : faults.isEmpty() && !isWatched && fault != Fault.FULL_AT_ELECTION ? random.nextInt(8) : HOSTS;
    List<Integer> struck = hosts.subList(0, many == 0 ? HOSTS : many == 1 ? 2 : 1);
    String what = fault + " " + struck + ", the owner is " + owner;
    Optional<String> employee = isWatched && LEAVE_THE_NETWORK_ALONE.contains(fault) && !struck.contains(WITHOUT_VOTE)
        && System.nanoTime() - disturbedNs > CALM_NS ? onlookers.hire() : Optional.empty();
    log.accept(what);
    lasting = fault;
    for (int host : struck) {
      strike(host, fault);
    }
    earliestEndNs = System.nanoTime() + (isOwed ? LEAST_OWED_NS : 0);
    announce();
    goOn(fault, struck, owner);
    met.add(fault);
    if (isWatched) {
      onlookers.requireService(hosts.get(1), employee, "during " + what);
    }
    if (isWatched && fault == Fault.CUT_OFF) {
      heal();
      onlookers.requireService(struck.get(0), Optional.empty(), "after " + what);
    } else if (isWatched && fault == Fault.FULL && struck.get(0) != WITHOUT_VOTE && random.nextBoolean()) {
      disks.heal();
      int other = hosts.stream().skip(1).filter(host -> host != WITHOUT_VOTE).findFirst().orElseThrow();
      log.accept("the disk has room again, and its copy is needed: KILLED [" + other + "]");
      strike(other, Fault.KILLED);
      announce();
      onlookers.requireService(WITHOUT_VOTE, Optional.empty(), "with the copy of " + what);
    }
  }

  @Override
  public boolean owesFaults() {
    return !owed.isEmpty();
  }

  /** The kinds of faults that were asked for, and that this machine can bring about. */
  List<Fault> possibleFaults() {
    return List.copyOf(possible);
  }

  /** The kinds of faults that have happened. */
  Set<Fault> metFaults() {
    return Set.copyOf(met);
  }

  /** The later steps of a fault. */
  private void goOn(Fault fault, List<Integer> struck, int owner) throws Exception {
    switch (fault) {
      case STOPPED -> {
        for (int host : struck) {
          members.get(host).process.ended();
          members.get(host).process = null;
          log.accept("host " + host + " has stopped");
        }
      }
      case FROZEN -> {
        pause(LEAST_FROZEN_MS + random.nextInt(LEAST_FROZEN_MS));
        if (random.nextBoolean()) {
          members.get(owner).process.signal("CONT");
          log.accept("the owner goes on");
        }
      }
      case CUT_OFF -> pause(CUT_OFF_MS);
      case FULL_AT_ELECTION -> {
        strike(owner, Fault.KILLED);
        announce();
        List<String> before = votes();
        for (int looks = 0; looks < MOST_LOOKS && votes().equals(before); looks++) {
          pause(VOTE_MS);
        }
        pause(VOTE_MS);
        strike(struck.get(0), Fault.KILLED);
        announce();
      }
      default -> { }
    }
  }

  /** The term and the vote of each voter, as its disk has them. */
  private List<String> votes() throws IOException {
    List<String> votes = new ArrayList<>();
    for (int host = 0; host < VOTERS; host++) {
      votes.add(Files.readString(data(host).resolve(VOTE_FILE)));
    }
    return votes;
  }

  private void awaitAll() throws Exception {
    for (Member member : members) {
      member.ready.get(DEADLINE_S, TimeUnit.SECONDS);
    }
  }

  /** As in a power cut. */
  void killAll() throws Exception {
    for (int host = 0; host < HOSTS; host++) {
      strike(host, Fault.KILLED);
    }
    announce();
  }

  private void strike(int host, Fault fault) throws Exception {
    Member member = members.get(host);
    switch (fault) {
      case KILLED -> {
        member.process.kill().ended();
        member.process = null;
      }
      case STOPPED -> member.process.terminate();
      case PAUSED, FROZEN -> {
        member.process.signal("STOP");
        member.paused = true;
      }
      case UNPLUGGED -> network.unplug(host);
      case LOSSY -> network.lose(host, LOST_PERCENT);
      case FULL, FULL_AT_ELECTION -> disks.fill(data(host));
      default -> {
        for (int other = 0; other < HOSTS; other++) {
          if (other != host && fault != Fault.DEAF) {
            network.cut(host, other);
          }
          if (other != host && fault != Fault.MUTE) {
            network.cut(other, host);
          }
        }
      }
    }
  }

  // ---------------------------------------------------------------- clients

  /**
   * Adds clients of other kinds, and looks whether the cluster serves during a fault.
   *
   * @param kinds the faults that any host may meet; empty for all
   * @param isOwed which of them must happen
   */
  ThreeHosts withOnlookers(Vertx vertx, Set<Fault> kinds, Predicate<Fault> isOwed) throws IOException {
    if (!kinds.isEmpty()) {
      possible.retainAll(kinds);
    }
    possible.stream().filter(isOwed).forEach(owed::add);
    Collections.shuffle(owed, random);
    onlookers = new Onlookers(vertx, network, directory, log);
    return this;
  }

  @Override
  public List<String> findings() throws Exception {
    if (onlookers == null) {
      return List.of();
    }
    awaitAll();
    List<String> findings = new ArrayList<>(onlookers.findings());
    for (int host = 0; host < HOSTS; host++) {
      Stream.of(Files.readString(log(host)).split("\n(?=\\d{4}-)")) // each event begins with the time
          .filter(event -> event.contains("\n\tat ") && !event.contains(BUSY_MACHINE))
          .map(("host " + host + " took more than one line to say: ")::concat).limit(1).forEach(findings::add);
    }
    return findings;
  }

  private synchronized void announce() {
    running = IntStream.range(0, HOSTS).filter(i -> members.get(i).process != null
        && members.get(i).ready.isDone())
        .mapToObj(i -> new InetSocketAddress(network.address(i), BRIDGE)).toList();
    if (running.isEmpty() && up.isDone()) {
      up = new CompletableFuture<>();
    } else if (!running.isEmpty()) {
      up.complete(null);
    }
  }

  /** Another one each time. */
  @Override
  public InetSocketAddress awaitUp() {
    while (true) {
      await(up, "a host that is ready", Duration.ofSeconds(DEADLINE_S));
      List<InetSocketAddress> now = running;
      if (!now.isEmpty()) {
        return now.get(Math.floorMod(next.getAndIncrement(), now.size()));
      }
    }
  }

  @Override
  public List<InetSocketAddress> others(InetSocketAddress one) {
    return IntStream.range(0, HOSTS).mapToObj(i -> new InetSocketAddress(network.address(i), BRIDGE))
        .filter(host -> !host.equals(one)).toList();
  }

  @Override
  public boolean fallsSilent() {
    return true;
  }

  /** Hosts that start need the processors, too. */
  @Override
  public long pauseMs() {
    return 40;
  }

  @Override
  public void close() {
    members.stream().filter(member -> member.process != null).forEach(member -> member.process.close());
    if (onlookers != null) {
      onlookers.close();
    }
    network.close();
    disks.close();
  }
}
