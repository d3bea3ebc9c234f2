package io.holdfast.actor.host;

import io.holdfast.actor.rate.LocalPacer;
import io.holdfast.actor.rate.Pacer;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * The leader of partition 0 keeps the paces of the whole cluster. Requests go there in batches, and in their order. A
 * request that arrives twice only wastes its slots.
 */
final class ClusterPacer extends Pacer {
  private static final int LARGEST_BATCH = 1_000;
  private static final int MOST_BATCHES_UNDER_WAY = 4;

  @Message.Topic("tasks.pace")
  private record PaceRequests(List<PaceRequest> all) implements Message<List<PaceAnswer>> { }

  /** A host that misses it learns the same when one of its own tasks is throttled. */
  @Message.Topic("tasks.throttled")
  private record GroupThrottled(String group) implements Message<Void> { }

  private record Unsent(PaceRequest request, Promise<PaceAnswer> answer) { }

  private final Directory directory;
  private final Scheduler clock;
  private final LocalPacer here;
  private final Queue<Unsent> unsent = new ArrayDeque<>(); // this and the next: only on the core's thread
  private int underWay;

  ClusterPacer(Directory directory, Scheduler clock) {
    this.directory = directory;
    this.clock = clock;
    here = new LocalPacer(clock);
    directory.answerAsLeader(PaceRequests.class, partition -> (from, requests) -> answerHere(requests));
    directory.answer(GroupThrottled.class, (from, said) -> Future.succeededFuture(beginPacing(said.group)).mapEmpty());
  }

  private Future<List<PaceAnswer>> answerHere(PaceRequests requests) {
    return Future.succeededFuture(requests.all.stream().map(here::answer).toList());
  }

  @Override
  public Future<PaceAnswer> ask(PaceRequest request) {
    return directory.decides() ? here.ask(request) : clock.ask(() -> Future.future(answer -> {
      unsent.add(new Unsent(request, answer));
      send();
    }));
  }

  private void send() {
    if (unsent.isEmpty() || underWay == MOST_BATCHES_UNDER_WAY) {
      return;
    }
    List<Unsent> batch = Stream.generate(unsent::remove).limit(Math.min(unsent.size(), LARGEST_BATCH)).toList();
    PaceRequests requests = new PaceRequests(batch.stream().map(Unsent::request).toList());
    underWay++;
    clock.here(directory.askLeader(0, requests)).onComplete(done -> {
      underWay--;
      for (int i = 0; i < batch.size(); i++) {
        batch.get(i).answer.complete(done.succeeded() ? done.result().get(i) : null, done.cause());
      }
      send();
    });
  }

  @Override
  protected void tellOtherHosts(String group) {
    directory.otherHosts().forEach(host -> directory.ask(host, new GroupThrottled(group)));
  }
}
