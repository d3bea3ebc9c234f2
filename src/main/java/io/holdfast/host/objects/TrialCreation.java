package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException;
import io.holdfast.host.Host;
import io.holdfast.object.ObjectType;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** Tells without a host whether it would accept the options of a named object. */
@ApiStatus.Internal
public final class TrialCreation {
  private TrialCreation() {
  }

  /**
   * Checks the options as {@link Host#create} does. Runs no constructor.
   *
   * @param hasJournal whether objects can survive a restart
   * @return the options for {@link ObjectType#create}
   * @throws HoldfastException what the host would answer
   */
  public static DictValue options(ObjectType type, DictValue given, boolean hasJournal) {
    CreateOptions wanted = CreateOptions.of(type.name(), given);
    DictValue complete = type.completeOptions(wanted.own());
    wanted.lasts(type, true, hasJournal);
    if (hasJournal) {
      wanted.refuseUnchosenMemory(type);
    }
    return complete;
  }

  /**
   * The names of those options that the type does not have.
   *
   * @throws HoldfastException if an option of every type has a wrong value
   */
  public static List<String> unknownOptions(ObjectType type, DictValue given) {
    return CreateOptions.of(type.name(), given).own().entries().keySet().stream()
        .map(name -> ((StringValue) name).value()).filter(name -> !type.hasOption(name)).toList();
  }
}
