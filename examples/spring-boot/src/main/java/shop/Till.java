package shop;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** A durable object. It runs on one replica at a time, and its fields are stored, except for the bean. */
public class Till {
  private final Prices prices;
  private final Set<Consumer<Long>> listeners = new HashSet<>();
  private long cents;

  Till(Prices prices) {
    this.prices = prices;
  }

  /** Returns the takings so far. */
  public long sell(String sku) {
    cents += prices.of(sku);
    listeners.forEach(listener -> listener.accept(cents));
    return cents;
  }

  /** Tells the listener the takings now, and after each sale. It may be passed again. */
  public void listen(Consumer<Long> listener) {
    listeners.add(listener);
    listener.accept(cents);
  }

  private void forget(Consumer<Long> listener) {
    listeners.remove(listener);
  }
}
