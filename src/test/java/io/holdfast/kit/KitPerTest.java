package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.object.SharedObject;
import io.holdfast.value.Value;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/** Gives each test an {@link ObjectKit}, which it may replace, and verifies the kit after the test. */
public abstract class KitPerTest {
  protected static final Value TRUE = Value.of(true);
  protected static final Value FALSE = Value.of(false);

  protected ObjectKit kit;

  protected final void object(Class<? extends SharedObject<?>> type, Object... options) {
    kit = ObjectKit.of(type, options);
  }

  @AfterEach
  protected final void theStateIsWhatTheFactsSay() {
    kit.verify();
  }

  protected Value call(String operation, Object... arguments) {
    return kit.callAnonymously(operation, arguments).result();
  }

  protected HoldfastException failure(String operation, Object... arguments) {
    return kit.callAnonymously(operation, arguments).failure();
  }

  protected List<Object> factsOf(String operation, Object... arguments) {
    int before = kit.facts().size();
    call(operation, arguments);
    return kit.facts().subList(before, kit.facts().size());
  }

  /** Checks that the operation fails in this way, and that {@code reader} returns the same before and after it. */
  protected Failed failsUnchanged(String reader, String type, String message, String operation, Object... arguments) {
    Value before = call(reader);
    HoldfastException failure = failure(operation, arguments);
    assertThat(failure).isInstanceOf(Failed.class).hasMessage(message);
    assertThat(((Failed) failure).type()).isEqualTo(type);
    assertThat(call(reader)).isEqualTo(before);
    return (Failed) failure;
  }
}
