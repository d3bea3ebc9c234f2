package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.client.ActorState;
import io.holdfast.model.binding.EntryModel;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.binding.schemas.CallSchemas;
import io.holdfast.model.binding.schemas.TypedReads;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.overview.StoredState;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Warnings;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values that a version without a remembered schema has written. */
class UnknownPastTest {
  private static final String REMOVED = "{\"name\": \"ann\", \"mail\": null, \"logins\": 3}";
  private static final String REPLACED = "{\"name\": \"ann\", \"logins\": 3}";
  private static final Contact ANN = new Contact("ann", null);

  record Contact(String name, String mail) { }

  record Earlier(String name, long logins) { }

  record Outer(Contact contact) { }

  record Annotated(@JsonProperty String name, String mail) { }

  /** A bean with each way to hold a record. */
  public static class Book<T> {
    public T one;
    public List<T> list;
    public Map<String, T> map;
    public Optional<T> optional;
    public Outer outer;
  }

  record Shelf(Book<Contact> book, @JsonAlias("boss") Contact owner) { }

  record EarlierShelf(Book<Earlier> book) { }

  interface Mailer {
    Future<Void> plain(Contact contact);

    Future<Void> annotated(Annotated contact);

    Future<Void> inBean(Book<Contact> contact);
  }

  private final Warnings warnings = new Warnings();

  private static ClassSchema schemaOf(Class<?> state) {
    return new CallSchemas().ofActor(TypeModel.of(Mailer.class), StateModel.ofActor(state, state), Map.of(), List.of());
  }

  private static DictValue json(String form, String contact) {
    return (DictValue) ValueJson.fromText(form.formatted(contact));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"book": {"one": %s}}
      {"book": {"list": [%s]}}
      {"book": {"map": {"a": %s}}}
      {"book": {"optional": %s}}
      {"book": {"outer": {"contact": %s}}}
      {"boss": %s}
      """)
  void aRecordInABeanOrUnderAnAliasMayHaveLostAComponent(String form) {
    for (String contact : List.of(REMOVED, REPLACED)) {
      DictValue stored = json(form, contact);
      StateModel model = StateModel.ofActor(Shelf.class, Shelf.class, warnings);
      List<Object> read = new ArrayList<>();
      model.read(1, stored, SortedParts.NONE, List.of(schemaOf(Shelf.class)), null, read::add);
      model.read(1, stored, null, read::add);
      read.add(EntryModel.of(Shelf.class).toJava(stored,
          ReadPolicy.of(ReadFor.STORAGE, warnings, List.of(), ClassSchema::state)));
      assertThat(read).hasSize(3).allSatisfy(shelf ->
          assertThat(ValueJson.toText(JavaValues.toValue(shelf))).contains("{\"name\":\"ann\",\"mail\":null}"));
      assertThatThrownBy(() -> ReadPolicy.strictly(() -> {
        model.read(1, stored, null, read::add);
        return read;
      })).as("as an edit").hasMessageContaining("'logins'");
    }
    assertThat(warnings.list()).anyMatch(each -> each.contains("'logins'"));
  }

  @Test
  void theComponentIsNotDroppedOutsideABeanOrIfAKnownVersionHasIt() {
    assertThatThrownBy(() -> StateModel.ofActor(Outer.class, Outer.class, warnings)
        .read(1, json("{\"contact\": %s}", REMOVED), null, state -> { })).hasMessageContaining("'logins'");
    assertThatThrownBy(() -> StateModel.ofActor(Shelf.class, Shelf.class, warnings).read(1,
        json("{\"book\": {\"one\": %s}}", REMOVED), SortedParts.NONE, List.of(schemaOf(EarlierShelf.class)), null,
        state -> { })).hasMessageContaining("'logins'");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      plain     | %s
      annotated | %s
      in_bean   | {"one": %s}
      """)
  void aWaitingCallThatWouldLoseAComponentIsDeclined(String name, String form) {
    OperationModel operation = TypeModel.ofTasks(Mailer.class).operation(name);
    List<ClassSchema> known = List.of(schemaOf(Contact.class));
    for (String contact : List.of(REMOVED, REPLACED)) {
      assertThatThrownBy(() -> operation.versions().arguments(Arguments.positional(json(form, contact)), true, warnings,
          known)).hasMessageContainingAll("'logins'", "run the version of the class that has written it");
    }
    Arguments named = Arguments.of(ParameterNames.attach(Value.list(json(form, REPLACED)), List.of("contact")));
    assertThatThrownBy(() -> operation.versions().arguments(named, true, warnings, known))
        .hasMessageContaining("@Formerly");
  }

  @Test
  void aStateThatLacksAComponentOpensUnlessOnlyStrictClassesCanHaveStoredIt() {
    record Named(String name) { }

    DictValue stored = DictValue.of("name", "ann");
    ClassSchema running = schemaOf(Contact.class);
    Map<Value, Value> document = new HashMap<>(schemaOf(Named.class).toValue().entries());
    document.put(Value.of("strict"), Value.of(false));
    ClassSchema ofLenient = ClassSchema.parse(new DictValue(document));
    StateModel model = StateModel.ofActor(Contact.class, Contact.class, warnings);
    List<Object> read = new ArrayList<>();
    model.read(1, stored, SortedParts.NONE, List.of(running), null, read::add);
    model.read(1, stored, SortedParts.NONE, List.of(ofLenient, running), null, read::add);
    read.add(new TypedReads(running, List.of(ofLenient, running)).state(1, stored, Contact.class));
    assertThat(read).containsExactly(ANN, ANN, ANN);
    assertThat(warnings.list()).singleElement().asString().contains("lacks the component 'mail'");
    List<ClassSchema> strict = List.of(schemaOf(Named.class), running);
    assertThatThrownBy(() -> model.read(1, stored, SortedParts.NONE, strict, null, read::add))
        .hasMessageContaining("lacks the component 'mail'");
    assertThatThrownBy(() -> new TypedReads(running, strict).state(1, stored, Contact.class))
        .hasMessageContaining("lacks the component 'mail'");
  }

  @Test
  void aClientGetsNoNullForAFieldThatNoKnownVersionHasHad() {
    record Change(String key, Contact state) { }

    DictValue state = json("%s", REPLACED);
    Value item = DictValue.of("actor", "user/1", "key", "1", "number", 1, "version", 1, "state", state);
    ClassSchema running = schemaOf(Earlier.class);
    assertThat(List.<Runnable>of(
        () -> TypeModel.of(SharedQueue.class, Change.class).operation("get").resultObject(item),
        () -> ActorState.of(JavaValues.toJava(item, StoredState.class), Contact.class).state(),
        () -> TypedReads.WITHOUT_CLASS.entry("friends", 1, state, Contact.class),
        () -> new TypedReads(running, List.of(running)).state(1, state, Contact.class)))
        .allSatisfy(read -> assertThatThrownBy(read::run).hasMessageContaining("@Formerly"));
  }
}
