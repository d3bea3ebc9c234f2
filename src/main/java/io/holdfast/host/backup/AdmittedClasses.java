package io.holdfast.host.backup;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.fields.NamedClasses;
import io.holdfast.system.LogText;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * The Java classes that the states of an import may name.
 *
 * @param names of classes, each with its nested ones, and of packages, each with those below it
 */
@ApiStatus.Internal
public record AdmittedClasses(List<String> names) {
  /** Says why this fact cannot be imported. Only the facts of actors and the states of plain classes name classes. */
  Optional<String> refusalOf(byte[] fact, boolean isOfActor) {
    ListValue read = (ListValue) ValueJson.fromBytes(fact);
    Value kind = read.items().get(0);
    if (kind.equals(Value.of("state_edited"))) { // its bytes could complete any name
      return Optional.of("an export has whole states, and no 'state_edited'; export again");
    } else if (!isOfActor && !kind.equals(Value.of("state_became"))) {
      return Optional.empty();
    }
    return NamedClasses.in(read).stream().filter(each -> !admits(each)).findFirst()
        .map(each -> "this state names the Java class '" + LogText.oneLine(HoldfastException.shortened(each))
            + "', whose code the host would run. If it belongs there, add it or its package to --classes");
  }

  private boolean admits(String type) {
    return names.stream().anyMatch(each -> type.equals(each) || type.startsWith(each + ".")
        || type.startsWith(each + "$"));
  }
}
