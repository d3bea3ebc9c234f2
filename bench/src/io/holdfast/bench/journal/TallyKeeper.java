package io.holdfast.bench.journal;

import static io.holdfast.kit.Await.until;

import io.holdfast.actor.Actors;
import io.holdfast.bench.journal.DurableFields.Employee;
import io.holdfast.bench.journal.DurableFields.EmployeeView;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.SharedVerticle;
import io.holdfast.journal.JournalOptions;
import io.holdfast.types.SharedCounter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A host with its Java client in one JVM: adds to many actors or counters, one after the other, from one context. */
final class TallyKeeper implements Keeper {
  private static final int MADE_AT_ONCE = 256;

  private final Vertx vertx = Embedded.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final Host host;
  private final List<Supplier<Future<?>>> adds;
  private int next;

  /** @param kind {@code actors}, {@code senders}, {@code keys}, {@code counters} or {@code fields} */
  TallyKeeper(String kind, Path directory, int count) {
    host = Embedded.durable(vertx, new JournalOptions(directory));
    Embedded.join(vertx.deployVerticle(Actors.of(TallyActor.class)));
    SharedObjects objects = Embedded.join(SharedObjects.connect(vertx));
    adds = IntStream.range(0, count).mapToObj(key -> add(objects, kind, key, count)).toList();
    Fill.run(vertx, count, MADE_AT_ONCE, key -> adds.get(key).get());
  }

  private Supplier<Future<?>> add(SharedObjects objects, String kind, int key, int count) {
    if (kind.equals("counters")) {
      SharedCounter counter = objects.counter("counter-" + key);
      return () -> counter.add(1);
    } else if (kind.equals("fields")) {
      Embedded.join(vertx.deployVerticle(SharedVerticle.durable("employee-" + key, Employee.class, Employee::new)));
      EmployeeView employee = objects.existing(EmployeeView.class, "employee-" + key);
      return () -> employee.raise(1);
    }
    Tally tally = objects.actor(Tally.class, Integer.toString(key));
    if (kind.equals("keys")) { // each is new, and as random as a UUID
      return () -> objects.idempotent(tally, new UUID(ThreadLocalRandom.current().nextLong(),
          ThreadLocalRandom.current().nextLong()).toString()).add(1);
    }
    String other = Integer.toString((key + count / 2) % count);
    return kind.equals("senders") ? () -> tally.addAndSend(1, other) : () -> tally.add(1);
  }

  /** Loads the actors again that were unloaded while other contestants ran. */
  @Override
  public void wake() {
    if (host.actors().get(0).loaded() < host.actors().get(0).actors()) {
      Fill.run(vertx, adds.size(), MADE_AT_ONCE, key -> adds.get(key).get());
      finishRound();
    }
  }

  @Override
  public void keep(Runnable kept) {
    next = (next + 1) % adds.size();
    adds.get(next).get().onComplete(answer -> {
      if (answer.failed()) {
        throw new IllegalStateException(answer.cause());
      }
      kept.run();
    });
  }

  @Override
  public void run(Runnable begin) {
    context.runOnContext(onTheLoop -> begin.run());
  }

  @Override
  public void finishRound() {
    if (host.actors().get(0).waiting() > 0) {
      until("the delivery of all messages", () -> host.actors().get(0).waiting() == 0);
    }
    host.actors().get(0).lastFailure().ifPresent(failure -> {
      throw new IllegalStateException(failure.text());
    });
  }

  @Override
  public void close() {
    Embedded.join(host.stop());
    Embedded.join(vertx.close());
  }
}
