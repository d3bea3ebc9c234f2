package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.EvenPartitions;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;

/** The service, its operator and its customers: all that an act works with. */
final class Drill {
  /**
   * What a copy of the data must contain.
   *
   * @param restore the command that reads the copy
   * @param least the steps that each customer had finished before the copy began
   * @param most the steps that each had finished after it ended
   */
  record Copy(String restore, int version, List<Integer> least, List<Integer> most, List<Runnable> checks) {
  }

  final Logbook logbook;
  final Operator operator;
  final TicketHosts hosts;
  final WalletWorkers workers;
  final BackupService backups;
  final PaymentService bank;
  final Customers customers;
  /** What acts have left behind. Each audit runs these checks. */
  final List<Runnable> checks = new ArrayList<>();
  /** For {@link Restore}, the latest first. */
  final Deque<Copy> copies = new ArrayDeque<>();

  private final Vertx vertx = Vertx.vertx();

  Drill(Path directory, Logbook logbook, long seed) throws Exception {
    this.logbook = logbook;
    logbook.begin("(start)");
    operator = new Operator(directory);
    hosts = new TicketHosts(operator, vertx);
    workers = new WalletWorkers(operator, hosts.bridges());
    backups = new BackupService(operator);
    bank = new PaymentService(operator);
    customers = new Customers(logbook, seed);
  }

  void open() throws Exception {
    start(1);
    EvenPartitions.await(hosts.client().host(), TicketHosts.PARTITIONS, hosts.all().size());
    backups.start();
    TicketBuyer.openEvents(hosts.client());
    customers.start(hosts);
    customers.awaitProgress();
  }

  /** Starts the service with this version of its code, on whatever the disks have. */
  void start(int version) throws Exception {
    hosts.install(version);
    hosts.startAll(bank.start());
    workers.deploy(WalletWorkers.module(version));
  }

  /** @param copying copies the data, and returns the command that restores it */
  void copy(Callable<String> copying) throws Exception {
    List<Integer> least = customers.steps();
    String restore = copying.call();
    copies.push(new Copy(restore, hosts.version(), least, customers.steps(), List.copyOf(checks)));
  }

  /** Compares what the hosts derive with their facts, as soon as nothing is under way. */
  void auditHosts() {
    customers.whileSilent(() -> Patience.until(hosts::audit));
  }

  /** Sends the customers home, waits until nothing is under way, and compares all books. */
  void audit() throws Exception {
    customers.stop();
    auditHosts();
    SharedObjects client = hosts.client();
    TicketBuyer.audit(client, customers.buyers, bank);
    WalletOwner.audit(client, customers.owners);
    checks.forEach(Runnable::run);
    assertThat(hosts.all()).allSatisfy(host -> assertThat(host.latest(TicketService.WRONG)).isEmpty());
    assertThat(operator.run("failed @production")).contains("No message has failed or waits.");
    assertThat(Patience.await(client.host().overview()).actors())
        .filteredOn(use -> List.of("order", "event", "wallet", "kiosk").contains(use.type())).hasSize(4)
        .allSatisfy(use -> assertThat(use.warnings()).isEmpty());
  }

  void close() {
    customers.abandon();
    operator.killAll();
    hosts.killAll();
    Patience.await(vertx.close());
  }
}
