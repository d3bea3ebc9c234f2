package io.holdfast.cli.serve;

import io.holdfast.server.settings.Terminal;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The systemd that has started this process, if one has. Thread-safe. */
final class Systemd {
  private static final String SOCKET = "NOTIFY_SOCKET"; // set for services with Type=notify
  /** A start that makes no progress for so long has failed. */
  private static final long EXTENSION_US = TimeUnit.MINUTES.toMicros(15);
  /** Each message takes a process. */
  private static final long TELL_EVERY_NS = TimeUnit.SECONDS.toNanos(10);

  private final Terminal terminal;
  private final LongSupplier nanos;
  private long nextNs;
  private boolean isReachable;

  Systemd(Terminal terminal, LongSupplier nanos) {
    this.terminal = terminal;
    this.nanos = nanos;
    nextNs = nanos.getAsLong();
    isReachable = terminal.environment().containsKey(SOCKET);
  }

  /** The start has got further, so it needs more time. May block. */
  synchronized void tellProgress(String status) {
    if (nanos.getAsLong() - nextNs >= 0) {
      nextNs = nanos.getAsLong() + TELL_EVERY_NS;
      tell("EXTEND_TIMEOUT_USEC=" + EXTENSION_US, "--status=" + status);
    }
  }

  /** Completes the start of the service. */
  synchronized void tellReady() {
    tell("--ready", "--status=");
  }

  private void tell(String... arguments) {
    try {
      if (isReachable) {
        List<String> command = Stream.concat(Stream.of("systemd-notify"), Stream.of(arguments)).toList();
        new ProcessBuilder(command).redirectOutput(Redirect.DISCARD).redirectError(Redirect.INHERIT).start();
      }
    } catch (IOException e) {
      isReachable = false;
      terminal.say("cannot run systemd-notify (" + e.getMessage() + "), so systemd does not know when this host is "
          + "ready; install it, or set Type=exec in the unit");
    }
  }
}
