package io.holdfast.model.fields;

import static io.holdfast.model.fields.DurableFieldsTest.restored;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A state finds the classes that it names, and only those that its fields admit. */
public class StoredClassesTest {
  private static final List<String> INITIALIZED = new CopyOnWriteArrayList<>();

  /** Its subclasses are neither nested nor sealed. */
  public abstract static class Payment {
    long cents;
  }

  static final class Till {
    Payment last;
    Object any;
    Payment[] array;
    final List<Payment> list = new ArrayList<>();
    Set<Payment> set;
    Map<Payment, Payment> map;
    Optional<Payment> maybe;
    TreeSet<String> sorted;
    EnumSet<TimeUnit> units;
    CharSequence text;
  }

  private static Till till(String json) {
    return restored(Till::new, (DictValue) ValueJson.fromText(json.replace('\'', '"')));
  }

  @Test
  void aRenamedClassIsFoundByItsMarkWithItsArraysAndNestedClasses() {
    Till till = till("{'last':{'@class':'shop.Card','cents':5,'brand':{'@class':'shop.Card$Brand','@value':'VISA'}},"
        + "'list':[{'@id':1,'@class':'shop.Card','cents':6,'brand':null}],"
        + "'any':{'@class':'[Lshop.Card;','@items':[{'@same':1}]}}");
    assertThat(till.last.getClass().getSimpleName()).isEqualTo("CardPayment");
    assertThat(till.last.cents).isEqualTo(5);
    assertThat((Object[]) till.any).containsExactly(till.list.get(0));
  }

  static final class Intruder {
    static final Object CONSTANT = INITIALIZED.add("a class");
    static final String TEXT = String.valueOf(1);
  }

  enum IntruderEnum {
    ONE;

    static {
      INITIALIZED.add("an enum");
    }
  }

  interface IntruderInterface {
    Object CONSTANT = INITIALIZED.add("an interface");
  }

  /** Each way to name a class, in each kind of place. */
  static Stream<String> edits() {
    String prefix = StoredClassesTest.class.getName() + "$";
    Stream<String> values = Stream.of("{'@class':'~Intruder'}", "{'@id':7,'@class':'~Intruder'}",
        "{'@class':'~IntruderEnum','@value':'ONE'}", "{'@static':'~Intruder.CONSTANT'}", "{'@static':'~Intruder.TEXT'}",
        "{'@class':'java.util.ArrayList','@items':[{'@class':'~Intruder'}]}",
        "{'@class':'java.util.Optional','@value':{'@class':'~Intruder'}}",
        "{'@class':'Arrays.asList','@value':{'@class':'[L~Intruder;','@items':[{}]}}",
        "{'@class':'java.util.EnumSet','@rule':{'@class':'java.lang.Class','@value':'~IntruderEnum'},'@items':[]}",
        "{'@class':'stored proxy','@proxy':'~IntruderInterface','@data':null}");
    List<String> places = List.of("'last':#", "'text':#", "'array':[#]", "'list':[#]", "'maybe':#",
        "'list':{'@id':1,'@class':'java.util.ArrayList','@items':[#]}", "'map':{'@entries':[[#,null]]}",
        "'map':{'@id':1,'@class':'java.util.HashMap','@entries':[[null,#]]}",
        "'set':{'@class':'Collections.newSetFromMap','@value':{'@entries':[[#,true]]}}",
        "'sorted':{'@rule':#,'@items':[]}", "'units':#");
    return values.flatMap(value -> places.stream().map(place -> "{" + place.replace("#", value) + "}"))
        .map(json -> json.replace("~", prefix));
  }

  @ParameterizedTest
  @MethodSource("edits")
  void eachWayToNameAClassIsFoundWithoutRunningIt(String json) {
    INITIALIZED.clear();
    assertThat(NamedClasses.in(ValueJson.fromText(json.replace('\'', '"')))).singleElement().asString()
        .startsWith(Intruder.class.getName());
    assertThat(INITIALIZED).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("edits")
  void anEditedStateInitializesNoClassThatItsFieldDoesNotAdmit(String json) {
    INITIALIZED.clear();
    if (json.startsWith("{'text':{'@class':'" + IntruderEnum.class.getName())) {
      assertThat(till(json).text).isEqualTo("ONE");
    } else {
      assertThatThrownBy(() -> till(json)).isInstanceOf(UnfitField.class);
    }
    assertThat(INITIALIZED).isEmpty();
  }
}
