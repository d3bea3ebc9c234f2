package io.holdfast.bench.journal;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Carts in persistent actors of Pekko, which store each new state as JSON. Needs the classes of bench/pekko. */
final class PekkoCartKeeper implements Keeper {
  private final AutoCloseable actors;
  private final Method store;
  private final CartState[] states = new CartState[CartWork.MOST_CARTS]; // in a round, only its actor uses each
  private final AtomicInteger calls = new AtomicInteger();
  private CartWork work;

  PekkoCartKeeper(Path directory) throws ReflectiveOperationException {
    actors = (AutoCloseable) PekkoKeeper.start(directory, states.length, true);
    store = actors.getClass().getMethod("store", int.class, Supplier.class, Runnable.class);
  }

  @Override
  public void prepare(String row) {
    work = CartWork.parse(row);
    Arrays.setAll(states, cart -> CartState.of(cart < work.carts() ? work.lines() : 0));
  }

  @Override
  public void keep(Runnable kept) {
    int cart = calls.getAndIncrement() % work.carts();
    Supplier<byte[]> change = () -> {
      CartState before = states[cart];
      states[cart] = work.kind().change.apply(before);
      return states[cart] == before ? null : LargeStates.json(states[cart]);
    };
    try {
      store.invoke(actors, cart, change, kept);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws Exception {
    actors.close();
  }
}
