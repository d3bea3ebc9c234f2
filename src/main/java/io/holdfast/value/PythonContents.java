package io.holdfast.value;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** The contents of instances of Python's library, for readers that have none of its classes. */
@ApiStatus.Internal
public final class PythonContents {
  private static final int BYTES_OF_DATE = 4;
  private static final int BYTES_OF_TIME = 6;

  private PythonContents() {
  }

  /** Returns a collection for a collection, text for a decimal, a path and the like, and else the instance itself. */
  public static Value of(ForeignValue foreign) {
    if (!foreign.language().equals(PythonData.PYTHON)) {
      return foreign;
    } else if (PythonLiteral.isOne(foreign.type()) && foreign.parts() instanceof StringValue text) {
      return text;
    } else if (PythonData.bytes(foreign) != null) {
      return PythonData.bytes(foreign);
    }
    Map<Value, Value> entries = PythonData.entries(foreign);
    List<Value> items = PythonData.items(foreign);
    if (entries != null || items != null) {
      return entries != null ? new DictValue(entries) : new ListValue(items);
    }
    PythonInstance instance = PythonInstance.of(foreign);
    Value contents = instance == null ? null : instance.name().matches("pathlib\\.(_local\\.)?(Pure)?PosixPath")
        ? path(instance.arguments()) : time(instance, true);
    return contents != null ? contents : ForeignValue.plain(foreign);
  }

  private static Value path(List<Value> parts) {
    StringBuilder path = new StringBuilder();
    for (Value part : parts) {
      if (!(part instanceof StringValue text)) {
        return null;
      }
      path.append(path.isEmpty() || path.charAt(path.length() - 1) == '/' ? "" : "/").append(text.value());
    }
    return Value.of(path.isEmpty() ? "." : path.toString());
  }

  /** The same for all times that Python may take for equal; null if it is no time, or one that needs no such thing. */
  static Value instant(PythonInstance instance) {
    Value time = time(instance, false); // Python's == never looks at the fold
    if (!(time instanceof StringValue text)) {
      return time;
    } else if (instance.arguments().size() == 1 || !text.value().matches(".*[Z+-].*")) {
      return null;
    }
    OffsetTime clock = OffsetTime.parse(text.value());
    return Value.tuple(Value.of(instance.name()), Value.of(clock.toLocalTime().toNanoOfDay()
        - Duration.ofSeconds(clock.getOffset().getTotalSeconds()).toNanos()));
  }

  /** A time stays an instance if it has a zone with a name, or is in the second of two equal hours. */
  private static Value time(PythonInstance instance, boolean heedsFold) {
    boolean hasDate = instance.is("datetime.datetime", 1, 2);
    List<Value> arguments = instance.arguments();
    if (!hasDate && !instance.is("datetime.time", 1, 2) || !(arguments.get(0) instanceof BytesValue state)
        || state.value().length != (hasDate ? BYTES_OF_DATE : 0) + BYTES_OF_TIME) {
      return null;
    }
    byte[] bytes = state.value().clone();
    int folded = hasDate ? 2 : 0; // The highest bit of this byte marks the second hour.
    boolean isSecond = heedsFold && bytes[folded] < 0;
    bytes[folded] &= 0x7f;
    try {
      ZoneId zone = arguments.size() == 1 ? null : zone(arguments.get(1));
      LocalTime clock = PythonLiteral.time(bytes, bytes.length - BYTES_OF_TIME);
      if (!hasDate) {
        return Value.of((zone instanceof ZoneOffset offset ? clock.atOffset(offset) : clock).toString());
      }
      LocalDateTime local = PythonLiteral.date(bytes).atTime(clock);
      if (zone == null) {
        return new DateTimeValue(local, null);
      }
      ZonedDateTime zoned = isSecond ? local.atZone(zone).withLaterOffsetAtOverlap() : local.atZone(zone);
      return new DateTimeValue(zoned.toLocalDateTime(), zoned.getOffset());
    } catch (DateTimeException | IllegalArgumentException | ArithmeticException unknown) {
      return null;
    }
  }

  /** Throws a {@link DateTimeException} unless it is a {@code timezone}, a {@code ZoneInfo}, or pydantic's. */
  private static ZoneId zone(Value zone) {
    PythonInstance fixed = PythonInstance.of(zone);
    if (fixed != null && fixed.is("datetime.timezone", 1, 2)
        && PythonLiteral.toJava(fixed.arguments().get(0)) instanceof Duration offset) {
      return ZoneOffset.ofTotalSeconds(Math.toIntExact(offset.toSeconds()));
    } else if (fixed != null && fixed.is("pydantic_core._pydantic_core.TzInfo", 1, 1)
        && fixed.arguments().get(0) instanceof IntValue seconds) {
      return ZoneOffset.ofTotalSeconds(Math.toIntExact(seconds.value()));
    }
    // A ZoneInfo is pickled as a call of one of its methods, with its key as the first argument.
    List<Value> parts = PythonInstance.parts(zone);
    if (parts != null && parts.size() > 2 && parts.get(2) instanceof TupleValue arguments
        && !arguments.items().isEmpty() && arguments.items().get(0) instanceof StringValue key) {
      return ZoneId.of(key.value());
    }
    throw new DateTimeException("the zone is of an unknown class");
  }
}
