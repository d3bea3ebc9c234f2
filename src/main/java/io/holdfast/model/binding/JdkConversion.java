package io.holdfast.model.binding;

import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.Value;
import io.netty.util.NetUtil;
import java.io.File;
import java.math.MathContext;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.charset.Charset;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.util.BitSet;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * Converts a class of the JDK by way of a scalar that stands in for it, as text does for a {@code Path}. Reading a
 * value never touches a file or the network: a table that the JDK loads on demand is loaded with the conversion.
 *
 * <p>These classes are not among the {@link ScalarConversions}, because the checks of actors take every field of a
 * scalar type for data. A field that caches a {@code Path} or a {@code Charset} must pass them.
 *
 * @param read returns null, or throws, if the scalar stands for no object
 */
@ApiStatus.Internal
public record JdkConversion<T, S>(Class<T> type, Class<S> scalar, String expects, Function<T, S> write,
    Function<S, T> read) implements Conversion {
  /** Their objects are of subclasses that the JDK keeps to itself. */
  private static final List<Class<?>> ABSTRACT = List.of(Path.class, Charset.class, TimeZone.class);

  /** Returns null if the class has none. */
  public static JdkConversion<?, ?> of(Class<?> type) {
    return switch (type.getName()) {
      case "java.util.BitSet" -> new JdkConversion<>(BitSet.class, byte[].class, "bytes, with the lowest bit first",
          BitSet::toByteArray, BitSet::valueOf);
      case "java.nio.file.Path" -> text(Path.class, "a path as text", JdkConversion::pathText, Path::of);
      case "java.io.File" -> text(File.class, "a path as text", File::getPath, File::new);
      case "java.math.MathContext" -> text(MathContext.class, "text, such as precision=7 roundingMode=HALF_EVEN",
          MathContext::toString, MathContext::new);
      case "java.util.Currency" -> text(Currency.class, "a currency code, such as " + Currency.getInstance("EUR"),
          Currency::getCurrencyCode, Currency::getInstance);
      case "java.util.TimeZone" -> text(TimeZone.class, "a time zone, such as " + zone("Europe/Paris").getID(),
          JdkConversion::zoneText, JdkConversion::zone);
      case "java.nio.charset.Charset" -> text(Charset.class, "the name of a charset, such as UTF-8", Charset::name,
          KnownCharsets.BY_NAME::get);
      case "java.net.InetAddress" -> address(InetAddress.class, "192.0.2.1");
      case "java.net.Inet4Address" -> address(Inet4Address.class, "192.0.2.1");
      case "java.net.Inet6Address" -> address(Inet6Address.class, "2001:db8::1");
      case "java.sql.Timestamp" -> SqlTimes.TIMESTAMP;
      case "java.sql.Date" -> SqlTimes.DATE;
      case "java.sql.Time" -> SqlTimes.TIME;
      default -> null;
    };
  }

  /** The same for a class that is only written, which may be the class of an object at run time. */
  static JdkConversion<?, ?> toWrite(Class<?> type) {
    return !RemoteTypes.isOfJdk(type) ? null
        : of(ABSTRACT.stream().filter(base -> base.isAssignableFrom(type)).findFirst().orElse(type));
  }

  @Override
  public Object toJava(Value value) {
    S given = scalar.cast(ScalarConversions.of(scalar).toJava(value));
    T object;
    try {
      object = read.apply(given);
    } catch (RuntimeException unfit) { // the classes disagree about which
      throw Conversion.not(value);
    }
    if (object == null) {
      throw Conversion.not(value);
    }
    return object;
  }

  @Override
  public Value toValue(Object object) {
    return object == null ? Value.none() : ScalarConversions.of(scalar).toValue(write.apply(type.cast(object)));
  }

  private static <T> JdkConversion<T, String> text(Class<T> type, String expects, Function<T, String> write,
      Function<String, T> read) {
    return new JdkConversion<>(type, String.class, expects, write, read);
  }

  private static String pathText(Path path) {
    if (path.getFileSystem() != FileSystems.getDefault()) {
      throw new IllegalArgumentException("a Path outside the default file system cannot be a value; use its URI");
    }
    return path.toString();
  }

  private static TimeZone zone(String id) {
    TimeZone zone = TimeZone.getTimeZone(id);
    return zone.getID().equals("GMT") && !id.equals("GMT") ? null : zone; // the JDK's answer to any unknown id
  }

  private static String zoneText(TimeZone zone) {
    if (!zone.hasSameRules(zone(zone.getID()))) {
      throw new IllegalArgumentException("a TimeZone with custom rules cannot be a value; use a ZoneId");
    }
    return zone.getID();
  }

  /** Netty parses only numeric addresses. {@code InetAddress.getByName} would look up any other text. */
  private static <T extends InetAddress> JdkConversion<T, String> address(Class<T> type, String example) {
    Function<String, T> read = text -> text.contains("%") ? null
        : type.cast(NetUtil.createInetAddressFromIpAddressString(text));
    return text(type, "an IP address, such as " + addressText(read.apply(example)), JdkConversion::addressText,
        read);
  }

  private static String addressText(InetAddress address) {
    if (address instanceof Inet6Address scoped && scoped.getScopeId() != 0) {
      throw new IllegalArgumentException("an IP address with a scope is valid on only one machine, so it cannot be a "
          + "value; use the text of getHostAddress()");
    }
    return NetUtil.toAddressString(address);
  }

  /** {@code Charset.forName} would search the class path for each unknown name. */
  private static final class KnownCharsets {
    static final Map<String, Charset> BY_NAME = Charset.availableCharsets();
  }

  /** In a class of their own, because a runtime may lack the module {@code java.sql}. */
  private static final class SqlTimes {
    static final JdkConversion<?, ?> TIMESTAMP = as(Timestamp.class, Instant.class, Timestamp::toInstant, instant -> {
      Timestamp time = new Timestamp(instant.toEpochMilli()); // Timestamp.from overflows silently
      time.setNanos(instant.getNano());
      return time;
    });
    static final JdkConversion<?, ?> DATE = as(Date.class, LocalDate.class, Date::toLocalDate, Date::valueOf);
    // The JDK's own conversions drop the milliseconds.
    static final JdkConversion<?, ?> TIME = as(Time.class, LocalTime.class,
        time -> time.toLocalTime().with(ChronoField.MILLI_OF_SECOND, Math.floorMod(time.getTime(), 1000)),
        local -> new Time(Time.valueOf(local).getTime() + local.get(ChronoField.MILLI_OF_SECOND)));

    private static <T, S> JdkConversion<T, S> as(Class<T> type, Class<S> scalar, Function<T, S> write,
        Function<S, T> read) {
      return new JdkConversion<>(type, scalar, ScalarConversions.of(scalar).expects(), write, read);
    }
  }
}
