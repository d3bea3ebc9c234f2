package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.type.TypeBindings;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.JavaValuesPage.Address;
import io.holdfast.model.JavaValuesPage.Circle;
import io.holdfast.model.JavaValuesPage.Person;
import io.holdfast.model.JavaValuesPage.Shape;
import io.holdfast.model.JavaValuesPage.Size;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.Conversions.TypeUse;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every Java type that is a value comes back as it went; the others are refused before anything runs. */
class JavaValuesTest {
  private static final Path PAGE = Path.of("docs/java-values.md");

  /** Through the JSON form, as over a bridge or a journal. */
  private static Object roundTrip(Conversion conversion, Object object) {
    return conversion.toJava(ValueJson.fromText(ValueJson.toText(conversion.toValue(object))));
  }

  private static Conversion of(Type type) {
    return new Conversions(TypeUse.ANY).of(type, TypeBindings.emptyBindings());
  }

  private static Type declared(Object object) {
    return object instanceof Buffer ? Buffer.class : object instanceof List ? List.class
        : object instanceof Set ? Set.class : object instanceof Map ? Map.class
        : object instanceof ZoneId ? ZoneId.class : object.getClass();
  }

  static Stream<Object> objects() {
    return Stream.concat(JavaValuesPage.LINES.stream().map(JavaValuesPage.Line::example),
        JavaValuesPage.OTHERS.stream());
  }

  @ParameterizedTest
  @MethodSource("objects")
  void whatIsAValueComesBackAsItWent(Object object) {
    Type type = declared(object);
    if (object instanceof Optional) {
      type = TypeFactory.defaultInstance().constructParametricType(Optional.class, String.class);
    } else if (object instanceof Collection) {
      type = TypeFactory.defaultInstance().constructParametricType((Class<?>) type, Integer.class);
    } else if (object instanceof Map) {
      type = TypeFactory.defaultInstance().constructParametricType(Map.class, String.class, Integer.class);
    }
    Conversion conversion = of(type);
    assertThat(JavaValuesPage.comparable(roundTrip(conversion, object))).isEqualTo(JavaValuesPage.comparable(object));
    assertThat(JavaValues.toValue(object)).as("by its class at run time").isEqualTo(conversion.toValue(object));
    Conversion list = of(TypeFactory.defaultInstance().constructParametricType(List.class,
        TypeFactory.defaultInstance().constructType(type)));
    List<Object> withNull = new ArrayList<>();
    withNull.add(object);
    withNull.add(null);
    List<?> back = (List<?>) roundTrip(list, withNull);
    assertThat(JavaValuesPage.comparable(back.get(0))).isEqualTo(JavaValuesPage.comparable(object));
    assertThat(back).hasSize(2);
  }

  /** A record of many kinds, all of which may be null. */
  record Everything(Integer number, BigDecimal salary, Instant at, String[] names, int[] counts, List<Person> people,
      Map<Person, Duration> times, Set<Person> team, Set<Map<String, Integer>> maps, Map<String, Object> rest,
      Optional<LocalDate> day, JsonObject json, Map<String, JsonArray> arrays, Size size, Shape shape, Address address,
      Deque<Character> letters, SortedSet<Long> sorted, char[] word, UUID id, Everything next) {
  }

  @Test
  void recordsHoldEveryKindAndThemselves() {
    Person ann = new Person("Ann", null);
    Everything nothing = new Everything(null, null, null, null, null, null, null, null, null, null, Optional.empty(),
        null, null, null, null, null, null, null, null, null, null);
    Map<String, Object> rest = Map.of("day", LocalDate.EPOCH, "cost", BigDecimal.TEN, "n", 7L, "at", Instant.EPOCH,
        "set", Set.of("a"), "list", List.of(1.5, true));
    Everything all = new Everything(1, new BigDecimal("2.50"), Instant.EPOCH, new String[] {"a", null},
        new int[] {1, 2}, List.of(ann), Map.of(ann, Duration.ofMinutes(1)), Set.of(ann), Set.of(Map.of("a", 1)), rest,
        Optional.of(LocalDate.EPOCH), new JsonObject().put("n", 7), Map.of("a", new JsonArray().add(1)), Size.m,
        new Circle(1), new Address("Main", LocalDate.EPOCH), new java.util.ArrayDeque<>(List.of('a')),
        new java.util.TreeSet<>(List.of(2L, 1L)), new char[] {'h', 'i'}, new UUID(3, 4), nothing);
    assertThat(roundTrip(of(Everything.class), nothing)).isEqualTo(nothing);
    assertThat(roundTrip(of(Everything.class), all)).usingRecursiveComparison().usingOverriddenEquals()
        .isEqualTo(all);
  }

  @Test
  void aRecordWithANullComponentIsReadAgain() {
    assertThat(roundTrip(of(Person.class), new Person("Ann", null))).isEqualTo(new Person("Ann", null));
    assertThat(of(Person.class).toJava(DictValue.of("name", "Ann"))).as("of a client that does not know the team")
        .isEqualTo(new Person("Ann", null));
  }

  @Test
  void jsonIsStoredAsWhatItSays() {
    Value value = of(JsonObject.class).toValue(new JsonObject().put("n", 7));
    assertThat(value).isEqualTo(DictValue.of("n", 7));
    assertThat(((JsonObject) of(JsonObject.class).toJava(DictValue.of("n", 7, "day",
        JavaValues.toValue(LocalDate.EPOCH)))).encode()).isEqualTo("{\"n\":7,\"day\":\"1970-01-01\"}");
    assertThatThrownBy(() -> of(JsonObject.class).toJava(JavaValues.toValue(Map.of(1, 2))))
        .isInstanceOf(IllegalArgumentException.class).hasMessage("not dict {1: 2}");
  }

  @Test
  void constantsThatDifferInCaseAreNotMixedUp() {
    Conversion sizes = of(Size.class);
    assertThat(sizes.expects()).isEqualTo("one of m, M, large");
    for (Size size : Size.values()) {
      assertThat(roundTrip(sizes, size)).isSameAs(size);
    }
  }

  @Test
  void whatPythonHasAClassForIsReadFromItAndFromText() {
    assertThat(of(Instant.class).toJava(Value.of("1970-01-01T00:00:00Z"))).isEqualTo(Instant.EPOCH);
    assertThat(of(LocalDate.class).toJava(Value.of("1970-01-01"))).isEqualTo(LocalDate.EPOCH);
    assertThat(of(BigDecimal.class).toJava(Value.of(0.1))).isEqualTo(new BigDecimal("0.1"));
    assertThat(of(Date.class).toJava(JavaValues.toValue(Instant.EPOCH))).isEqualTo(new Date(0));
    assertThatThrownBy(() -> of(Instant.class).toJava(JavaValues.toValue(LocalDateTime.MIN.withYear(2026))))
        .hasMessage("not datetime.datetime datetime.datetime(2026, 1, 1, 0, 0)");
    assertThatThrownBy(() -> of(LocalDate.class).toJava(Value.of("soon"))).hasMessage("not str 'soon'");
    assertThatThrownBy(() -> of(short.class).toJava(Value.of(40_000))).hasMessage("not int 40000");
    assertThatThrownBy(() -> of(float.class).toJava(Value.of(1e300))).hasMessage("not float 1e+300");
  }

  @ParameterizedTest
  @ValueSource(classes = {Instant.class, Date.class, OffsetDateTime.class, ZonedDateTime.class, LocalDateTime.class,
      LocalDate.class, LocalTime.class, OffsetTime.class, Duration.class, Period.class, YearMonth.class, MonthDay.class,
      ZoneId.class, ZoneOffset.class, BigDecimal.class})
  void aRefusalShowsTextThatIsAccepted(Class<?> type) {
    String[] words = of(type).expects().split(", such as ");
    assertThat(words).hasSize(2);
    assertThat(of(type).toJava(Value.of(words[1]))).isInstanceOf(type);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2027-01-01T00:00Z", "2027-01-01T01:00+01:00", "2026-12-31T24:00:00Z"})
  void aTimeNeedsNoSecondsButItsOffset(String text) {
    Instant meant = Instant.parse("2027-01-01T00:00:00Z");
    assertThat(of(Instant.class).toJava(Value.of(text))).isEqualTo(meant);
    assertThat(of(Date.class).toJava(Value.of(text))).isEqualTo(Date.from(meant));
    assertThatThrownBy(() -> of(Instant.class).toJava(Value.of(text.substring(0, 16)))).hasMessageContaining("not str");
  }

  @Test
  void aDecimalIsReadExactlyFromTextWithinLimits() {
    for (String text : List.of("19.90", "-0.10", "7", "1.000", "1E+999", "9".repeat(1_000))) {
      assertThat(of(BigDecimal.class).toJava(Value.of(text))).isEqualTo(new BigDecimal(text));
    }
    for (String text : List.of("19,90", "", "NaN", "inf", "1e1000", "1e-1000", "9".repeat(1_001))) {
      assertThatThrownBy(() -> of(BigDecimal.class).toJava(Value.of(text))).hasMessageStartingWith("not str");
    }
  }

  /** A constant with a body is of a class of its own. */
  enum Sign {
    PLUS {
      @Override
      int of(int number) {
        return number;
      }
    };

    abstract int of(int number);
  }

  @Test
  void anObjectIsConvertedByWhatItIsAtRunTime() {
    assertThat(JavaValues.toValue(new StringBuilder("built"))).isEqualTo(Value.of("built"));
    assertThat(JavaValues.toValue(Sign.PLUS)).isEqualTo(Value.of("plus"));
    assertThat(JavaValues.toValue(Map.of(1, new Object[] {null, 'x'}))).hasToString("{1: [None, 'x']}");
    assertThatThrownBy(() -> JavaValues.toValue(Map.of(Map.of(), 1))).isInstanceOf(IllegalArgumentException.class)
        .hasMessage("no key of a map: unhashable type: 'dict'");
    assertThatThrownBy(() -> JavaValues.toValue(Map.of(1, "a", 1.0, "b"))).hasMessageContaining("equal as values: 1");
  }

  @Test
  void aSealedInterfaceSaysWhichRecordItIs() {
    Value circle = DictValue.of("type", "circle", "radius", 1.5);
    assertThat(of(Shape.class).toValue(new Circle(1.5))).isEqualTo(circle);
    assertThat(of(Shape.class).toJava(circle)).isEqualTo(new Circle(1.5));
    assertThat(of(Shape.class).toKey(new Circle(1.5))).hasToString("('circle', (1.5,))");
    assertThat(of(Shape.class).toJava(of(Shape.class).toKey(new Circle(1.5)))).isEqualTo(new Circle(1.5));
    assertThatThrownBy(() -> of(Shape.class).toJava(DictValue.of("type", "cube")))
        .hasMessage("not dict {'type': 'cube'}");
  }

  // ---------------------------------------------------------------- what is no value

  /** Can be written, but nothing tells how to make one. */
  public static final class Immutable {
    private final int part;

    Immutable(int part, int other) {
      this.part = part + other;
    }

    public int getPart() {
      return part;
    }
  }

  /** Says how it is made. */
  public record Made(int part) {
    static final class ByCreator {
      private final int part;

      @JsonCreator
      ByCreator(@JsonProperty("part") int part) {
        this.part = part;
      }

      public int getPart() {
        return part;
      }
    }
  }

  /** Holds what is no value. */
  public static final class Upload {
    public InputStream getBody() {
      return InputStream.nullInputStream();
    }
  }

  record Keyed(Map<Map<String, Integer>, String> names) {
  }

  record TwoAlike(int userId, int user_id) {
  }

  @Test
  void typesThatAreNeverValuesAreRefusedWithWhatToUseInstead() {
    refused(InputStream.class, "java.io.InputStream can never be a value; use byte[] or Buffer");
    refused(Thread.class, "java.lang.Thread can never be a value");
    refused(CompletableFuture.class, "use io.vertx.core.Future");
    refused(Stream.class, "use a List");
    refused(Upload.class, "property 'body' of " + Upload.class.getName() + ": java.io.InputStream");
    refused(Keyed.class, "java.util.Map can never be the key of a map");
    refused(TwoAlike.class, "are called 'user_id'");
    refused(Immutable.class, "@JsonCreator");
    assertThat(new Conversions(TypeUse.PLAIN_RESULT).of(Immutable.class, TypeBindings.emptyBindings())
        .toValue(new Immutable(1, 2))).as("but it can be a result").isEqualTo(DictValue.of("part", 3));
    assertThat(((Made.ByCreator) roundTrip(of(Made.ByCreator.class), new Made.ByCreator(7))).part).isEqualTo(7);
    assertThatThrownBy(() -> JavaValues.toValue(List.of(Thread.currentThread())))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("Thread can never be a value");
  }

  private static void refused(Class<?> type, String message) {
    assertThatThrownBy(() -> of(type)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining(message);
  }

  // ---------------------------------------------------------------- the page

  /** With {@code HOLDFAST_UPDATE=true} in the environment it writes the table instead. */
  @Test
  void thePageHasTheTable() throws Exception {
    String page = Files.readString(PAGE);
    int start = page.indexOf("| Java |");
    String stale = page.substring(start, page.indexOf("\n\n", start) + 1);
    if ("true".equals(System.getenv("HOLDFAST_UPDATE"))) {
      page = page.replace(stale, JavaValuesPage.table());
      Files.writeString(PAGE, page);
    }
    assertThat(page).as("%s is stale: run mvn test -Dtest=JavaValuesTest with HOLDFAST_UPDATE=true in the environment",
        PAGE).contains(JavaValuesPage.table());
  }
}
