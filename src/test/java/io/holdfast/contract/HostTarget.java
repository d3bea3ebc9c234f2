package io.holdfast.contract;

import static io.holdfast.kit.Await.await;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.KeepingJournal;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Wait;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.MessagePage;
import io.holdfast.overview.StoredState;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs a case on a host of its own. The code is in the host, or in a Python worker. */
final class HostTarget implements ActorTarget {
  private static final int LONGEST_PAUSE_MS = 50;
  private static final int MOST_POLLS = 40_000 / LONGEST_PAUSE_MS;

  private final String actor;
  private final boolean asKeys;
  private final KeepingJournal journal = new KeepingJournal(); // one on disk takes a second to start
  private final PuppetProcess worker; // null if the code is in the host
  private final PuppetTasks tasks = new PuppetTasks();
  private Vertx vertx;
  private Host host;
  private SharedObjects objects;

  HostTarget(String actor, PuppetProcess worker) {
    this(actor, worker, false);
  }

  /** @param asKeys whether the code in the host is a plain class, in place of an actor's */
  HostTarget(String actor, PuppetProcess worker, boolean asKeys) {
    this.actor = actor;
    this.asKeys = asKeys;
    this.worker = worker;
    start(1);
  }

  private void start(int version) {
    vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
    if (asKeys) {
      PuppetKey.deployments(version, tasks).forEach(each -> await(vertx.deployVerticle(each)));
    } else if (worker == null) {
      await(vertx.deployVerticle(PuppetActor.classes(version, tasks)));
    }
    host = await(Host.start(vertx, new HostOptions().setJournal(journal)));
    objects = await(SharedObjects.connect(vertx));
    if (worker != null) {
      await(host.create("pool", "workers", DictValue.of()));
      Bridge bridge = await(Bridge.start(host,
          new BridgeOptions(ContractHost.KEY.getBytes(StandardCharsets.US_ASCII)).setAddress("127.0.0.1", 0)));
      worker.call("attach", "127.0.0.1:" + bridge.port(), ContractHost.KEY, version);
    }
  }

  private void stop() {
    try {
      if (worker != null) {
        worker.call("detach");
      }
      await(host.stop());
    } finally {
      await(vertx.close());
    }
  }

  @Override
  public Object call(String name, String operation, List<Object> actions) {
    Puppet proxy = objects.within(objects.actor(Puppet.typeOf(name), Puppet.keyOf(name)), Duration.ofMinutes(1));
    return await(Puppet.call(proxy, operation, actions));
  }

  @Override
  public Object callWithKey(String key, String operation, List<Object> actions) {
    Puppet proxy = objects.idempotent(objects.actor(Puppet.typeOf(actor), Puppet.keyOf(actor)), key);
    return await(Puppet.call(proxy, operation, actions));
  }

  private StoredState state() {
    return await(objects.host().actorState(actor, Optional.empty(), Wait.none()));
  }

  @Override
  public boolean isDeleted() {
    return state().state().isEmpty() && !await(objects.describe(actor)).get("reminders").truth();
  }

  @Override
  public long outbox() {
    return host.actors().stream().filter(use -> actor.startsWith(use.type() + "/")).mapToLong(HostTarget::outboxOf)
        .sum();
  }

  static long outboxOf(ActorUse use) {
    return use.waiting() + use.tasks().stream().mapToLong(each -> each.open()).sum();
  }

  private List<FailedMessage> listed() {
    List<FailedMessage> all = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent();) {
      MessagePage page = await(objects.host().failedMessages("", after.get(), 1_000));
      all.addAll(page.messages());
      after = page.next();
    }
    return ActorTarget.failedFirst(all);
  }

  /** What waits may be missing from the list while it is tried again. */
  private FailedMessage listed(int index) {
    List<FailedMessage> all = listed();
    for (int polls = 0; all.size() <= index && pause(polls); polls++) {
      all = listed();
    }
    return all.get(index);
  }

  @Override
  public List<Object> failed() {
    return listed().stream().map(ActorTarget::shown).toList();
  }

  @Override
  public void retry(int index) {
    FailedMessage message = listed(index);
    await(objects.host().retryMessages(message.actor(), message.id()));
  }

  @Override
  public void discard(int index) {
    FailedMessage message = listed(index);
    // A message stays if its target is running it just now.
    for (int polls = 0; await(objects.host().discardMessages(message.actor(), message.id(), false)) == 0; polls++) {
      if (!pause(polls)) {
        throw new AssertionError("the host does not discard " + message);
      }
    }
  }

  @Override
  public void mend(List<Object> notes) {
    await(objects.host().mendState(actor, state().number(),
        List.of(Value.list(Value.of("notes"), JavaValues.toValue(notes))), Optional.empty(), Optional.empty(), false));
  }

  @Override
  public void createQueue(String name) {
    if (host.has(name)) {
      await(objects.drop(name));
    }
    await(host.create("queue", name, DictValue.of()));
  }

  @Override
  public void shutDownQueue(String name) {
    await(objects.call(name, "shutdown"));
  }

  @Override
  public Object items(String queue) {
    return JavaValues.toJava(await(objects.call(queue, "peek_many", 10_000)));
  }

  @Override
  public List<Object> attempts() {
    return worker == null ? tasks.attempts() : PuppetActor.list(worker.call("attempts"));
  }

  @Override
  public void report(int attempt, List<Object> actions) {
    if (worker == null) {
      tasks.report(attempt, actions);
    } else {
      worker.call("report", attempt, actions);
    }
  }

  @Override
  public void finish(int attempt, Object result) {
    if (worker == null) {
      tasks.finish(attempt, result);
    } else {
      worker.call("finish", attempt, result);
    }
  }

  @Override
  public void restart(int version) {
    stop();
    start(version);
  }

  @Override
  public void advance(long ms) {
    throw new AssertionError("no case can move the clock of a host; let this one skip the hosts");
  }

  @Override
  public boolean pause(int polls) {
    await(vertx.timer(Math.min(2 + 2L * polls, LONGEST_PAUSE_MS)));
    return polls < MOST_POLLS;
  }

  @Override
  public void close() {
    stop();
    if (worker != null) {
      worker.call("forget_attempts");
    }
  }
}
