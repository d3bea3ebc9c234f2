package io.holdfast.model.binding.beans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.holdfast.model.JavaValues;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateModel;
import io.holdfast.model.TypeModel;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A serializer or deserializer for items or keys works, or is named in a warning or a refusal. */
class ItemAnnotationsTest {
  @Closing
  private final LogLines log = new LogLines("io.holdfast.model.binding.BeanProperties");

  /** It has no getters, so only a serializer can write it. */
  static final class Sku {
    private final String code;

    Sku(String code) {
      this.code = code;
    }

    @Override
    public String toString() {
      return code;
    }
  }

  static class SkuKeys extends KeyDeserializer {
    @Override
    public Object deserializeKey(String key, DeserializationContext context) {
      return new Sku(key);
    }
  }

  static class SkuItems extends JsonDeserializer<Sku> {
    @Override
    public Sku deserialize(JsonParser in, DeserializationContext context) throws IOException {
      return new Sku(in.getText());
    }
  }

  static class SkuNames extends JsonSerializer<Sku> {
    @Override
    public void serialize(Sku sku, JsonGenerator out, SerializerProvider provider) throws IOException {
      out.writeFieldName("sku-" + sku);
    }
  }

  static class HexItems extends JsonDeserializer<Integer> {
    @Override
    public Integer deserialize(JsonParser in, DeserializationContext context) throws IOException {
      return Integer.valueOf(in.getText(), 16);
    }
  }

  static class Trimming extends StdConverter<String, String> {
    @Override
    public String convert(String text) {
      return text.trim();
    }
  }

  static class Assortment {
    @JsonSerialize(contentUsing = ToStringSerializer.class)
    @JsonDeserialize(contentUsing = SkuItems.class)
    public List<Sku> listed;
    @JsonSerialize(contentUsing = ToStringSerializer.class)
    @JsonDeserialize(contentUsing = SkuItems.class)
    public Sku[] shelved;
    @JsonSerialize(keyUsing = SkuNames.class)
    @JsonDeserialize(keyUsing = SkuKeys.class, contentUsing = HexItems.class)
    public Map<Sku, Integer> counts;
    @JsonDeserialize(keyUsing = SkuKeys.class)
    public Map<Sku, Assortment> variants;
  }

  static class Palette {
    @JsonDeserialize(contentUsing = HexItems.class)
    public List<Integer> colours;

    @JsonDeserialize(contentConverter = Trimming.class)
    public void setNames(List<String> names) {
    }
  }

  static class OnlyWritten {
    @JsonSerialize(contentUsing = ToStringSerializer.class)
    public List<Sku> listed = List.of(new Sku("a"));
  }

  @SharedType("assortments")
  interface Assortments {
    Future<Assortment> latest();
  }

  @Test
  void itemsAndKeysThatHaveNoOtherFormConvertAsInJackson() throws IOException {
    ObjectMapper jackson = new ObjectMapper();
    String json = """
        {"listed":["a",null],"shelved":["b"],"counts":{"c":10},"variants":{"d":{"listed":["e"]}}}""";
    String expected = jackson.writeValueAsString(jackson.readValue(json, Assortment.class));
    Value given = ValueJson.fromText(json);
    for (Object read : List.of(JavaValues.toJava(given, Assortment.class),
        TypeModel.of(Assortments.class).operation("latest").resultObject(given))) {
      assertThat(ValueJson.toText(JavaValues.toValue(read))).isEqualTo(expected);
    }
    assertThat(log.messages()).isEmpty();
  }

  @Test
  void whatMayBeStoredReadsAsBeforeWithAWarningAndTheDeserializerGetsTheRest() {
    assertThat(JavaValues.toJava(DictValue.of("colours", JavaValues.toValue(List.of(10, "ff"))), Palette.class).colours)
        .containsExactly(10, 255);
    assertThat(log.messages()).hasSize(2).asString().contains("Palette#colours", "Palette#setNames");
  }

  @Test
  void aSerializerAloneWritesAndTheReaderIsRefusedByName() {
    assertThat(ValueJson.toText(JavaValues.toValue(new OnlyWritten()))).isEqualTo("{\"listed\":[\"a\"]}");
    assertThatThrownBy(() -> TypeModel.of(SharedQueue.class, OnlyWritten.class)).hasMessageContaining("'listed'");
  }

  @JsonIgnoreProperties("pin")
  static class Form extends HashMap<String, String> {
    private static final long serialVersionUID = 1;
  }

  @Test
  void aMapIsRefusedIfItHasAKeyThatItsClassHides() {
    Form form = new Form();
    form.put("name", "Ann");
    assertThat(JavaValues.toValue(form)).isEqualTo(DictValue.of("name", "Ann"));
    form.put("pin", "4711");
    assertThatThrownBy(() -> JavaValues.toValue(form)).hasMessageContainingAll("Form", "hides")
        .hasMessageNotContaining("4711");
    assertThat(StateModel.toValue(form)).isEqualTo(DictValue.of("name", "Ann", "pin", "4711"));
  }

  static class Stars extends JsonSerializer<String> {
    @Override
    public void serialize(String secret, JsonGenerator out, SerializerProvider provider) throws IOException {
      out.writeString("****");
    }
  }

  static class Masking extends StdConverter<String, String> {
    @Override
    public String convert(String secret) {
      return "****";
    }
  }

  static class SerializedPins {
    @JsonSerialize(contentUsing = Stars.class)
    public List<String> pins = List.of("4711");
  }

  static class ConvertedPins {
    @JsonSerialize(contentConverter = Masking.class)
    public List<String> pins = List.of("4711");
  }

  record PinRecord(@JsonSerialize(contentUsing = Stars.class) List<String> pins) {
  }

  @JsonSerialize(contentUsing = Stars.class)
  static class PinList extends ArrayList<String> {
    private static final long serialVersionUID = 1;

    PinList() {
      super(List.of("4711"));
    }
  }

  @Test
  void itemsThatAnIgnoredSerializerMayMaskAreNotSentButStoredOnesAreRead() {
    Value stored = DictValue.of("pins", Value.list(Value.of("4711")));
    for (Object holder : List.of(new SerializedPins(), new ConvertedPins())) {
      assertThatThrownBy(() -> JavaValues.toValue(holder)).hasMessageContainingAll("pins", "'using'")
          .hasMessageNotContaining("4711");
      assertThat(StateModel.toValue(JavaValues.toJava(stored, holder.getClass()))).isEqualTo(stored);
    }
    assertThatThrownBy(() -> JavaValues.toValue(new PinList())).hasMessageContainingAll("PinList", "'using'");
    assertThat(JavaValues.toValue(new PinRecord(List.of("4711"))))
        .isEqualTo(DictValue.of("pins", Value.list(Value.of("****"))));
    SerializedPins none = new SerializedPins();
    none.pins = List.of();
    assertThat(JavaValues.toValue(none)).isEqualTo(DictValue.of("pins", Value.list()));
  }
}
