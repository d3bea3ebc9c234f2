package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.std.NumberDeserializers.NumberDeserializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Jackson's annotations work on records, and what was stored while they did not is still read. */
class AnnotatedRecordTest {
  record Card(String name, @JsonIgnore String cvv) {
  }

  @JsonIgnoreProperties("cardCode")
  record Listed(String name, String cardCode) {
  }

  @JsonIncludeProperties("fullName")
  record Chosen(String fullName, String cvv) {
  }

  record Holder(@JsonIgnoreProperties("streetName") Street street) {
  }

  record Login(String name, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password) {
  }

  interface Secretive {
    @JsonIgnore
    String cvv();
  }

  record Heir(String name, String cvv) implements Secretive {
  }

  record Renamed(@JsonProperty("id") @JsonAlias("key") String userName, Optional<Integer> loginCount) {
    public boolean isNew() {
      return loginCount.isEmpty();
    }
  }

  record Stamped(String name, @JsonProperty(access = JsonProperty.Access.READ_ONLY) String role) {
  }

  record Sku(@JsonValue String code) {
  }

  record Range(int from, int to) {
    @JsonCreator
    static Range parse(String text) {
      return new Range(Integer.parseInt(text.split("-")[0]), Integer.parseInt(text.split("-")[1]));
    }

    @JsonValue
    String text() {
      return from + "-" + to;
    }
  }

  static final class Reversed extends StdConverter<String, String> {
    @Override
    public String convert(String text) {
      return new StringBuilder(text).reverse().toString();
    }
  }

  record Shown(@JsonSerialize(using = ToStringSerializer.class) @JsonDeserialize(using = NumberDeserializer.class)
      Number id) {
  }

  record Turned(@JsonDeserialize(converter = Reversed.class) String text) {
  }

  record Dated(@JsonFormat(pattern = "dd.MM.yyyy") LocalDate day, LocalDate other) {
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonNaming(PropertyNamingStrategies.KebabCaseStrategy.class)
  record Sparse(String firstName, String lastName) {
  }

  record Street(String streetName) {
  }

  record Flat(String name, @JsonUnwrapped Street street) {
  }

  record Extras(String name, @JsonAnyGetter @JsonAnySetter Map<String, Object> rest) {
  }

  sealed interface Payment {
  }

  record Cash(@JsonProperty("sum") int amount) implements Payment {
  }

  record Wrapper<T>(@JsonProperty("it") T content) {
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Dog.class, name = "dog"))
  interface Pet {
  }

  record Dog(String petName) implements Pet {
  }

  record Nest(Wrapper<Payment> paid, @JsonAlias("animal") Pet pet, List<Renamed> users, Map<Sku, Range> sizes) {
  }

  private static Value json(String text) {
    return ValueJson.fromText(text.replace('\'', '"'));
  }

  /** @param released what version 0.3 wrote */
  record Forms(Record record, String now, String released) {
  }

  static Stream<Forms> secrets() {
    return Stream.of(new Forms(new Card("a", "123"), "{'name':'a'}", "{'name':'a','cvv':'123'}"),
        new Forms(new Listed("a", "123"), "{'name':'a'}", "{'name':'a','card_code':'123'}"),
        new Forms(new Chosen("a", "123"), "{'full_name':'a'}", "{'full_name':'a','cvv':'123'}"),
        new Forms(new Login("a", "123"), "{'name':'a'}", "{'name':'a','password':'123'}"),
        new Forms(new Heir("a", "123"), "{'name':'a'}", "{'name':'a','cvv':'123'}"));
  }

  static Stream<Forms> others() {
    String day = ValueJson.toText(JavaValues.toValue(LocalDate.EPOCH));
    return Stream.of(
        new Forms(new Renamed("a", Optional.of(2)), "{'id':'a','login_count':2}", "{'user_name':'a','login_count':2}"),
        new Forms(new Stamped("a", "b"), "{'name':'a','role':'b'}", "{'name':'a','role':'b'}"),
        new Forms(new Sku("tea"), "'tea'", "{'code':'tea'}"),
        new Forms(new Range(1, 2), "'1-2'", "{'from':1,'to':2}"),
        new Forms(new Shown(7L), "{'id':'7'}", "{'id':7}"),
        new Forms(new Dated(LocalDate.EPOCH, LocalDate.EPOCH), "{'day':'01.01.1970','other':" + day + "}",
            "{'day':" + day + ",'other':" + day + "}"),
        new Forms(new Sparse("a", null), "{'first-name':'a'}", "{'first_name':'a','last_name':null}"),
        new Forms(new Flat("a", new Street("b")), "{'name':'a','street_name':'b'}",
            "{'name':'a','street':{'street_name':'b'}}"),
        new Forms(new Extras("a", Map.of("b", "c")), "{'name':'a','b':'c'}", "{'name':'a','rest':{'b':'c'}}"),
        new Forms(new Nest(new Wrapper<>(new Cash(3)), new Dog("a"), List.of(new Renamed("b", Optional.empty())),
            Map.of()), "{'paid':{'it':{'type':'cash','sum':3}},'pet':{'kind':'dog','petName':'a'},"
            + "'users':[{'id':'b','login_count':null}],'sizes':{}}", "{'paid':{'content':{'type':'cash','amount':3}},"
            + "'pet':{'kind':'dog','petName':'a'},'users':[{'user_name':'b','login_count':null}],'sizes':{}}"));
  }

  @ParameterizedTest
  @MethodSource({"secrets", "others"})
  void aRecordIsWrittenAsItsAnnotationsSay(Forms forms) {
    assertThat(JavaValues.toValue(forms.record())).isEqualTo(json(forms.now()));
  }

  @ParameterizedTest
  @MethodSource("others")
  void itIsReadAgain(Forms forms) {
    Record read = JavaValues.toJava(json(forms.now()), forms.record().getClass());
    assertThat(JavaValues.toValue(read)).isEqualTo(json(forms.now()));
  }

  @ParameterizedTest
  @MethodSource({"secrets", "others"})
  void whatAReleasedVersionWroteIsReadWhole(Forms forms) {
    assertThat(JavaValues.toJava(json(forms.released()), forms.record().getClass())).isEqualTo(forms.record());
    if (!(forms.record() instanceof Range)) {
      assertThat(open(forms.record().getClass(), forms.released())).isEqualTo(forms.record());
    }
  }

  private static Object open(Class<?> record, String stored) {
    List<Object> read = new ArrayList<>();
    StateModel.ofActor(record, record).read(1, (DictValue) json(stored), null, read::add);
    return read.get(0);
  }

  @Test
  void aStateOpensUnderItsNamesAndAliasesButNotWithAnUnknownOne() {
    assertThat(open(Renamed.class, "{'id':'a'}")).isEqualTo(new Renamed("a", Optional.empty()));
    assertThat(open(Renamed.class, "{'key':'a'}")).isEqualTo(new Renamed("a", Optional.empty()));
    assertThatThrownBy(() -> open(Renamed.class, "{'id':'a','age':3}")).isInstanceOf(Unavailable.class)
        .hasMessageContaining("does not have the component 'age'");
  }

  @Test
  void annotationsThatReachIntoAComponentAreApplied() {
    assertThat(JavaValues.toValue(new Holder(new Street("a")))).isEqualTo(json("{'street':{}}"));
    assertThat(JavaValues.toJava(json("{'text':'ab'}"), Turned.class)).isEqualTo(new Turned("ba"));
  }

  @Test
  void keysKeepTheirFormAndAStrictClassShowsNoSecretInThem() {
    assertThat(JavaValues.toValue(new Nest(null, null, null, Map.of(new Sku("tea"), new Range(1, 2))))).asString()
        .contains("{('tea',): '1-2'}");
    assertThat(JavaValues.toValue(new Cards(Set.of(new Card("a", "123")), Map.of()))).asString()
        .contains("'a'").doesNotContain("123");
    assertThat(JavaValues.toValue(Set.of(new Card("a", "123")))).asString().doesNotContain("123");
    Cards keyed = new Cards(Set.of(), Map.of(new Card("a", "123"), 1));
    assertThatThrownBy(() -> RecordForm.checked(() -> JavaValues.toValue(keyed)))
        .hasMessageContaining("leave a part of it out").hasMessageNotContaining("123");
  }

  record Cards(Set<Card> all, Map<Card, Integer> uses) {
  }

  record Swapped(@JsonProperty("b") String a, @JsonProperty("a") String b) {
  }

  @Test
  void whatCannotWorkIsRefusedAtDeployment() {
    assertThatThrownBy(() -> StateModel.ofActor(Swapped.class, Swapped.class))
        .hasMessageContaining("swap the names");
    assertThatThrownBy(() -> StateModel.ofActor(Range.class, Range.class))
        .hasMessageContaining("has a @JsonValue");
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Chain(Chain next, int number) {
  }

  @Test
  void aDeepValueThatFitsNeitherFormIsRefusedInTime() {
    Value deep = json("{'next':".repeat(50) + "{'number':'x'}" + ",'number':1}".repeat(50));
    assertThatThrownBy(() -> JavaValues.toJava(deep, Chain.class)).isInstanceOf(IllegalArgumentException.class);
  }
}
