package io.holdfast.model.fields;

import static io.holdfast.model.fields.DurableFieldsTest.stored;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.fields.FieldChoice.Declaration;
import io.holdfast.model.fields.HardFields.Case;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What was acknowledged comes back, whatever the classes in the state would say to it now. */
class ExactCopiesTest {
  private static final FieldChoice ALL = DurableFieldsTest.DECLARED;

  @AfterEach
  void turnTheClockBack() {
    HardFields.IS_LATER.remove();
  }

  static Stream<Case<?>> cases() {
    return HardFields.all();
  }

  @ParameterizedTest
  @MethodSource("cases")
  <T> void aStateComesBackThroughTwoRestores(Case<T> each) {
    restoreTwice(each, stored(each.factory(), each.calls()), null);
  }

  /** Another key, which has only what the factory makes, must not notice that. */
  @ParameterizedTest
  @MethodSource("cases")
  <T> void itComesBackWithTheLayoutsOfOtherKeys(Case<T> each) {
    SharedLayouts shared = new SharedLayouts();
    DurableFields untouched = new DurableFields(each.factory().get(), choiceOf(each), factoryOf(each), shared);
    assertThat(untouched.changed()).isNotNull();

    restoreTwice(each, stored(each.factory(), each.calls()), shared);
    assertThat(untouched.changed()).as("the state of the other key").isNull();
  }

  /** Another JVM has written these, so its hash codes were different. */
  static Stream<Arguments> released() throws IOException {
    Map<String, Case<?>> byName = cases().collect(Collectors.toMap(Case::name, each -> each));
    return Files.readAllLines(Path.of("src/test/resources/golden/fields-cdba6df2.txt")).stream()
        .map(line -> line.split("\t")).map(parts -> Arguments.of(byName.get(parts[0]), parts[1]));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("released")
  <T> void aStateOfTheFirstReleaseWithDurableFieldsOpensWhole(Case<T> each, String json) {
    restoreTwice(each, (DictValue) ValueJson.fromText(json), null);
  }

  /** Keys that have become equal look like those of a library's table that could not be rebuilt. */
  private static FieldChoice choiceOf(Case<?> each) {
    return each.name().equals("such keys in the tables of a library") ? ALL.with(Declaration.STORING, "any") : ALL;
  }

  private static InstanceFactory factoryOf(Case<?> each) {
    return new InstanceFactory() {
      @Override
      public Object code() {
        return each.factory();
      }

      @Override
      public void lookAtTwin(Consumer<Object> look) {
        look.accept(each.factory().get());
      }
    };
  }

  private static <T> void restoreTwice(Case<T> each, DictValue first, SharedLayouts shared) {
    DictValue state = first;
    for (int restores = 0; restores < 2; restores++) {
      HardFields.IS_LATER.set(true);
      T copy = each.factory().get();
      DurableFields fields = new DurableFields(copy, choiceOf(each), factoryOf(each), shared);
      assertThat(fields.restore(state)).isEmpty();
      DictValue next = fields.changed();
      assertThat(fields.changed()).as("an idle object writes nothing").isNull();
      state = next == null ? state : next;
      each.check().accept(copy);
    }
  }

  @Test
  void thisJvmGivesWhatAnExactCopyNeeds() {
    assertThat(JdkAccess.IS_OPEN).isTrue();
  }
}
