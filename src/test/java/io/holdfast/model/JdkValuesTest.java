package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.type.TypeBindings;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.Conversions.TypeUse;
import io.holdfast.model.binding.checks.CopyCheck;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.io.File;
import java.io.OutputStream;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.MathContext;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.EventListener;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JDK's classes of data, and the types in the signatures of its collections, are values. */
class JdkValuesTest {
  record Samples<T extends Comparable<? super T>>(CharSequence text, Number number, Iterable<String> iterable,
      char[] chars, float[] floats, OptionalLong whole, OptionalDouble real, NavigableSet<String> set,
      NavigableMap<String, Integer> map, ConcurrentNavigableMap<String, Integer> concurrent, T variable,
      Map<? extends T, ? super T> wildcards, Map.Entry<String, Integer> pair, Set<Map.Entry<String, Long>> pairs,
      EnumSet<DayOfWeek> days, EnumMap<DayOfWeek, Long> hours,
      BitSet bits, Currency currency, Path path, File file, Map<Path, Currency> byPath, Charset charset, TimeZone zone,
      MathContext precision, InetAddress address, Timestamp timestamp, java.sql.Date day, Time time) {
  }

  private static final Samples<String> SAMPLES = new Samples<>("a", 1.5, List.of("a"), new char[] {'a'},
      new float[] {0.1f}, OptionalLong.of(1), OptionalDouble.empty(), new TreeSet<>(Set.of("a", "b")),
      new TreeMap<>(Map.of("a", 1)), new ConcurrentSkipListMap<>(Map.of("a", 1)), "a", Map.of("a", "b"),
      Map.entry("a", 1), new TreeMap<>(Map.of("a", 1L)).entrySet(),
      EnumSet.of(DayOfWeek.MONDAY), new EnumMap<>(Map.of(DayOfWeek.FRIDAY, 6L)), BitSet.valueOf(new long[] {5, 1}),
      Currency.getInstance("CHF"), Path.of("a", "..", "b"), new File("a"),
      Map.of(Path.of("a"), Currency.getInstance("EUR")), StandardCharsets.UTF_16, TimeZone.getTimeZone("Asia/Tokyo"),
      MathContext.DECIMAL64, InetAddress.getLoopbackAddress(), Timestamp.valueOf("1969-01-31 12:00:00.123456789"),
      java.sql.Date.valueOf("2026-01-31"), new Time(Time.valueOf("12:00:01").getTime() + 7));

  private static Conversion of(TypeUse use, Type type) {
    return new Conversions(use).of(type, TypeBindings.emptyBindings());
  }

  static RecordComponent[] samples() {
    return Samples.class.getRecordComponents();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void eachHasOneFormInEveryUseAndComesBackTheSame(RecordComponent sample) throws Exception {
    Object object = sample.getAccessor().invoke(SAMPLES);
    for (TypeUse use : TypeUse.values()) {
      Value value = of(use, sample.getGenericType()).toValue(object);
      assertThat(value).isEqualTo(JavaValues.toValue(object));
      Object copy = of(use == TypeUse.PLAIN_RESULT ? TypeUse.ANY : use, sample.getGenericType())
          .toJava(ValueJson.fromText(ValueJson.toText(value)));
      assertThat(copy).isInstanceOf(sample.getType());
      assertThat(CopyCheck.between(object, copy).losses()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      java.net.InetAddress     | "localhost"
      java.net.InetAddress     | "::1%lo"
      java.net.Inet4Address    | "::1"
      java.util.Currency       | "EURO"
      java.util.TimeZone       | "Europe/Atlantis"
      java.nio.charset.Charset | "sun.nio.cs.UTF_8"
      java.nio.file.Path       | 7
      java.sql.Timestamp       | "+1000000000-01-01T00:00:00Z"
      java.util.BitSet         | [2147483647]
      java.util.Map$Entry      | [1, 2, 3]
      """)
  void aValueThatStandsForNoObjectIsRefused(Class<?> type, String json) {
    assertThatIllegalArgumentException().isThrownBy(() -> JavaValues.toJava(ValueJson.fromText(json), type))
        .withMessageStartingWith("not ");
  }

  @Test
  void anObjectThatItsTextDoesNotDescribeIsRefused() throws Exception {
    for (Object object : List.of(Path.of(URI.create("jrt:/java.base")), new SimpleTimeZone(1, "UTC"),
        Inet6Address.getByAddress(null, new byte[16], 3))) {
      assertThatIllegalArgumentException().isThrownBy(() -> JavaValues.toValue(object))
          .withMessageContaining("cannot be a value; use");
    }
  }

  @Test
  void theListsInAnEntrySetStayLists() throws Exception {
    Conversion entries = of(TypeUse.ANY, Map.class.getMethod("entrySet").getGenericReturnType());
    Set<?> original = Map.of("a", List.of(1L)).entrySet();
    assertThat(entries.toJava(entries.toValue(original))).isEqualTo(original);
  }

  @Test
  void aDateMayBeOneOfJdbc() {
    Conversion dates = of(TypeUse.ANY, Date.class);
    for (Date date : List.of(SAMPLES.day(), SAMPLES.time(), SAMPLES.timestamp())) {
      assertThat(dates.toJava(dates.toValue(date))).isEqualTo(new Date(date.getTime()));
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Class.class, ClassLoader.class, URL.class, InetSocketAddress.class, Thread.class,
      OutputStream.class, ByteBuffer.class, EventListener.class, Comparator.class})
  void whatIsNotDataIsRefusedInEveryUse(Class<?> type) {
    for (TypeUse use : TypeUse.values()) {
      assertThatIllegalArgumentException().isThrownBy(() -> of(use, type))
          .withMessageStartingWith(type.getName() + " can never be a value; use ");
    }
  }

  record Branch(Branch[] children, Thread owner) {
  }

  @Test
  void aRefusedTypeLeavesNoUnfinishedConversionBehind() {
    Conversions conversions = new Conversions(TypeUse.ANY);
    for (Class<?> type : List.of(Branch.class, Branch[].class)) {
      assertThatIllegalArgumentException().isThrownBy(() -> conversions.of(type, TypeBindings.emptyBindings()));
    }
  }
}
