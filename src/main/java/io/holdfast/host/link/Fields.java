package io.holdfast.host.link;

import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** The arguments of a {@link Question}, or another list in a message, by position. */
@ApiStatus.Internal
public record Fields(List<Value> values) {
  public static Fields of(Value list) {
    return new Fields(((ListValue) list).items());
  }

  /** Null if the sender has left it out, as earlier versions do. */
  public Value get(int at) {
    return at < values.size() ? values.get(at) : null;
  }

  public String text(int at) {
    return ((StringValue) get(at)).value();
  }

  public long number(int at) {
    return ((IntValue) get(at)).value();
  }

  public boolean isTrue(int at) {
    return get(at).truth();
  }

  public Fields list(int at) {
    return of(get(at));
  }

  /** All of them, which are texts. */
  public List<String> texts() {
    return values.stream().map(each -> ((StringValue) each).value()).toList();
  }
}
