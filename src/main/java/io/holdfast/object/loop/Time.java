package io.holdfast.object.loop;

import io.holdfast.object.Clock;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/** The two times of a {@link Clock}, without its timers. Thread-safe. */
@ApiStatus.Internal
public record Time(LongSupplier monotonic, LongSupplier wall) {
  public static final Time MACHINE = new Time(() -> System.nanoTime() / 1_000_000, System::currentTimeMillis);

  public long nowMs() {
    return monotonic.getAsLong();
  }

  public long wallMs() {
    return wall.getAsLong();
  }
}
