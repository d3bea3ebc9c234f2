package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Runs each customer on a thread. They keep a pace that leaves the processors to the hosts, and know of no act. */
final class Customers {
  private static final int OF_EACH_KIND = 3;
  private static final long PACE_MS = 800;

  final List<TicketBuyer> buyers = new ArrayList<>();
  final List<WalletOwner> owners = new ArrayList<>();

  private final List<Visitor> all = new ArrayList<>();
  private final Semaphore permits = new Semaphore(2 * OF_EACH_KIND, true); // a step takes one
  private List<SharedObjects> clients;
  private ScheduledExecutorService threads;

  Customers(Logbook logbook, long seed) {
    for (int i = 0; i < OF_EACH_KIND; i++) {
      buyers.add(new TicketBuyer("fan" + i, logbook, seed));
      owners.add(new WalletOwner("guest" + i, logbook, seed));
    }
    all.addAll(buyers);
    all.addAll(owners);
  }

  void start(TicketHosts hosts) {
    clients = IntStream.range(0, hosts.all().size()).mapToObj(hosts::connectShop).toList();
    threads = Executors.newScheduledThreadPool(all.size());
    for (int i = 0; i < all.size(); i++) {
      Visitor customer = all.get(i);
      SharedObjects client = clients.get(i % clients.size());
      SharedObjects other = clients.get((i + 1) % clients.size());
      threads.scheduleWithFixedDelay(() -> withPermits(1, () -> customer.step(client, other)),
          i * PACE_MS / all.size(), PACE_MS, TimeUnit.MILLISECONDS);
    }
  }

  /** Runs the task between the customers' steps. They keep their sessions. */
  void whileSilent(Runnable task) {
    withPermits(all.size(), task);
  }

  private void withPermits(int count, Runnable task) {
    permits.acquireUninterruptibly(count);
    try {
      task.run();
    } finally {
      permits.release(count);
    }
  }

  List<Integer> steps() {
    return all.stream().map(customer -> customer.steps).toList();
  }

  /** Waits until each customer has begun and finished a step, with its reads. */
  void awaitProgress() {
    List<Integer> before = steps();
    Patience.until(() -> assertThat(all).allSatisfy(customer -> assertThat(customer.steps)
        .as("the steps of %s", customer.name).isGreaterThan(before.get(all.indexOf(customer)) + 2)));
  }

  /** Checks what a restore has brought back. The customers go on from there, and so use their later keys again. */
  void goBackTo(Drill.Copy copy, SharedObjects client) {
    for (int i = 0; i < all.size(); i++) {
      Visitor customer = all.get(i);
      customer.steps = customer.storedSteps(client);
      assertThat(customer.steps).as("the restored steps of %s", customer.name)
          .isBetween(copy.least().get(i), copy.most().get(i) + 1); // the last may have been without an answer yet
    }
  }

  /** Lets each customer finish its step. */
  void stop() throws InterruptedException {
    threads.shutdown();
    assertThat(threads.awaitTermination(Patience.LONGEST.toSeconds(), TimeUnit.SECONDS)).as("the last steps").isTrue();
    clients.forEach(client -> Patience.await(client.close()));
  }

  void abandon() {
    if (threads != null) {
      threads.shutdown();
    }
  }
}
