package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is wrong in a declaration is told when it is read, with the method's name and what to change. */
class TypeModelTest {

  @SharedType(value = "stock", doc = "One method is not marked.")
  interface HalfMarked {
    @Operation("Add some.")
    Future<Long> add(long amount);

    Future<Long> count();

    default Future<Long> addOne() {
      return add(1);
    }
  }

  interface NoFuture {
    int count();
  }

  @SharedType(value = "files", doc = "Gives what is no value.")
  interface Files {
    @Operation("Open one.")
    Future<java.io.InputStream> open(String name);
  }

  @SharedType(value = "pairs", doc = "Has two type variables.")
  interface Pairs<A, B> {
    @Operation("All of them.")
    Future<List<Pair<A, B>>> all(A first);
  }

  interface Numbered<T> extends Pairs<Integer, T> {
  }

  record Pair<A, B>(A first, B second) {
  }

  @Test
  void aMethodOfADeclaredTypeThatIsNotMarkedIsRefused() {
    assertThatThrownBy(() -> TypeModel.ofHosted(HalfMarked.class)).isInstanceOf(IllegalArgumentException.class)
        .hasMessage(HalfMarked.class.getName() + ".count is not marked @Operation, so it cannot be called; "
            + "mark it @Operation(\"what it does\"), or make it a default method");
  }

  @Test
  void aMethodThatReturnsNoFutureIsRefused() {
    assertThatThrownBy(() -> TypeModel.of(NoFuture.class))
        .hasMessage(NoFuture.class.getName() + ".count returns int, but an operation returns a Future; declare "
            + "Future<Integer>");
  }

  @Test
  void aResultThatIsNeverAValueIsRefused() {
    assertThatThrownBy(() -> TypeModel.of(Files.class)).hasMessage(Files.class.getName()
        + ".open cannot be an operation: java.io.InputStream can never be a value; use byte[] or Buffer");
  }

  @Test
  void aResultThatDoesNotFitSaysWhatWasExpected() {
    OperationModel all = TypeModel.of(Pairs.class, Integer.class, String.class).find("all");
    assertThatThrownBy(() -> all.resultObject(Value.list(Value.of("a")))).isInstanceOf(Failed.class)
        .hasMessageContaining("the caller's class takes a list, each item a dict with first, second, not str 'a'")
        .extracting(failed -> ((Failed) failed).arguments()).isEqualTo(List.of(Value.list(Value.of("a"))));
  }

  @Test
  void typeVariablesStandForTheUsersClassesAndElseForValues() {
    Value pairs = JavaValues.toValue(List.of(new Pair<>(1, "a")));
    assertThat(TypeModel.of(Pairs.class, Integer.class, String.class).find("all").resultObject(pairs))
        .isEqualTo(List.of(new Pair<>(1, "a")));
    assertThat(TypeModel.of(Pairs.class, Integer.class).find("all").resultObject(pairs))
        .isEqualTo(List.of(new Pair<>(1, Value.of("a"))));
    assertThat(TypeModel.of(Numbered.class, String.class).find("all").resultObject(pairs))
        .as("inherited").isEqualTo(List.of(new Pair<>(1, "a")));
  }
}
