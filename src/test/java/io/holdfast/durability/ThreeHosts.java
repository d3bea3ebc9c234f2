package io.holdfast.durability;

import io.holdfast.bridge.RawClient;
import io.holdfast.cli.HoldfastProcess;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.PythonScript;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster of three hosts on a network of their own, and a fourth one without a vote, which only passes calls on. To
 * be killed is to meet a fault: mostly one host does, the owner more often than others, and sometimes two or all do.
 */
final class ThreeHosts implements Victim {
  private static final int VOTERS = 3;
  private static final int HOSTS = VOTERS + 1;
  private static final long DEADLINE_S = 120;
  private static final int BRIDGE = 7870;
  private static final int PYTHON = 7871;
  private static final int CLUSTER = 7880;
  private static final int LONGEST_FAULT_MS = 4_000;
  private static final int LOST_PERCENT = 30;
  private static final String OWNS = "this host owns the objects";

  /** What may happen to a host. */
  enum Fault {
    /** kill -9. */
    KILLED,
    /** SIGTERM. */
    STOPPED,
    /** SIGSTOP. */
    PAUSED,
    /** Out of everybody's reach. */
    UNPLUGGED,
    /** Out of the other hosts' reach, while clients still use it. */
    ISOLATED,
    /** Other hosts do not hear it. */
    MUTE,
    /** It does not hear other hosts. */
    DEAF,
    /** Its network loses packets. */
    LOSSY,
    /** No byte is left on its disk. */
    FULL
  }

  private static final class Member {
    private volatile HoldfastProcess process; // null while there is none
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
  private final List<Process> stockClients = new ArrayList<>(); // of Python, one at each host
  private boolean faulty;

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
    if (!disks.areThere()) {
      log.accept("no disk can be mounted, so none is full; other faults happen");
    }
    if (!network.canLosePackets()) {
      log.accept("nft is not installed, so no packets are lost at random; other faults happen");
    }
  }

  // ---------------------------------------------------------------- hosts

  /** Lets the fault last for a while, ends it, and waits until most hosts are ready. The others go on to start. */
  @Override
  public void start() throws Exception {
    if (faulty) {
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

  private void heal() throws IOException {
    if (faulty) {
      log.accept("the fault ends");
      faulty = false;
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

  private CompletableFuture<Void> ready(int host, HoldfastProcess process) {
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

  private HoldfastProcess launch(int host) throws IOException {
    String seeds = String.join(",", IntStream.range(0, HOSTS).mapToObj(i -> network.address(i) + ":" + CLUSTER)
        .toList());
    List<String> command = new ArrayList<>(network.on(host));
    command.addAll(List.of("sh", "-c", "exec \"$@\" 2>>" + log(host).getFileName(), "sh"));
    List<String> java = HostJvm.commandInCluster("-Xmx256m", "-Dhazelcast.logging.type=slf4j",
        "-Dvertx.logger-delegate-factory-class-name=io.vertx.core.logging.SLF4JLogDelegateFactory",
        "-Dlogback.configurationFile=" + Path.of("conf", "logback.xml").toAbsolutePath());
    if (!patches.isEmpty()) {
      java.replaceAll(each -> each.equals(HostJvm.CLASS_PATH) ? patches + File.pathSeparator + each : each);
    }
    command.addAll(java);
    command.addAll(List.of("serve", "--python", network.address(host) + ":" + PYTHON, "--http", "off",
        "--declare", "appended" + host + "=list",
        "--bridge", network.address(host) + ":" + BRIDGE,
        "--cluster", network.address(host) + ":" + CLUSTER, "--join", seeds, "--expect", String.valueOf(VOTERS),
        "--cluster-secret-file", "secret"));
    command.addAll(host < VOTERS ? List.of("--data", data(host).getFileName().toString()) : List.of("--in-memory"));
    command.addAll(arguments);
    return HoldfastProcess.startCommand(directory,
        Map.of("HOLDFAST_AUTHKEY", new String(RawClient.KEY, StandardCharsets.UTF_8)), command);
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
    List<Fault> possible = Stream.of(Fault.values()).filter(each -> faults.isEmpty() || faults.contains(each))
        .filter(each -> each != Fault.LOSSY || network.canLosePackets())
        .filter(each -> each != Fault.FULL || disks.areThere()).toList();
    Fault fault = possible.get(random.nextInt(possible.size()));
    List<Integer> hosts = new ArrayList<>(IntStream.range(0, HOSTS).boxed().toList());
    Collections.shuffle(hosts, random);
    int owner = owner();
    if (random.nextInt(3) > 0 || !faults.isEmpty()) {
      hosts.remove((Integer) owner);
      hosts.add(0, owner);
    }
    int many = faults.isEmpty() ? random.nextInt(8) : HOSTS;
    List<Integer> struck = hosts.subList(0, many == 0 ? HOSTS : many == 1 ? 2 : 1);
    log.accept(fault + " " + struck + ", the owner is " + owner);
    faulty = true;
    for (int host : struck) {
      strike(host, fault);
    }
    announce();
    if (fault == Fault.STOPPED) {
      for (int host : struck) {
        members.get(host).process.ended();
        members.get(host).process = null;
        log.accept("host " + host + " has stopped");
      }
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
      case PAUSED -> {
        member.process.signal("STOP");
        member.paused = true;
      }
      case UNPLUGGED -> network.unplug(host);
      case LOSSY -> network.lose(host, LOST_PERCENT);
      case FULL -> disks.fill(data(host));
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

  /** Each host gets an unmodified Python client on its own machine. */
  ThreeHosts withStockClients() throws IOException {
    for (int i = 0; i < HOSTS && PythonScript.newest().isPresent(); i++) {
      List<String> command = new ArrayList<>(network.on(i));
      command.addAll(List.of(PythonScript.newest().get().program().toString(), "src/test/python/stock_appends.py",
          network.address(i) + ":" + PYTHON, new String(RawClient.KEY, StandardCharsets.UTF_8), "appended" + i));
      stockClients.add(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start());
    }
    return this;
  }

  @Override
  public List<String> findings() throws Exception {
    List<String> findings = new ArrayList<>();
    for (Process client : stockClients) {
      client.getOutputStream().close();
      if (client.waitFor(DEADLINE_S, TimeUnit.SECONDS) && client.exitValue() == 0) {
        client.inputReader().lines().forEach(findings::add);
      } else {
        findings.add("the Python client of host " + stockClients.indexOf(client) + " could not read its list");
      }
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
      try {
        up.get(DEADLINE_S, TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        throw new AssertionError("no host was ready within " + DEADLINE_S + " s", e);
      } catch (InterruptedException | ExecutionException e) {
        throw new AssertionError(e);
      }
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
    stockClients.forEach(Process::destroyForcibly);
    network.close();
    disks.close();
  }
}
