package io.holdfast.bench;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Await;
import io.holdfast.kit.HeapUse;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The heap of a host before and after many listeners and children. Half of the listeners are removed, and the others
 * end with their sessions. The clients are in the same JVM, so what they keep counts, too.
 *
 * <pre>java … io.holdfast.bench.ReferenceMemory COUNT</pre>
 */
public final class ReferenceMemory {
  private static final int AT_ONCE = 500;

  public interface Ticket {
    Future<Void> close();
  }

  public interface DeskView {
    Future<Ticket> join(Handler<String> listener);

    Future<Void> leave(Handler<String> listener);

    Future<Integer> size();
  }

  public static final class Desk {
    private final List<Handler<String>> listeners = new ArrayList<>();

    public Ticket join(Handler<String> listener) {
      listeners.add(listener);
      listener.handle("welcome");
      return () -> Future.succeededFuture(listener).mapEmpty();
    }

    public void leave(Handler<String> listener) {
      listeners.remove(listener);
    }

    public int size() {
      return listeners.size();
    }
  }

  private ReferenceMemory() {
  }

  public static void main(String[] arguments) {
    int count = Integer.parseInt(arguments[0]);
    Vertx vertx = Vertx.vertx();
    vertx.deployVerticle(SharedVerticle.ofPlain("desk", new Desk())).await();
    SharedObjects lasting = SharedObjects.connect(vertx).await();
    long before = heapAfter(lasting, 8 * AT_ONCE); // loads the classes
    long after = heapAfter(lasting, count);
    System.out.printf(Locale.ROOT, "heap before and after %,d listeners and children: %,d KB and %,d KB%n", count,
        before >> 10, after >> 10);
    vertx.close().await();
  }

  private static long heapAfter(SharedObjects lasting, int count) {
    for (int made = 0; made < count; made += 2 * AT_ONCE) {
      SharedObjects brief = lasting.openAnother(0).await();
      visit(lasting.existing(DeskView.class, "desk"), true);
      visit(brief.existing(DeskView.class, "desk"), false);
      brief.close().await();
    }
    Await.until("the ended listeners are removed", () -> lasting.existing(DeskView.class, "desk").size().await() == 0);
    HeapUse.usedHeap();
    lasting.describe("desk").await(); // the object forgets collected listeners now, instead of within 20 s
    return HeapUse.usedHeap();
  }

  private static void visit(DeskView desk, boolean leaves) {
    Future.all(Stream.<Handler<String>>generate(() -> new StringBuilder()::append).limit(AT_ONCE)
        .map(listener -> desk.join(listener).compose(Ticket::close)
            .compose(closed -> leaves ? desk.leave(listener) : Future.succeededFuture())).toList()).await();
  }
}
