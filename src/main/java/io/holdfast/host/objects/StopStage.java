package io.holdfast.host.objects;

import io.holdfast.value.Value;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** How far the stop of a voter has got. It tells the others, because they may be stopping, too. */
@ApiStatus.Internal
public enum StopStage {
  /** It does not stop. */
  NONE,
  /** As a leader, it still needs a quorum: to store what its objects have done, and to hand over. */
  WINDING_DOWN,
  /** It has nothing more to store. */
  AT_REST;

  public static StopStage of(Value said) {
    return Stream.of(values()).filter(each -> Value.of(each.name()).equals(said)).findAny().orElse(NONE);
  }
}
