package io.holdfast.server;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.server.settings.LogLevels;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Reads the settings again while the host runs, and applies those that need no restart. If one is wrong, all stay as
 * they are. The log says what has changed, and what waits for a restart.
 */
final class SettingsReload {
  /** What applies at once. */
  static final Set<Setting> AT_ONCE = EnumSet.of(Setting.DECLARE, Setting.OBJECTS, Setting.SESSIONS,
      Setting.LONGEST_LEASE, Setting.PARKED_CALLS, Setting.QUEUED_CALLS, Setting.IDEMPOTENCY, Setting.CONNECTIONS,
      Setting.PYTHON_CONNECTIONS, Setting.HTTP_CONNECTIONS, Setting.QUOTAS, Setting.LOG_LEVELS, Setting.DURABLE_BYTES);
  /** These apply at once, too, unless TLS or client certificates are switched on or off. */
  private static final Set<Setting> TLS = EnumSet.of(Setting.TLS_CERTIFICATE, Setting.TLS_KEY, Setting.TLS_CLIENT_CA);
  private static final Logger log = LogLevels.logger("SettingsReload");

  private final Settings first;
  private final Supplier<Settings> again;
  private final Terminal terminal;
  private final Vertx vertx;
  private final BiFunction<Settings, ServeInput, Future<Void>> use;
  private Future<?> latest = Future.succeededFuture(); // guarded by this

  /**
   * @param first the settings of the start
   * @param again reads them once more; may block
   * @param use applies them
   */
  SettingsReload(Settings first, Supplier<Settings> again, Terminal terminal, Vertx vertx,
      BiFunction<Settings, ServeInput, Future<Void>> use) {
    this.first = first;
    this.again = again;
    this.terminal = terminal;
    this.vertx = vertx;
    this.use = use;
  }

  /** Callable from any thread. Two runs do not overlap. @return the changed settings that need a restart */
  synchronized Future<List<String>> run() {
    Future<List<String>> next = latest.transform(over -> OwnThreads.HOST.run(vertx, this::read))
        .compose(applied -> applied).onSuccess(waiting -> log.info("the settings were read again and apply"))
        .recover(wrong -> {
          String why = "the settings were read again and cannot be used: " + wrong.getMessage();
          log.error("{}", why);
          return Future.failedFuture(new BadArguments(why));
        });
    latest = next;
    return next;
  }

  private Future<List<String>> read() {
    Settings now = again.get();
    ServeInput input = ServeInput.read(now, terminal);
    EnumSet<Setting> atOnce = EnumSet.copyOf(AT_ONCE);
    if (TLS.stream().allMatch(file -> (first.value(file) == null) == (now.value(file) == null))) {
      atOnce.addAll(TLS);
    }
    List<String> waiting = EnumSet.complementOf(atOnce).stream()
        .filter(setting -> !Objects.equals(first.value(setting), now.value(setting))).map(Setting::key).toList();
    waiting.forEach(key -> log.warn("{} has changed; the new value applies after a restart", key));
    return use.apply(now.keeping(first, atOnce), input)
        .map(now.embedding().isEmpty() ? waiting : List.of("any change of the verticle's config")); // it cannot be read
  }
}
