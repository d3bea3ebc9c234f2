package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.core.net.ssl.SecureRandomFactoryBean;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.type.TypeBindings;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.holdfast.kit.LogLines;
import io.holdfast.model.AnnotatedRecordTest.Card;
import io.holdfast.model.AnnotatedRecordTest.Cards;
import io.holdfast.model.AnnotatedRecordTest.Forms;
import io.holdfast.model.AnnotatedRecordTest.Swapped;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.EntryModel;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.model.binding.records.StoredRecords;
import io.holdfast.types.SharedValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Annotations lose nothing that is stored, and show nothing that they hide to others. */
class RecordFormTest {
  record Term(@JsonSerialize(converter = InSeconds.class) @JsonDeserialize(converter = InMillis.class) Long millis) {
  }

  static final class InSeconds extends StdConverter<Long, Double> {
    @Override
    public Double convert(Long millis) {
      return millis / 1000.0;
    }
  }

  static final class InMillis extends StdConverter<Double, Long> {
    @Override
    public Long convert(Double seconds) {
      return Math.round(seconds * 1000);
    }
  }

  record Purchase(@JsonProperty("orderId") int orderId, @JsonIgnore String code) {
  }

  record Timed(@JsonFormat(pattern = "yyyy-MM-dd HH:mm:ss") Instant at) {
  }

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record InArray(int number) {
  }

  record Clashing(@JsonProperty("x") int a, @JsonProperty("x") int b) {
  }

  record Session(int logins, @JsonIgnore String hash, @JsonIgnore Object lock) {
    Session {
      lock = new Object();
    }
  }

  record Loaded(int logins, @JsonIgnore String hash, @JsonIgnore UUID load) {
    Loaded {
      load = UUID.randomUUID();
    }
  }

  /** Has a bean of a library, which {@link CopyCheck} does not compare. */
  record Seeded(@JsonIgnore SecureRandomFactoryBean random) {
    Seeded {
      random = random == null ? new SecureRandomFactoryBean() : random;
    }
  }

  record Lease(@JsonSerialize(converter = Negated.class) @JsonDeserialize(converter = Negated.class) Long debt) {
  }

  static final class Negated extends StdConverter<Long, Long> {
    @Override
    public Long convert(Long number) {
      return -number;
    }
  }

  record Contract(Purchase purchase, Lease lease) {
  }

  record Guarded(@JsonIgnore String hash, Lease lease) {
  }

  record Mixed(Guarded guarded, Timed timed, Lease lease) {
  }

  /** Fails as Jackson's module for java.time does for a pattern without a zone. */
  static final class Failing extends StdConverter<Long, Long> {
    @Override
    public Long convert(Long number) {
      throw new IllegalStateException("no zone");
    }
  }

  record Unwritable(@JsonSerialize(converter = Failing.class) Long at) {
  }

  record Bond(Unwritable due, Lease lease) {
  }

  static final class InWholeSeconds extends StdConverter<Long, Long> {
    @Override
    public Long convert(Long millis) {
      return millis / 1000;
    }
  }

  static final class OnlyWholeSeconds extends StdConverter<Long, Long> {
    @Override
    public Long convert(Long millis) {
      return BigDecimal.valueOf(millis, 3).longValueExact();
    }
  }

  static final class OfWholeSeconds extends StdConverter<Long, Long> {
    @Override
    public Long convert(Long seconds) {
      return seconds * 1000;
    }
  }

  record Rounded(@JsonSerialize(converter = InWholeSeconds.class)
      @JsonDeserialize(converter = OfWholeSeconds.class) Long millis) {
  }

  record Refusing(@JsonSerialize(converter = OnlyWholeSeconds.class)
      @JsonDeserialize(converter = OfWholeSeconds.class) Long millis) {
  }

  sealed interface CardFact {
  }

  record CardAdded(Card card) implements CardFact {
  }

  record CardsKept(List<Card> cards) implements CardFact {
  }

  private static DictValue json(String text) {
    return (DictValue) ValueJson.fromText(text.replace('\'', '"'));
  }

  private static DictValue store(Record before, Record after) {
    StateModel model = StateModel.ofActor(Object.class, after.getClass());
    return model.requireStorable(model.write(() -> after, model.write(() -> before))).parts();
  }

  static Stream<List<Record>> changes() {
    return Stream.of(List.of(new Card("a", null), new Card("a", "123")),
        List.of(new Purchase(1, null), new Purchase(1, "x")),
        List.of(new Timed(Instant.EPOCH), new Timed(Instant.ofEpochMilli(1))),
        List.of(new InArray(1), new InArray(2)), List.of(new Swapped("", ""), new Swapped("a", "b")),
        List.of(new Mixed(null, null, null), new Mixed(new Guarded("h", new Lease(1L)), null, new Lease(2L))),
        List.of(new Mixed(null, null, null), new Mixed(null, new Timed(Instant.ofEpochMilli(1)), new Lease(2L))),
        List.of(new Bond(null, null), new Bond(new Unwritable(1L), new Lease(2L))),
        List.of(new Clashing(0, 0), new Clashing(1, 2)),
        List.of(new Cards(Set.of(), Map.of()), new Cards(Set.of(), Map.of(new Card("a", "123"), 1))));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void anEditIsStoredWholeAndACallIsRefused(List<Record> change) {
    Record after = change.get(1);
    assertThat(StateModel.toJava(edited(after), after.getClass())).isEqualTo(after);
    assertThatThrownBy(() -> store(change.get(0), after))
        .hasMessageFindingMatch("cannot be kept|swap the names|Conflicting|Multiple");
  }

  static Stream<Record> statesWithoutAnExactForm() {
    return Stream.of(new Rounded(1_500L), new Refusing(1_500L));
  }

  @ParameterizedTest
  @MethodSource("statesWithoutAnExactForm")
  void anEditThatWouldBeReadBackChangedIsRefused(Record state) {
    assertThatThrownBy(() -> edited(state)).hasMessageContaining(".millis would come back changed");
  }

  @Test
  void anEditDoesNotMindWhatTheConstructorProvides() {
    assertThat(edited(new Session(1, "h", null))).isEqualTo(json("{'logins':1,'hash':'h'}"));
    assertThat(StateModel.toJava(edited(new Loaded(1, "h", null)), Loaded.class).logins()).isEqualTo(1);
  }

  @SuppressWarnings("unchecked")
  private static Value edited(Record state) {
    return StateModel.edit(DictValue.of(), (Class<Record>) state.getClass(), state, same -> same);
  }

  @Test
  void aClassKeepsAHiddenComponentThatWasStored() {
    assertThat(store(new Card("a", "1"), new Card("b", "1")))
        .isEqualTo(json("{'name':'b','cvv':'1'}"));
  }

  @Test
  void aHiddenComponentLeavesTheOtherNamesAndOnlyAStateHasIt() {
    DictValue stored = store(new Purchase(0, "x"), new Purchase(1, "x"));
    assertThat(stored).isEqualTo(json("{'orderId':1,'code':'x'}"));
    assertThat(JavaValues.toJava(stored, Purchase.class)).isEqualTo(new Purchase(1, null));
  }

  @Test
  void aHiddenComponentStaysBesideOneThatCannotBeStored() {
    assertThat(store(new Session(0, "h", null), new Session(1, "h", null))).isEqualTo(json("{'logins':1,'hash':'h'}"));
    assertThatThrownBy(() -> store(new Loaded(0, "h", null), new Loaded(1, "h", null)))
        .hasMessageContaining("Loaded.load is transient or ignored");
  }

  @Test
  void aHiddenComponentWithoutEqualsIsStored() {
    Seeded changed = new Seeded(null);
    changed.random().setProvider("own");
    assertThat(StateModel.toJava(store(new Seeded(null), changed), Seeded.class).random().getProvider())
        .isEqualTo("own");
  }

  @Test
  void aCallIsRefusedRatherThanRoundingAStoredTime() {
    Timed precise = new Timed(Instant.ofEpochMilli(1));
    assertThatThrownBy(() -> store(new Mixed(null, precise, null),
        new Mixed(null, precise, new Lease(1L)))).hasMessageContaining("Timed.at");
  }

  /** Version 0.4 has stored this state before {@link Purchase} had annotations. */
  @Test
  void annotatingOneRecordDoesNotChangeHowAnotherIsRead() {
    assertThat(StateModel.toJava(json("{'purchase':{'order_id':1,'code':'x'},'lease':{'debt':-5}}"), Contract.class))
        .isEqualTo(new Contract(new Purchase(1, "x"), new Lease(5L)));
  }

  @Test
  void theKindOfANumberShowsTheFormOfAState() {
    for (RecordForm form : List.of(RecordForm.PLAIN, RecordForm.ANNOTATED)) {
      for (String stored : List.of("{'millis':31000}", "{'millis':31.0}")) {
        assertThat(form.apply(() -> StateModel.toJava(json(stored), Term.class))).isEqualTo(new Term(31_000L));
      }
    }
  }

  @Test
  void aHiddenComponentGoesBackOnlyToTheContainerThatHadOne() {
    TypeModel type = TypeModel.of(SharedValue.class, Card.class);
    OperationModel set = type.operation("set");
    Value old = json("{'name':null,'cvv':'1'}");
    Object[] card = {StoredRecords.of(type, "old cards").converting(type.operation("get").converter()).apply(old)};
    assertThat(StoredRecords.of(type, "old cards").arguments(set, card).value(0)).isEqualTo(old);
    assertThat(StoredRecords.of(type, "public cards").arguments(set, card).value(0))
        .isEqualTo(JavaValues.toValue(card[0])).isEqualTo(json("{'name':null}"));
  }

  @Test
  void aSnapshotOfADeclaredTypeKeepsWhatItsReplayHasRead() {
    CardAdded added = (CardAdded) new RecordShape(CardAdded.class).toJava(json("{'card':{'name':'a','cvv':'1'}}"));
    assertThat(new RecordShape(CardsKept.class).toValue(new CardsKept(List.of(added.card()))))
        .isEqualTo(json("{'cards':[{'name':'a','cvv':'1'}]}"));
  }

  @ParameterizedTest
  @MethodSource("io.holdfast.model.AnnotatedRecordTest#others")
  void inThePlainFormTheAnnotatedFormIsStillRead(Forms forms) {
    RecordForm form = RecordForm.PLAIN;
    Value annotated = JavaValues.toValue(forms.record());
    Conversion typed = new Conversions(Conversions.TypeUse.ANY)
        .of(forms.record().getClass(), TypeBindings.emptyBindings());
    assertThat(form.apply(() -> typed.toValue(forms.record()))).isEqualTo(json(forms.released()));
    assertThat(JavaValues.toValue(form.apply(() -> JavaValues.toJava(annotated, forms.record().getClass()))))
        .isEqualTo(annotated);
  }

  @PlainForm
  record PlainTerm(
      @JsonSerialize(converter = InSeconds.class) @JsonDeserialize(converter = InMillis.class) Long millis) {
  }

  record Order(@JsonProperty("orderId") int orderId, PlainTerm term) {
  }

  record Loan(@JsonIgnore String code, PlainTerm term) {
  }

  /** Stands for the user's record around one of a library. */
  @PlainForm
  record Around(Term term) {
  }

  @PlainForm
  record PlainClashing(@JsonProperty("x") int a, @JsonProperty("x") int b) {
  }

  @Test
  void aMarkedRecordIsPlainWhereverItIs() {
    PlainTerm term = new PlainTerm(31_000L);
    Map.of(term, "{'millis':31000}", new Order(1, term), "{'orderId':1,'term':{'millis':31000}}",
        new Around(new Term(31_000L)), "{'term':{'millis':31000}}", new PlainClashing(1, 2), "{'a':1,'b':2}")
        .forEach((record, stored) -> {
          assertThat(JavaValues.toValue(record)).isEqualTo(json(stored));
          assertThat(JavaValues.toJava(json(stored), record.getClass())).isEqualTo(record);
          assertThat(store(record, record)).isEqualTo(json(stored));
          assertThat(StateModel.toJava(json(stored), record.getClass())).isEqualTo(record);
        });
    assertThat(new RecordShape(Around.class).toJava(json("{'term':{'millis':31000}}")))
        .isEqualTo(new Around(new Term(31_000L)));
  }

  @Test
  void aStateThatIsOlderThanTheMarkShowsItsFormByTheKindOfItsNumber() {
    assertThat(StateModel.toJava(json("{'millis':31.0}"), PlainTerm.class)).isEqualTo(new PlainTerm(31_000L));
  }

  @Test
  void aComparisonAlsoFindsAValueThatIsOlderThanTheMark() {
    assertThat(StoredRecords.isFormOf(json("{'millis':31.0}"), () -> JavaValues.toValue(new PlainTerm(31_000L))))
        .isTrue();
  }

  @Test
  void entriesIgnoreTheMark() {
    PlainTerm term = new PlainTerm(31_000L);
    Map.of(term, "{'millis':31.0}", new Loan(null, term), "{'term':{'millis':31.0}}").forEach((record, stored) -> {
      EntryModel entries = EntryModel.of(record.getClass());
      assertThat(entries.toValue(record)).isEqualTo(json(stored));
      entries.requireComesBack(record, json(stored));
    });
  }

  @PlainForm(false)
  record Answered(@JsonSerialize(converter = InSeconds.class) @JsonDeserialize(converter = InMillis.class) Long ms) {
  }

  record Unanswered(@JsonSerialize(converter = InSeconds.class) @JsonDeserialize(converter = InMillis.class) Long ms) {
  }

  @Test
  void theLogAsksAboutConvertersUnlessTheRecordAnswers() {
    try (LogLines log = new LogLines("io.holdfast.model.binding.AnnotatedRecord")) {
      assertThat(JavaValues.toJava(json("{'ms':31}"), Answered.class)).isEqualTo(new Answered(31_000L));
      assertThat(JavaValues.toJava(json("{'ms':31}"), Unanswered.class)).isEqualTo(new Unanswered(31_000L));
      assertThat(log.messages()).filteredOn(line -> line.contains("nswered")).singleElement().asString()
          .contains("Unanswered", "@PlainForm");
    }
  }
}
