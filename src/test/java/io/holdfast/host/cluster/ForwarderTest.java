package io.holdfast.host.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.HostOptions;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.Transport;
import io.holdfast.host.objects.ObjectPlaces;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Other threads add calls at any moment of the core's work, which the simulation cannot show. */
class ForwarderTest {
  /** Its time stands still, so no timer fires. */
  private static final class SteppedCore implements Scheduler {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean isCurrent = true;

    @Override
    public long nowMs() {
      return 0;
    }

    @Override
    public Timer after(long delayMs, Runnable action) {
      return () -> { };
    }

    @Override
    public void run(Runnable task) {
      tasks.add(task);
    }

    @Override
    public boolean isCurrent() {
      return isCurrent;
    }

    void onAnotherThread(Runnable steps) {
      isCurrent = false;
      steps.run();
      isCurrent = true;
    }

    void runTasks() {
      while (!tasks.isEmpty()) {
        tasks.remove().run();
      }
    }
  }

  private static final class SilentTransport implements Transport {
    @Override
    public Future<Void> listen(BiConsumer<String, Buffer> receiver) {
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> send(String node, Buffer message) {
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }
  }

  private final SteppedCore core = new SteppedCore();
  private final ObjectPlaces places = new ObjectPlaces("here", node -> true);
  private final NodeLink link = new NodeLink(new SilentTransport(), "here", node -> true, core);
  /** No name belongs to partition 1, so each call that goes on is routed anew. */
  private final Leadership leadership = new Leadership("here", 1, core);
  private final List<Call> routed = new ArrayList<>();
  private final Queue<Runnable> whileRouting = new ArrayDeque<>();
  private final Forwarder forwarder = new Forwarder(leadership, link, places, core,
      new Layouts(link, null, type -> false, (layout, publish) -> { }), this::route, () -> "no leader",
      new Peers(leadership, link, null, new HostOptions(), null, core, null, null), null);
  private final PromisedCall first = call();
  private final PromisedCall second = call();

  private static PromisedCall call() {
    return new PromisedCall(CallTarget.of("counter"), "get", Arguments.positional(), Caller.anonymous());
  }

  private void route(Call call) {
    routed.add(call);
    if (!whileRouting.isEmpty()) {
      core.onAnotherThread(whileRouting.remove());
    }
  }

  /** Else a steady stream of calls would go on in bursts, with the pause of a retry between them, for ever. */
  @Test
  void aCallThatQueuesUpWhileOthersGoOnFollowsWithoutAPause() {
    leadership.follow("leader");
    whileRouting.add(() -> forwarder.queueUp(second));
    forwarder.queueUp(first);
    core.runTasks();

    assertThat(routed).containsExactly(first, second);
    assertThat(forwarder.isIdle()).isTrue();
  }

  @Test
  void aCallBehindAMoveLeavesItsCancellationToTheNewNode() {
    forwarder.queueUp(first);
    forwarder.moves("counter", Promise.promise().future());
    forwarder.changeLeader("leader", () -> leadership.follow("leader"));
    first.cancel();
    core.runTasks();

    assertThat(first.answer().isComplete()).isFalse();
  }

  @Test
  void aCallThatWasRoutedBeforeAMoveStaysAheadOfThoseThatTheMoveHoldsBack() {
    assertThat(forwarder.holdsBack(first)).isFalse();
    forwarder.moves("counter", Promise.promise().future());
    places.remember("counter", "there");
    assertThat(forwarder.holdsBack(second)).isTrue();
    forwarder.toNode("there", first);

    assertThat(link.hasCalls()).as("the first call is sent").isTrue();
  }
}
