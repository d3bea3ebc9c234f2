package io.holdfast.model.fields;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.fields.FieldChoice.Declaration;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** Beans are dependencies, unless a state from before the container has their data. */
class ContainerBeansTest {
  private static final FieldChoice AS_STATE = FieldChoice.NONE.with(Declaration.STORING, "held");

  @ConfigurationProperties // so that its list needs no declaration
  static final class Ledger {
    final List<String> lines = new ArrayList<>();
    final Clock clock = Clock.tickSeconds(ZoneOffset.UTC);
  }

  record Wrapped(Ledger ledger) {
  }

  static final class Wrapper {
    Ledger ledger;

    Wrapper(Ledger ledger) {
      this.ledger = ledger;
    }
  }

  static final class Bank {
    Object held;
    Object other;
    String motto = "";
    int calls;
  }

  /** One run of an application. */
  private static final class Run {
    final Ledger bean = new Ledger();
    final Bank bank = new Bank();
    final DurableFields fields;

    Run(Function<Ledger, Object> place, boolean knowsBeans, DictValue state) {
      this(place, knowsBeans, state, FieldChoice.NONE);
    }

    Run(Function<Ledger, Object> place, boolean knowsBeans, DictValue state, FieldChoice choice) {
      bank.held = place.apply(bean);
      fields = new DurableFields(bank, choice.withBeans(
          knowsBeans ? Map.of("ledger", bean, "bank", bank, "motto", "") : Map.of()));
      if (state != null) {
        fields.restore(state);
      }
    }

    DictValue after(Consumer<Run> call) {
      call.accept(this);
      bank.calls++;
      return fields.changed();
    }

    Ledger ledger() {
      return ledgerIn(bank.held);
    }
  }

  private static Ledger ledgerIn(Object held) {
    return held instanceof Ledger ledger ? ledger : ledgerIn(held instanceof Wrapper wrapper ? wrapper.ledger
        : held instanceof Wrapped wrapped ? wrapped.ledger : held instanceof Optional<?> optional ? optional.get()
        : held instanceof AtomicReference<?> reference ? reference.get() : UnstoredFields.itemsOf(held).toArray()[0]);
  }

  static Stream<Named<Function<Ledger, Object>>> places() {
    return Stream.of(Named.of("a field", bean -> bean), Named.of("an object", Wrapper::new),
        Named.of("a record", Wrapped::new), Named.of("an Optional", Optional::of),
        Named.of("an atomic", AtomicReference::new), Named.of("a list", bean -> new ArrayList<>(List.of(bean))),
        Named.of("a mixed list", bean -> new ArrayList<>(List.of(bean, "text"))),
        Named.of("a map", bean -> Map.of("first", bean)), Named.of("an array", bean -> new Ledger[] {bean}));
  }

  private static String json(DictValue state) {
    return new String(ValueJson.toBytes(state), StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @MethodSource("places")
  void aBeanIsNeverStoredAndTheNextInstanceHasTheBeanOfItsOwnRun(Function<Ledger, Object> place) {
    DictValue state = new Run(place, true, null).after(run -> {
      run.bean.lines.add("of the bean");
      run.bank.other = new ArrayList<>(List.of(new Wrapper(run.bean), run.bank.held));
    });
    assertThat(json(state)).doesNotContain("of the bean").contains("\"motto\":\"\"");

    for (int restart = 1; restart <= 2; restart++) {
      Run next = new Run(place, true, state);
      assertThat(next.bank.calls).isEqualTo(restart);
      assertThat(next.ledger()).isSameAs(next.bean).isSameAs(ledgerIn(next.bank.other));
      state = next.after(run -> { });
    }
  }

  @ParameterizedTest
  @MethodSource("places")
  void theDataOfABeanThatWasStoredWithoutTheContainerStaysStored(Function<Ledger, Object> place) {
    DictValue state = new Run(place, false, null).after(run -> {
      run.ledger().lines.add("first");
      run.bank.other = new ArrayList<>(List.of(run.bean.clock));
    });

    state = new Run(place, true, state, AS_STATE).after(run -> run.ledger().lines.add("second"));

    assertThat(new Run(place, true, state, AS_STATE).ledger().lines).containsExactly("first", "second");
    assertThat(new Run(place, false, state).ledger().lines).containsExactly("first", "second");
  }

  @Test
  void suchABeanIsRefusedUntilItIsDeclaredAsStateOrAsADependency() {
    DictValue state = new Run(bean -> bean, false, null).after(run -> run.bean.lines.add("first"));

    List<Ledger> beans = new ArrayList<>();
    assertThatThrownBy(() -> new Run(bean -> beans.add(bean) ? bean : null, true, state))
        .hasMessageContainingAll("without(\"held\")", "storing(\"held\")");
    assertThat(beans.get(0).lines).isEmpty();
    assertThat(new Run(bean -> bean, true, state, AS_STATE).bean.lines).containsExactly("first");
    assertThat(new Run(bean -> bean, true, state, FieldChoice.NONE.with(Declaration.WITHOUT, "held")).bean.lines)
        .isEmpty();
  }

  @Test
  void springItselfIsADependencyUnlessAStateHasItsData() {
    Run fresh = new Run(bean -> new DefaultListableBeanFactory(), false, null);
    assertThat(fresh.after(run -> { }).get("held")).isNull();

    DictValue old = DictValue.of("held", DictValue.of("serializationId", "stored"));
    Run next = new Run(bean -> new DefaultListableBeanFactory(), false, old, AS_STATE);
    assertThat(((DefaultListableBeanFactory) next.bank.held).getSerializationId()).isEqualTo("stored");
  }

  @Test
  void anObjectThatReplacesABeanIsStoredAndLeavesTheBeanAlone() {
    DictValue state = new Run(Wrapper::new, true, null).after(run -> {
      ((Wrapper) run.bank.held).ledger = new Ledger();
      run.ledger().lines.add("own");
    });

    Run next = new Run(Wrapper::new, true, state);
    assertThat(next.ledger().lines).containsExactly("own");
    assertThat(next.bean.lines).isEmpty();
  }

  @Test
  void aBeanThatACallHasLookedUpIsStoredByItsName() {
    DictValue state = new Run(bean -> null, true, null).after(run -> run.bank.other = run.bean);

    Run next = new Run(bean -> null, true, state);
    assertThat(next.bank.other).isSameAs(next.bean);
  }

  @Test
  void suchABeanIsRefusedIfItHasData() {
    Wrapper bean = new Wrapper(new Ledger());
    Bank bank = new Bank();
    DurableFields fields = new DurableFields(bank, FieldChoice.NONE.withBeans(Map.of("wrapper", bean)));
    bank.other = bean;
    assertThatThrownBy(fields::changed).hasMessageContainingAll("Wrapper.ledger", "without(\"other\")");
  }

  @Test
  void aListOfBeansFollowsTheApplicationUntilACallChangesIt() {
    Function<Ledger, Object> one = bean -> new ArrayList<>(List.of(bean));
    Function<Ledger, Object> two = bean -> new ArrayList<>(List.of(bean, bean));
    DictValue state = new Run(one, true, null).after(run -> { });
    Run grown = new Run(two, true, state);
    assertThat((List<?>) grown.bank.held).hasSize(2);

    state = grown.after(run -> ((List<?>) run.bank.held).remove(0));
    Run next = new Run(two, true, state);
    assertThat(next.bank.held).isEqualTo(List.of(next.bean));
  }
}
