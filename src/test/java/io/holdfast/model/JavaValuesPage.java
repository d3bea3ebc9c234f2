package io.holdfast.model;

import io.holdfast.value.ForeignValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** The table of docs/java-values.md: each line with an object that is converted to write it. */
final class JavaValuesPage {
  /**
   * One line.
   *
   * @param types as the page names them
   * @param example an object of the line
   */
  record Line(String types, Object example) {
    String text() {
      Value value = JavaValues.toValue(example);
      String python = value instanceof ForeignValue foreign ? foreign.type() : value.typeName();
      return "| " + types + " | `" + python + "` | `" + ValueJson.toText(value) + "` |";
    }
  }

  /** A record of the user's. */
  record Person(String name, String teamName) {
  }

  /** One of several records. */
  sealed interface Shape permits Circle, Square {
  }

  record Circle(double radius) implements Shape {
  }

  record Square(double side) implements Shape {
  }

  /** What holds a sealed interface, which is told by its declaration alone. */
  record Drawing(Shape shape) {
  }

  /** A class with getters and setters. */
  public static final class Address {
    private String streetName;
    private LocalDate since;

    public Address() {
    }

    Address(String streetName, LocalDate since) {
      this.streetName = streetName;
      this.since = since;
    }

    public String getStreetName() {
      return streetName;
    }

    public void setStreetName(String streetName) {
      this.streetName = streetName;
    }

    public LocalDate getSince() {
      return since;
    }

    public void setSince(LocalDate since) {
      this.since = since;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Address that && streetName.equals(that.streetName) && since.equals(that.since);
    }

    @Override
    public int hashCode() {
      return streetName.hashCode();
    }
  }

  /** Constants that differ in case only keep their names. */
  enum Size {
    m, M, LARGE
  }

  private static final LocalDateTime NOON = LocalDateTime.of(2026, 1, 31, 12, 0);

  static final List<Line> LINES = List.of(
      new Line("`boolean`", true),
      new Line("`byte`, `short`, `int`, `long`, `BigInteger`", 7),
      new Line("`float`, `double`", 0.5),
      new Line("`BigDecimal`", new BigDecimal("12.50")),
      new Line("`String`, `CharSequence`", "text"),
      new Line("`char`", 'x'),
      new Line("an enum: the constant's name in lower case", DayOfWeek.MONDAY),
      new Line("an enum whose constants `m` and `M` differ only in case: their exact names", Size.M),
      new Line("`byte[]`, `Buffer`", new byte[] {1, 2}),
      new Line("`List`, `Collection`, `Deque`, arrays such as `int[]` and `String[]`", List.of(1, 2)),
      new Line("`Set`", Set.of(1)),
      new Line("`Map`", Map.of("n", 7)),
      new Line("`Map.Entry`", new SimpleEntry<>("n", 7L)),
      new Line("`JsonObject`", new JsonObject().put("n", 7)),
      new Line("`JsonArray`", new JsonArray().add(7)),
      new Line("`Optional<T>`, `OptionalInt` …: as `T`, or null", Optional.empty()),
      new Line("a record: its components in snake case", new Person("Ann", null)),
      new Line("a sealed interface of records: the record and its `type`", new Drawing(new Circle(1.5))),
      new Line("[any other class](#your-own-classes) with getters or public fields",
          new Address("Main", LocalDate.of(2026, 1, 31))),
      new Line("`Instant`, `Date`", Instant.parse("2026-01-31T12:00:00Z")),
      new Line("`OffsetDateTime`", NOON.atOffset(ZoneOffset.ofHours(2))),
      new Line("`LocalDateTime`", NOON),
      new Line("`LocalDate`", NOON.toLocalDate()),
      new Line("`Duration`", Duration.ofSeconds(90)),
      new Line("`UUID`", new UUID(1, 2)),
      new Line("`ZonedDateTime`, because a region is more than an offset", NOON.atZone(ZoneId.of("Europe/Berlin"))),
      new Line("`LocalTime`", NOON.toLocalTime()),
      new Line("`OffsetTime`, `YearMonth`, `MonthDay`, `Period`, `ZoneId`, `ZoneOffset`", YearMonth.of(2026, 1)),
      new Line("`Year`", Year.of(2026)),
      new Line("`URI`, `Locale`", URI.create("https://example.org/")),
      new Line("`Currency`, `Path`, `File`, `Charset`, `TimeZone`, `InetAddress`, `MathContext`",
          Currency.getInstance("EUR")),
      new Line("`Timestamp`, `Date` and `Time` of `java.sql`: as `Instant`, `LocalDate` and `LocalTime`",
          Timestamp.from(NOON.toInstant(ZoneOffset.UTC))),
      new Line("`BitSet`: its `toByteArray()`", BitSet.valueOf(new byte[] {5})));

  /** More objects of the same lines. */
  static final List<Object> OTHERS = List.of((byte) -128, (short) -32768, Integer.MIN_VALUE, Long.MAX_VALUE,
      BigInteger.ONE.shiftLeft(200), BigInteger.TEN, 0.1f, Float.MAX_VALUE, -0.0, Double.MIN_VALUE,
      Double.POSITIVE_INFINITY, new BigDecimal("-1E+40"), new BigDecimal("0.000"), BigDecimal.TEN, "", "é篩\u0000",
      '篩', Size.m, Size.LARGE, Buffer.buffer("bytes"), new TreeSet<>(List.of(3, 1, 2)), new TreeMap<>(Map.of("b", 1,
      "a", 2)), Optional.of("x"), OptionalInt.of(3), OptionalInt.empty(), new Date(123_456_789), Instant.EPOCH,
      Instant.MAX, Instant.MIN, Instant.parse("2026-01-31T12:00:00.123456789Z"), LocalDateTime.MAX, LocalDateTime.MIN,
      LocalDateTime.of(2026, 1, 31, 12, 0, 1, 1), OffsetDateTime.MAX, OffsetDateTime.MIN, LocalDate.MAX,
      LocalDate.MIN, LocalDate.of(1, 1, 1), LocalTime.MAX, Duration.ZERO, Duration.ofNanos(-1),
      Duration.ofSeconds(Long.MAX_VALUE), Duration.ofSeconds(Long.MIN_VALUE), Duration.ofDays(-999_999_999),
      Duration.ofNanos(123_456_789), UUID.fromString("ffffffff-ffff-ffff-ffff-ffffffffffff"), ZonedDateTime.of(NOON,
      ZoneOffset.UTC), OffsetTime.of(LocalTime.NOON, ZoneOffset.MIN), MonthDay.of(2, 29), Period.of(1, -2, 3),
      ZoneId.of("Europe/Berlin"), ZoneOffset.MAX, Locale.forLanguageTag("de-CH"), new JsonObject().put("list", new
      JsonArray().add(1.5).addNull()) .put("at", Instant.EPOCH).put("in", new JsonObject().put("$x", "y")), new
      Person(null, "blue"));

  private JavaValuesPage() {
  }

  static String table() {
    StringBuilder table = new StringBuilder("| Java | Python reads | in JSON, for example |\n|---|---|---|\n");
    LINES.forEach(line -> table.append(line.text()).append('\n'));
    return table.toString();
  }

  /** What is compared after a round trip: arrays equal only themselves. */
  static Object comparable(Object object) {
    return object instanceof byte[] bytes ? Buffer.buffer(bytes)
        : object instanceof ArrayDeque<?> deque ? List.copyOf(deque) : object;
  }
}
