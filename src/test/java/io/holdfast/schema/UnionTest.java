package io.holdfast.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.holdfast.model.Default;
import io.holdfast.model.binding.schemas.TypedReads;
import io.holdfast.schema.forms.Canonical;
import io.holdfast.schema.forms.Decoder;
import io.holdfast.schema.forms.Encoder;
import io.holdfast.value.DictValue;
import io.holdfast.value.ExactJson;
import io.holdfast.value.Value;
import io.vertx.core.json.JsonArray;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rule that chooses a member, for the shapes that the contract's cases do not have. */
class UnionTest {
  private static final String CAT = "{'properties':{'kind':{'enum':['cat']},'n':{'type':'integer','default':1}}}";
  private static final String DOG = "{'properties':{'kind':{'enum':['dog']},'n':{'type':'integer','default':2}}}";

  private static Value value(String text) {
    return Value.from(new JsonArray("[" + text.replace('\'', '"') + "]").getList().get(0));
  }

  private static Union union(String members) {
    return (Union) TypeParser.parse((DictValue) value("{'anyOf':[" + members.replace("CAT", CAT).replace("DOG", DOG)
        + "]}"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      CAT, DOG | {'kind':'dog'} | [1]
      CAT, DOG | {'n':5} | [0, 1]
      CAT, DOG | {'kind':'fox'} | []
      CAT, {} | {'kind':'cat'} | [0]
      CAT, {} | {'kind':'cat','more':1} | [1]
      {'properties':{'t':{'const':'a','x-formerly':['b']}}}, {'type':'object'} | {'t':'b','more':1} | [0]
      {'properties':{'a':{},'b':{}},'required':['b']}, {'properties':{'a':{}}} | {'a':1} | [1]
      {'properties':{'a':{}}}, {'properties':{'a':{},'b':{}}} | {'a':1,'b':2} | [1]
      {'properties':{'a':{'type':'integer'}}}, {'properties':{'a':{'type':'string'}}} | {'a':'7'} | [1]
      {'properties':{'new':{}},'required':['new']}, {'type':'string'} | {'old':1} | [0]
      {'items':{'type':'integer'}}, {'items':{'format':'decimal'}} | [1, 1.5] | [1]
      {'prefixItems':[{}]}, {'prefixItems':[{},{}]} | [1, 2] | [1]
      {'format':'decimal'}, {'type':'integer'} | 5 | [1]
      {'format':'decimal'}, {'type':'string'} | '5' | [1]
      {'type':'integer'}, {'format':'decimal'} | 2.0 | [1]
      {'format':'date-time'}, {'format':'date'} | '2026-12-15' | [1]
      """)
  void aValueIsOfTheMembersThatItFitsBest(String members, String value, String positions) {
    Union union = union(members);
    assertThat(union.memberOf(value(value)).alternatives().stream().map(union.members()::indexOf).toList())
        .hasToString(positions);
  }

  /** Fingerprints of these texts are stored, so a change would refuse the repeats of stored keys. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      CAT, DOG | {'n':5,'kind':'dog'} | @{'1:n=1:5'4:kind'3:dog}
      CAT, DOG | {'n':2,'kind':'dog'} | @{'4:kind'3:dog}
      {'items':{},'uniqueItems':true} | ['b', 2.0, null, true, 2] | ['1:b=1:2=4:null=4:true]
      {'propertyNames':{'type':'integer'},'type':'object'} | {'70':[0.5]} | {=4:7E+1[=3:0.5]}
      {'format':'decimal'} | '19.90' | =4:19.9
      {'format':'date-time'} | '2026-12-15T09:30+01:00' | =20:2026-12-15T08:30:00Z
      {'format':'date-time-local'} | '2026-12-15T09:30:00' | =16:2026-12-15T09:30
      {'format':'date'} | '2026-12-15' | =10:2026-12-15
      {'format':'time'} | '09:30:00' | =5:09:30
      {'format':'duration'} | 'PT90S' | =7:PT1M30S
      {'format':'uuid'} | '123E4567E89B12D3A456426614174000' | '36:123e4567-e89b-12d3-a456-426614174000
      """)
  void theCanonicalFormNeverChanges(String members, String value, String text) {
    assertThat(Canonical.exact(value(value), union(members))).isEqualTo(text);
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Invoice.class, name = "invoice"))
  interface Means {
  }

  record Invoice(@Default("30") int days) implements Means {
  }

  @Test
  void aClientReadsAnEntryWithTheDefaultsOfItsSubtype() {
    assertThat(TypedReads.WITHOUT_CLASS.entry("all", 1, value("{'kind':'invoice'}"), Means.class))
        .isEqualTo(new Invoice(30));
  }

  @Test
  void onlyAMemberThatIsCertainGivesItsDefaults() {
    ReadPolicy reader = new ReadPolicy(ReadFor.SEARCH, List::of);
    assertThat(reader.read(value("{'kind':'dog'}"), union("CAT, DOG"))).isEqualTo(value("{'kind':'dog','n':2}"));
    assertThat(reader.read(value("{}"), union("CAT, DOG"))).isEqualTo(value("{}"));
  }

  @Test
  @Timeout(30)
  void membersThatAllFitAtEachLevelTakeNoExponentialTime() {
    String node = "{'properties':{'next':{'$ref':'#/$defs/T'}}}";
    Type tree = TypeParser.parse((DictValue) value("{'$ref':'#/$defs/T','$defs':{'T':{'anyOf':["
        + String.join(",", Collections.nCopies(5, node)) + "]}}}"));
    Value deep = value("{'next':".repeat(100) + "{}" + "}".repeat(100));
    assertThat(new ReadPolicy(ReadFor.SEARCH, List::of).read(deep, tree)).isSameAs(deep);
    assertThat(Decoder.ofProgram(new ExactJson()).value(deep, tree, null, "")).isSameAs(deep);
    assertThat(Encoder.tagged(deep, tree, Encoder.Undeclared.HIDDEN)).isSameAs(deep);
    assertThat(Canonical.exact(deep, tree)).contains("next");
  }
}
