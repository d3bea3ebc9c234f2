package io.holdfast.server;

import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.object.Clock;
import io.holdfast.server.settings.LogLevels;
import io.vertx.core.Future;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Makes declared objects when their partition runs again, so that it holds up neither a start nor other objects. */
final class PostponedObjects {
  static final long RETRY_MS = 1_000;
  private static final Logger log = LogLevels.logger("PostponedObjects");

  private final Clock clock;
  private final Set<String> names = ConcurrentHashMap.newKeySet();

  PostponedObjects(Clock clock) {
    this.clock = clock;
  }

  /**
   * Makes the object now or later. Fails only if it is refused now for a reason that will not pass.
   *
   * @param runs whether its partition does; otherwise an attempt would wait for a leader
   */
  Future<Void> make(String name, boolean runs, Supplier<Future<Void>> attempt) {
    return (runs ? attempt.get() : Future.<Void>failedFuture(new Unavailable("its partition is stopped")))
        .recover(why -> {
          if (!mayPass(why)) {
            return Future.failedFuture(why);
          } else if (names.add(name)) {
            log.warn("the declared object '{}' will be made as soon as that is possible: {}", name, why.getMessage());
            retry(name, attempt);
          }
          return Future.succeededFuture();
        });
  }

  private void retry(String name, Supplier<Future<Void>> attempt) {
    clock.after(RETRY_MS, () -> attempt.get().onSuccess(made -> names.remove(name)).onFailure(why -> {
      if (mayPass(why)) {
        retry(name, attempt);
      } else {
        names.remove(name);
        log.warn("could not make the declared object '{}': {}", name, why.getMessage());
      }
    }));
  }

  private static boolean mayPass(Throwable why) {
    return why instanceof Unavailable || why instanceof Unknown || why instanceof ObjectGone;
  }
}
