package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.drill.ParcelLocker.Standing;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.TestHost;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Wait;
import io.holdfast.overview.StoredState;
import io.vertx.core.Future;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The commands of {@code docs/history.md}, in both languages. A faulty version cuts the cities of lockers and cancels
 * their bills; it deletes the lockers 0 to 2, and throws for locker 3. The lockers from 4 on report all the time. Those
 * with even keys have paid before the damage, and the others must pay after the repair.
 */
final class Repair implements Act {
  static final String FAULT = """
      self.city = self.city[:2] if self.key != "3" else {}["city"]
      self.cancel_reminder("bill")
      readings = self.readings
      if int(self.key) < 3:
          self.delete()
      return readings
      """;

  private static final Map<String, Class<? extends ParcelLocker>> TYPES =
      new TreeMap<>(Map.of("locker", ParcelLocker.class, "box", ParcelLocker.InPython.class));
  private static final int FIRST_BUSY = 4;
  private static final int MOVED = 9;
  private static final int BILL_AFTER_SECONDS = 20;
  private static final long PACE_MS = 200;

  private final List<Site> sites = new ArrayList<>();
  private Drill drill;
  private CommandRun worker;

  /** One locker, and how many of its reports have taken effect. */
  private final class Site {
    private final String type;
    private final int key;
    private volatile int reports;

    Site(String type, int key) {
      this.type = type;
      this.key = key;
    }

    ParcelLocker locker() {
      return drill.hosts.client().actor(TYPES.get(type), "" + key);
    }

    Future<Integer> send(int report) {
      return Visitor.keyed(drill.hosts.client(), TYPES.get(type), "" + key, "reading-" + report).report();
    }

    /** Sends the next report, and repeats an earlier one. */
    synchronized void report() {
      reports += check(reports) ? 1 : 0;
      check(reports / 2);
    }

    private boolean check(int report) {
      return drill.logbook.call("report to " + type, () -> send(report),
          count -> assertThat(count).isEqualTo(report + 1));
    }

    StoredState stored() {
      return Patience.await(drill.hosts.client().host().actorState(toString(), Optional.empty(), Wait.none()));
    }

    Standing standing() {
      return stored().state().map(state -> JavaValues.toJava(state, Standing.class)).orElse(null);
    }

    @Override
    public String toString() {
      return type + "/" + key;
    }
  }

  @Override
  public void perform(Drill given, RandomGenerator random) throws Exception {
    drill = given;
    Path ledger = drill.operator.directory.resolve("cards");
    TYPES.keySet().forEach(type -> IntStream.rangeClosed(0, MOVED).forEach(key -> sites.add(new Site(type, key))));
    String began = Instant.now().toString();
    deployWorker("lockers");
    sites.forEach(site -> Patience.await(site.locker().move("Bern")));
    sites.forEach(Site::report);
    List<Site> early = sites.stream().filter(site -> site.key % 2 == 0).toList();
    early.forEach(site -> Patience.await(site.locker().subscribe(1, ledger.toString())));
    Patience.until(() -> assertThat(early).allMatch(site -> site.standing().charges() == 1));

    ScheduledExecutorService gateway = Executors.newScheduledThreadPool(2);
    try {
      sites.stream().filter(site -> site.key >= FIRST_BUSY)
          .forEach(site -> gateway.scheduleWithFixedDelay(site::report, 0, PACE_MS, TimeUnit.MILLISECONDS));
      damage(ledger);
      List<String> page = Files.readString(Path.of("docs/history.md")).split("## Revert changes|## What a revert")[1]
          .replace("archive backups", "archive archive")
          .replace("2026-12-30T09:04Z", began).replace("2026-12-30T09:30Z", Instant.now().toString()).lines().toList();
      sites.stream().filter(site -> site.key == MOVED).forEach(site -> Patience.await(site.locker().move("Zug")));
      drill.operator.run("erase @production"); // so that only the archive has the damage
      repair(page);
    } finally {
      gateway.shutdown();
    }
    assertThat(gateway.awaitTermination(Patience.LONGEST.toSeconds(), TimeUnit.SECONDS)).isTrue();

    sites.forEach(Site::report); // for the lockers 0 to 3, with the key of the call that has met the fault
    Patience.until(this::assertWhole);
    assertThat(Files.readAllLines(ledger).stream().distinct().map(line -> line.split(" ")[0])).as("the charges")
        .containsExactlyInAnyOrderElementsOf(sites.stream().map(Site::toString).toList());
    worker.terminate().ended();
    drill.checks.add(this::assertWhole);
  }

  private void deployWorker(String module) throws Exception {
    CommandRun old = worker;
    worker = drill.operator.start(HostJvm.command("-Xmx64m"), "worker", module, "--processes", "1", "@production");
    worker.awaitLine("READY ");
    if (old != null) {
      old.terminate().ended();
    }
  }

  private void damage(Path ledger) throws Exception {
    Files.writeString(drill.operator.directory.resolve("faulty.py"), Files.readString(Operator.PYTHON_SOURCES
        .resolve("lockers.py")).replace("return self.readings\n", FAULT.indent(8).stripLeading()));
    Path flag = Files.createFile(drill.operator.directory.resolve(TicketService.FAULTY));
    deployWorker("faulty");
    awaitHosts(TicketService.FAULTY);
    for (Site site : sites) {
      if (site.key % 2 == 1) {
        Patience.await(site.locker().subscribe(BILL_AFTER_SECONDS, ledger.toString()));
      }
      if (site.key >= FIRST_BUSY) {
        site.report();
        assertThat(site.standing().city()).isEqualTo("Be");
      } else if (site.key == FIRST_BUSY - 1) {
        assertThatThrownBy(site.send(site.reports)::await).isInstanceOf(Failed.class);
      } else {
        Patience.await(site.send(site.reports));
        assertThat(site.standing()).isNull();
      }
    }
    Files.delete(flag);
    deployWorker("lockers");
    awaitHosts(TicketService.CORRECTED);
  }

  private void awaitHosts(String said) throws Exception {
    for (TestHost host : drill.hosts.all()) {
      host.await(said, said::equals);
    }
  }

  private void repair(List<String> page) throws Exception {
    Files.write(drill.operator.directory.resolve("fault"),
        page.stream().filter(line -> line.startsWith("--")).toList());
    List<String> guide = page.stream().filter(line -> line.startsWith("holdfast "))
        .map(line -> line.substring("holdfast ".length()) + " @production").toList();
    assertThat(runForBoth(0, guide.get(0))).allMatch(said -> said.contains("reminder bill cancelled"));
    assertThat(runForBoth(0, guide.get(1))).allMatch(said -> said.contains("3 actors would get"));
    assertThat(runForBoth(0, guide.get(2))).allMatch(said -> said.contains("Reverted 3 of 3"));

    TestHost leader = drill.hosts.leader();
    CompletableFuture<List<String>> fields = CompletableFuture.supplyAsync(() -> runForBoth(1, guide.get(3)));
    Site first = sites.get(FIRST_BUSY);
    while (!fields.isDone() && !first.standing().city().equals("Bern")) {
      Thread.onSpinWait();
    }
    leader.kill();
    assertThat(fields.join()).allMatch(said -> said.contains("Reverted 5 of 5") && said.contains("/9 is skipped"));
    guide.subList(4, guide.size()).forEach(step -> runForBoth(0, step));
    leader.start();
    assertThat(runForBoth(1, guide.get(3))).allMatch(said -> said.contains("No actor would change"));
    drill.hosts.awaitHealth();
    assertThat(drill.hosts.all().stream().flatMap(host -> host.log().lines())).as("the audit log")
        .anyMatch(line -> line.contains("called revert_actor on")).anyMatch(line -> line.contains("called free_keys"));
  }

  private List<String> runForBoth(int exitCode, String step) {
    try {
      return List.of(drill.operator.run(exitCode, step.replace("locker/", "box/")
          .replace("NullPointerException", "KeyError")), drill.operator.run(exitCode, step));
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private void assertWhole() {
    assertThat(sites).allSatisfy(site -> {
      assertThat(site.standing()).isEqualTo(new Standing(site.key == MOVED ? "Zug" : "Bern", site.reports, 1, 1));
      assertThat(site.stored().entries()).contains(Map.of("log", (long) site.reports));
    });
  }
}
