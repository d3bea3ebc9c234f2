package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.schema.SchemaComparison;
import io.holdfast.schema.Type;
import io.holdfast.schema.TypeParser;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shapes that {@code VersionChangesIT} does not have. */
class SchemaComparisonTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', emptyValue = "", textBlock = """
      {'type':'integer','format':'int32'} | {'type':'integer'} | []
      {'type':'integer'} | {'type':'integer','format':'int32'} | [OTHER_TYPE ]
      {'type':'integer'} | {'type':'number'} | []
      {'type':'number'} | {'type':'integer'} | [OTHER_TYPE ]
      {'type':'string'} | {} | []
      {'type':'string','format':'uuid'} | {'type':'string'} | []
      {'type':'string','format':'uuid','x-foreign':true} | {'type':'string'} | [OTHER_TYPE ]
      {'type':'string'} | {'enum':['a'],'x-names':['A']} | [OTHER_TYPE ]
      {'type':'string'} | {'anyOf':[{'type':'integer'},{'type':'string'}]} | []
      {'anyOf':[{'type':'integer'},{'type':'string'}]} | {'type':'string'} | [OTHER_TYPE ]
      {'prefixItems':[{},{}]} | {'prefixItems':[{}]} | [OTHER_TYPE ]
      {'additionalProperties':{'type':'string'}} | {'additionalProperties':{'type':'integer'}} | [OTHER_TYPE *]
      {'properties':{'a':{}}} | {'properties':{},'additionalProperties':{}} | []
      {'properties':{'a':{}}} | {'properties':{'b':{}},'required':['b'],'x-other-names':['a']} | []
      {'items':{'properties':{'a':{},'b':{}}}} | {'items':{'properties':{'b':{},'a':{}}}} | []
      """)
  void aReaderTakesWhatIsAsWideOrWider(String writer, String reader, String expected) {
    assertThat(differences(writer, reader)).hasToString(expected);
    assertThat(differences(writer, writer)).isEmpty();
  }

  @Test
  void positionsCountInTheKeysOfAMap() {
    String map = "{'additionalProperties':{},'propertyNames':{'properties':{'%s':{},'%s':{}}}}";
    assertThat(differences(map.formatted("a", "b"), map.formatted("b", "a"))).containsExactly("MOVED_IN_KEY *.a");
  }

  @Test
  void aRecursiveTypeIsComparedOnce() {
    String tree = "{'$ref':'#/$defs/T','$defs':{'T':{'properties':{'next':{'$ref':'#/$defs/T'},'n':{'type':'%s'}}}}}";
    assertThat(differences(tree.formatted("string"), tree.formatted("integer"))).containsExactly("OTHER_TYPE n");
  }

  private static List<String> differences(String writer, String reader) {
    return SchemaComparison.forClass(parse(writer), parse(reader)).stream()
        .map(each -> each.kind() + " " + each.path()).toList();
  }

  private static Type parse(String text) {
    return TypeParser.parse((DictValue) Value.from(new JsonObject(text.replace('\'', '"')).getMap()));
  }
}
