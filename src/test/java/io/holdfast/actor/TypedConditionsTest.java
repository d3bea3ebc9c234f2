package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.actor.state.ClassView;
import io.holdfast.actor.state.StateCondition;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.AnyActor;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.JavaValues;
import io.holdfast.model.StateModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.schemas.CallSchemas;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.forms.Decoder;
import io.holdfast.value.DictValue;
import io.holdfast.value.ExactJson;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Conditions on lists, maps, unions, and records with Jackson's annotations. */
class TypedConditionsTest {
  enum Size { SMALL, LARGE }

  record Item(String sku, int count, List<String> marks) {
  }

  record Seat(int row, String letter) {
  }

  sealed interface Payment permits Card, Cash {
  }

  record Card(BigDecimal fee) implements Payment {
  }

  record Cash(int change) implements Payment {
  }

  record Parcel(@JsonFormat(pattern = "dd.MM.yyyy") LocalDate due,
      @JsonFormat(pattern = "dd.MM.yyyy HH:mm", timezone = "Europe/Berlin") Instant sent,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int retries,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean fragile, @JsonProperty("ZIP") String postcode,
      String zip, List<String> tags, List<Item> items, Set<Seat> seats, List<List<Integer>> grid,
      Map<Size, Integer> stock, Map<LocalDate, Integer> byDay, Payment payment, ZonedDateTime zoned, YearMonth month) {
  }

  private static final LocalDate DUE = LocalDate.parse("2026-12-15");
  private static final Instant SENT = Instant.parse("2026-12-01T10:00:00Z");
  private static final Map<String, Parcel> PARCELS = new TreeMap<>(Map.of(
      "a", new Parcel(DUE, SENT, 0, false, "089", "1.10", List.of("gift", "red"),
          List.of(new Item("tea", 2, List.of("bio")), new Item("milk", 10, List.of())), Set.of(new Seat(7, "A")),
          List.of(List.of(1, 2), List.of(3)), Map.of(Size.LARGE, 1), Map.of(DUE, 3), new Card(new BigDecimal("0.30")),
          ZonedDateTime.parse("2026-12-01T11:00+01:00[Europe/Paris]"), YearMonth.of(2026, 9)),
      "b", new Parcel(DUE.plusDays(20), SENT.plusSeconds(3_600), 2, true, "1", "9", List.of(), List.of(), Set.of(),
          List.of(), Map.of(), Map.of(), new Cash(5), ZonedDateTime.parse("2026-12-01T10:30Z"),
          YearMonth.of(2026, 10))));

  private static ClassSchema schema() {
    return new CallSchemas().ofActor(TypeModel.of(AnyActor.class), StateModel.ofActor(Parcel.class, Parcel.class),
        Map.of(), List.of());
  }

  private String found(Object where) {
    StateCondition condition = StateCondition.of(List.of(JavaValues.toValue(where)),
        new ClassView("parcel", schema(), List.of())).get(0);
    String keys = PARCELS.keySet().stream()
        .filter(key -> condition.holdsFor(new StateSet(1, (DictValue) JavaValues.toValue(PARCELS.get(key)))))
        .collect(Collectors.joining());
    condition.requireSensible(Set.of());
    if (where instanceof String text && text.matches("[\\w.?]+=[^\\[{,=<>']+")) {
      assertThat(found(text.replace("=", " in [") + "]")).as("%s with 'in'", text).isEqualTo(keys);
    }
    return keys;
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      due=2026-12-15                | a
      due=15.12.2026                | a
      due>20.12.2026                | b
      sent=2026-12-01T10:00Z        | a
      sent>01.12.2026 11:00         | b
      retries=0                     | a
      retries<1                     | a
      fragile=False                 | a
      ZIP=089                       | a
      postcode=089                  | a
      tags=gift                     | a
      tags!=gift                    | a
      tags=[]                       | b
      tags!=[]                      | a
      tags=["gift", "red"]          | a
      tags=null                     | ``
      tags.1=red                    | a
      items.sku=tea                 | a
      items.count>9                 | a
      items.0.count>9               | ``
      items.marks=bio               | a
      seats.row=7                   | a
      seats={"row":7,"letter":"A"}  | a
      grid=3                        | a
      grid=[1, 2]                   | a
      grid=[[1, 2], [3]]            | a
      stock.LARGE>0                 | a
      byDay.2026-12-15=3            | a
      payment.fee=.3                | a
      payment.type=CASH             | b
      payment.type=Cash             | b
      zoned<2026-12-01T10:15Z       | a
      month>2026-9                  | b
      zip=terms and conditions      | ``
      zip="1 AND retries>10"        | ``
      """)
  void aConditionFindsWhatTheClassWouldSee(String condition, String keys) {
    assertThat(found(condition)).isEqualTo(keys);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      due=12/15/2026           | or in the form dd.MM.yyyy
      due=31.02.2026           | or in the form dd.MM.yyyy
      due.year=2026            | no component 'due.year'
      retries>1,000            | whole number
      retries=                 | whole number
      retries>null             | neither less nor greater
      fragile>false            | cannot be compared
      zip=1 AND retries>10     | a further condition on 'retries'
      zip=1 or zip=2           | a further condition on 'zip'
      zip=1,retries=2          | a further condition on 'retries'
      zip=1 && items.sku = tea | a further condition on 'items'
      tags=['gift']            | double quotes
      items.skus=tea           | there it has count, marks, sku
      items.count=two          | whole number
      items=tea                | {"sku": …
      stock=LARGE              | a map in JSON
      stock.HUGE>0             | one of SMALL, LARGE
      payment.fees=1           | there it has change, fee, type
      payment.fee=0,30         | decimal number
      payment.type=cheque      | 'card', 'cash'
      month=09/2026            | such as 2026-12
      """)
  void aSlipIsRefusedWithTheForm(String condition, String says) {
    assertThatThrownBy(() -> found(condition)).isInstanceOf(BadArguments.class).hasMessageContaining(says);
  }

  @ParameterizedTest
  @CsvSource(quoteCharacter = '`', value = {"zip=‘9’", "zip=1*", "zip=%1%", "zip=None"})
  void theSyntaxOfAnotherLanguageIsRefused(String condition) {
    assertThatThrownBy(() -> found(condition)).hasMessageContaining("exactly the text");
  }

  /** The schemas are those that Python writes. An empty cell is a state without the field. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      "type":"string","format":"date-time" | "2026-06-02T10:00:00" | "2026-05-31T10:00:00" | ["at", ">=", "2026-06"]
      "type":"string","format":"date-time" | "2026-06-02T10:00:00" | "2026-05-31T10:00:00" | "at>=2026-06"
      "type":"string","format":"date-time" | "2026-06-02T10:00:00" | "2025-05-31T10:00:00" | "at>=2026"
      "type":"string","format":"date-time" | "2026-06-02T10:00:00" | null                  | ["at", ">", ""]
      "type":"string","format":"date"      | "2026-06-30"          | "2026-07-01"          | ["at", "<=", "2026-06-31"]
      "type":"string","format":"time"      | "09:30:00"            | null                  | ["at", "<", "24:00"]
      "format":"year-month"                | "2026-06"             | "2025-06"             | ["at", ">=", "2026"]
      "enum":["b","d"],"x-names":["B","D"] | "d"                   | "b"                   | ["at", ">", "c"]
      "enum":["b","d"],"x-names":["B","D"] |                       | "b"                   | "at=null"
      "type":"string"                      | "x"                   |                       | "at=x"
      """)
  void aTextBoundOrAVaryingDefaultIsRefused(String field, String hit, String miss, String where) {
    assertThatThrownBy(() -> holds(field, where, hit, miss)).isInstanceOf(BadArguments.class);
  }

  @Test
  void anOrderWithNullIsRefusedAlsoWhileAllStatesHaveNull() {
    assertThatThrownBy(() -> holds("", "\"at>=null\"", "null")).hasMessageContaining("neither less");
  }

  private List<Boolean> holds(String field, String where, String... stored) {
    ClassSchema schema = ClassSchema.parse(ValueJson.fromText("""
        {"operations": {}, "state": {"properties": {"at": {%s}}}}""".formatted(field)));
    StateCondition condition = StateCondition.of(List.of(ValueJson.fromText(where)),
        new ClassView("visit", schema, List.of(schema))).get(0);
    List<Boolean> found = Stream.of(stored).map(at -> condition.holdsFor(
        new StateSet(1, at == null ? DictValue.of() : DictValue.of("at", ValueJson.fromText(at))))).toList();
    condition.requireSensible(Set.of());
    return found;
  }

  @ParameterizedTest
  @CsvSource({"payment.type, cheque", "month, never", "due, ''", "retries, many"})
  void aProgramMayNotLookForAValueThatTheTypeDoesNotHave(String path, String value) {
    assertThatThrownBy(() -> found(List.of(path, "=", value))).isInstanceOf(BadArguments.class);
  }

  @Test
  void textIsComparedAsText() {
    assertThat(List.of(found("zip=1.1"), found("zip>10"))).containsExactly("", "b");
  }

  @Test
  void theValuesOfProgramsAreReadByTheTypeToo() {
    assertThat(found(List.of("due", "<", DUE.plusDays(1)))).isEqualTo("a");
    assertThat(found(List.of("tags", "=", "gift"))).isEqualTo("a");
    assertThat(found(List.of("seats", "=", Set.of(new Seat(7, "A"))))).isEqualTo("a");
    assertThatThrownBy(() -> found(List.of("sent", ">", 1_900_000_000_000L))).hasMessageContaining("a time");
  }

  @Test
  void whatIsTypedForAnAnnotatedRecordIsWhatItsClassReads() {
    ExactJson json = new ExactJson();
    Map<Value, Value> state = new HashMap<>(((DictValue) JavaValues.toValue(PARCELS.get("a"))).entries());
    state.putAll(((DictValue) json.read("""
        {"due": "2026/12/15", "sent": "2026-12-01 10:00", "ZIP": "089", "zip": 1.10, "stock": {"LARGE": "1"},
         "by_day": {"2026-12-15": 3}, "payment": {"type": "card", "fee": 0.30}, "month": "2026-9"}""")).entries());
    ClassSchema schema = schema();
    assertThat(JavaValues.toJava(Decoder.ofPerson(json, schema).stored(new DictValue(state), schema, null, null),
        Parcel.class)).isEqualTo(PARCELS.get("a"));
  }

  @ParameterizedTest
  @CsvSource({"1.000", "1.5", "1e1000", "0x10", "١٢", "1_0"})
  void aWholeNumberIsNeitherRoundedNorGuessed(String word) {
    ClassSchema schema = schema();
    assertThatThrownBy(() -> Decoder.ofPerson(new ExactJson(), schema).word(word,
        schema.state().part(Value.of("retries")), null, "retries", Value::of)).hasMessageContaining("whole number");
  }
}
