import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Records with Jackson's annotations. The first component of each is a counter, which the program changes. */
public final class Cases {
  static final Instant TIME = Instant.parse("2026-01-31T12:00:00.123Z");
  static final List<Record> ALL = List.of(new Ignored(1, "hash"), new IgnoredNumber(1, 7), new WriteOnly(1, "hash"),
      new ReadOnly(1, "admin"), new Listed(1, "hash"), new Chosen(1, "hash"), new IgnoredType(1, new Secret("hash")),
      new IgnoredInside(1, new Street("Main")), new IgnoredAndRenamed(1, 42, "hash"), new Renamed(1, 42),
      new Aliased(1, "ann"), new Kebab(1, "ann"), new Sparse(1, null), new Ordered(1, "ann"), new Formatted(1, TIME),
      new AsText(1, 42), new AsArray(1, "ann"), new OneValue(1, 2), new Unwrapped(1, new Street("Main")),
      new AnyEntries(1, Map.of("a", "b")), new Typed(1, "ann"), new Seconds(1, 31_000L),
      new SecondsAndRenamed(1, 42, 31_000L), new SecondsAndIgnored(1, "hash", 31_500L),
      new SecondsBeside(1, new Renamed(1, 42), new Seconds(1, 31_000L)),
      new InList(1, List.of(new Ignored(1, "hash"))), new InSet(1, Set.of(new Ignored(1, "hash"))),
      new InKey(1, Map.of(new Ignored(1, "hash"), 2)), new Sealed(1, List.of(new Code("x"), new Kind("y"))),
      new Swapped(1, "a", "b"), new Conflicting(1, "a", "b"));

  /** The state of an actor, in which one component is set. It lacks those with which 0.4 deploys no class. */
  public record State(Optional<Ignored> ignored, Optional<IgnoredNumber> ignoredNumber,
      Optional<WriteOnly> writeOnly, Optional<ReadOnly> readOnly, Optional<Listed> listed, Optional<Chosen> chosen,
      Optional<IgnoredType> ignoredType, Optional<IgnoredInside> ignoredInside,
      Optional<IgnoredAndRenamed> ignoredAndRenamed, Optional<Renamed> renamed, Optional<Aliased> aliased,
      Optional<Kebab> kebab, Optional<Sparse> sparse, Optional<Ordered> ordered, Optional<Formatted> formatted,
      Optional<AsText> asText, Optional<AsArray> asArray, Optional<OneValue> oneValue,
      Optional<Unwrapped> unwrapped, Optional<AnyEntries> anyEntries, Optional<Typed> typed,
      Optional<Seconds> seconds, Optional<SecondsAndRenamed> secondsAndRenamed,
      Optional<SecondsAndIgnored> secondsAndIgnored, Optional<SecondsBeside> secondsBeside, Optional<InList> inList,
      Optional<InSet> inSet, Optional<InKey> inKey, Optional<Sealed> sealed) {}

  record Ignored(int n, @JsonIgnore String passwordHash) {}

  record IgnoredNumber(int n, @JsonIgnore int pin) {}

  record WriteOnly(int n, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String passwordHash) {}

  record ReadOnly(int n, @JsonProperty(access = JsonProperty.Access.READ_ONLY) String role) {}

  @JsonIgnoreProperties("passwordHash")
  record Listed(int n, String passwordHash) {}

  @JsonIncludeProperties("n")
  record Chosen(int n, String passwordHash) {}

  @JsonIgnoreType
  record Secret(String text) {}

  record IgnoredType(int n, Secret secret) {}

  record Street(String streetName) {}

  record IgnoredInside(int n, @JsonIgnoreProperties("streetName") Street street) {}

  record IgnoredAndRenamed(int n, @JsonProperty("orderId") long orderId, @JsonIgnore String passwordHash) {}

  record Renamed(int n, @JsonProperty("orderId") long orderId) {}

  record Aliased(int n, @JsonAlias("user") String userName) {}

  @JsonNaming(PropertyNamingStrategies.KebabCaseStrategy.class)
  record Kebab(int n, String firstName) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Sparse(int n, String note) {}

  @JsonPropertyOrder({"name", "n"})
  record Ordered(int n, String name) {}

  record Formatted(int n, @JsonFormat(pattern = "yyyy-MM-dd HH:mm:ss", timezone = "UTC") Instant at) {}

  record AsText(int n, @JsonFormat(shape = JsonFormat.Shape.STRING) long id) {}

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record AsArray(int n, String name) {}

  record OneValue(int n, int to) {
    @JsonCreator
    static OneValue parse(String text) {
      return new OneValue(Integer.parseInt(text.split("-")[0]), Integer.parseInt(text.split("-")[1]));
    }

    @JsonValue
    String text() {
      return n + "-" + to;
    }
  }

  record Unwrapped(int n, @JsonUnwrapped Street street) {}

  record AnyEntries(int n, @JsonAnyGetter @JsonAnySetter Map<String, Object> rest) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  record Typed(int n, String firstName) {}

  static final class ToSeconds extends StdConverter<Long, Long> {
    @Override
    public Long convert(Long millis) {
      return millis / 1000;
    }
  }

  static final class ToMillis extends StdConverter<Long, Long> {
    @Override
    public Long convert(Long seconds) {
      return seconds * 1000;
    }
  }

  record Seconds(int n,
      @JsonSerialize(converter = ToSeconds.class) @JsonDeserialize(converter = ToMillis.class) Long millis) {}

  record SecondsAndRenamed(int n, @JsonProperty("orderId") long orderId,
      @JsonSerialize(converter = ToSeconds.class) @JsonDeserialize(converter = ToMillis.class) Long millis) {}

  record SecondsAndIgnored(int n, @JsonIgnore String passwordHash,
      @JsonSerialize(converter = ToSeconds.class) @JsonDeserialize(converter = ToMillis.class) Long millis) {}

  record SecondsBeside(int n, Renamed order, Seconds term) {}

  record InList(int n, List<Ignored> users) {}

  record InSet(int n, Set<Ignored> users) {}

  record InKey(int n, Map<Ignored, Integer> users) {}

  sealed interface Label {}

  record Code(@JsonValue String code) implements Label {}

  record Kind(@JsonProperty("type") String kind) implements Label {}

  record Sealed(int n, List<Label> labels) {}

  record Swapped(int n, @JsonProperty("b") String a, @JsonProperty("a") String b) {}

  record Conflicting(int n, @JsonProperty("x") String a, @JsonProperty("x") String b) {}

  private Cases() {
  }

  static String nameOf(Record record) {
    return record.getClass().getSimpleName();
  }

  static Record named(String name) {
    return ALL.stream().filter(record -> nameOf(record).equals(name)).findFirst().orElseThrow();
  }

  /** Returns the same record with the next number. */
  static Record next(Record record) {
    Object[] parts = partsOf(record);
    parts[0] = (Integer) parts[0] + 1;
    return make(record.getClass(), parts);
  }

  static State stateWith(Record record) {
    return make(State.class, Arrays.stream(State.class.getRecordComponents())
        .map(component -> Optional.ofNullable(record)
            .filter(given -> nameOf(given).equalsIgnoreCase(component.getName()))).toArray());
  }

  static Record in(State state) {
    return (Record) Arrays.stream(partsOf(state)).flatMap(part -> ((Optional<?>) part).stream()).findFirst()
        .orElse(null);
  }

  private static Object[] partsOf(Record record) {
    return Arrays.stream(record.getClass().getRecordComponents()).map(component -> {
      try {
        return component.getAccessor().invoke(record);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }).toArray();
  }

  private static <R> R make(Class<R> type, Object[] parts) {
    try {
      return type.cast(type.getDeclaredConstructors()[0].newInstance(parts));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
