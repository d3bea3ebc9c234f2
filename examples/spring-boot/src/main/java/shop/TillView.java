package shop;

import io.vertx.core.Future;
import java.util.function.Consumer;

/** How callers see the {@link Till}. */
public interface TillView {
  Future<Long> sell(String sku);

  Future<Void> listen(Consumer<Long> listener);
}
