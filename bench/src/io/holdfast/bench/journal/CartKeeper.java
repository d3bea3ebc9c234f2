package io.holdfast.bench.journal;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Entries;
import io.holdfast.bench.journal.CartState.Line;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.journal.JournalOptions;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** A host with its Java client in one JVM, which calls carts one after the other. */
public final class CartKeeper implements Keeper {
  private static final int FILLED_AT_ONCE = 8;

  /** Each operation returns the total. */
  @SharedType("cart")
  public interface Cart {
    Future<Long> fill(int inState, int inEntries);

    Future<Long> count();

    Future<Long> replaceOne();

    Future<Long> replaceAll();

    Future<Long> replaceEntry(int index);

    @Operation(reads = true)
    Future<Long> total();
  }

  /** The actor that is measured. */
  public static final class CartActor extends Actor<CartState> implements Cart {
    private final Entries<Integer, Line> lines = entries("lines", Integer.class, Line.class);

    @Override
    protected CartState initial() {
      return CartState.of(0);
    }

    @Override
    public Future<Long> fill(int inState, int inEntries) {
      IntStream.range(0, inEntries).forEach(index -> lines.put(index, Line.of(index)));
      return become(CartState.of(inState));
    }

    @Override
    public Future<Long> count() {
      return become(state().withNextTotal());
    }

    @Override
    public Future<Long> replaceOne() {
      return become(state().withOneLineReplaced());
    }

    @Override
    public Future<Long> replaceAll() {
      return become(state().withAllLinesReplaced());
    }

    @Override
    public Future<Long> replaceEntry(int index) {
      return lines.get(index).compose(line -> {
        lines.put(index, line.more());
        return count();
      });
    }

    @Override
    public Future<Long> total() {
      return Future.succeededFuture(state().total());
    }

    private Future<Long> become(CartState next) {
      setState(next);
      return total();
    }
  }

  private final Vertx vertx = Embedded.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final Host host;
  private final List<Cart> carts;
  private CartWork work;
  private int calls;

  CartKeeper(Path directory) {
    host = Embedded.durable(vertx, new JournalOptions(directory));
    Embedded.join(vertx.deployVerticle(Actors.of(CartActor.class)));
    SharedObjects objects = Embedded.join(SharedObjects.connect(vertx));
    carts = IntStream.range(0, CartWork.MOST_CARTS).mapToObj(key -> objects.actor(Cart.class, "" + key)).toList();
  }

  @Override
  public void prepare(String row) {
    work = CartWork.parse(row);
    boolean isInState = work.kind().change != null;
    Fill.run(vertx, carts.size(), FILLED_AT_ONCE, key -> {
      int lines = key < work.carts() ? work.lines() : 0;
      return carts.get(key).fill(isInState ? lines : 0, isInState ? 0 : lines);
    });
  }

  @Override
  public void keep(Runnable kept) {
    Cart cart = carts.get(++calls % work.carts());
    Future<Long> call = switch (work.kind()) {
      case NUMBER -> cart.count();
      case RECORD -> cart.replaceOne();
      case ALL -> cart.replaceAll();
      case READ -> cart.total();
      case ENTRY -> cart.replaceEntry(calls / work.carts() * 31 % work.lines());
    };
    call.onComplete(answer -> {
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
  public void close() {
    Embedded.join(host.stop());
    Embedded.join(vertx.close());
  }
}
