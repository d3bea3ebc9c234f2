package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.fields.DurableFields;
import io.holdfast.model.fields.FieldChoice;
import io.holdfast.model.fields.InstanceFactory;
import io.holdfast.model.fields.SharedLayouts;
import io.holdfast.model.fields.UnfitField;
import io.holdfast.value.DictValue;
import java.util.Set;

/** The state of an instance is its fields. */
final class FieldState extends InstanceState {
  private final String type;
  private final DurableFields fields;
  private Set<String> unknown = Set.of();

  /** @throws HoldfastException if no state of the instance could be stored */
  FieldState(Object instance, FieldChoice choice, InstanceFactory factory, SharedLayouts shared) {
    type = instance.getClass().getName();
    try {
      fields = new DurableFields(instance, choice, factory, shared);
    } catch (HoldfastException ofFactory) {
      throw ofFactory;
    } catch (RuntimeException | LinkageError e) {
      throw cannotBeStored(e);
    }
  }

  @Override
  long version() {
    return DurableFields.VERSION;
  }

  @Override
  DictValue first() {
    return changed();
  }

  /** A new field is stored at once, because its first value may be random, and a read may show it. */
  @Override
  DictValue take(long version, DictValue stored) {
    String cannot = type + " cannot take the stored state: ";
    if (version != DurableFields.VERSION) {
      throw new Unavailable(cannot + "a StateForm has written it; implement StateForm again. Nothing is lost");
    }
    try {
      fields.limitTo(limit.getAsInt());
      unknown = fields.restore(stored);
      return fields.changed();
    } catch (RuntimeException | LinkageError e) {
      throw new Unavailable(cannot + reason(e) + ". Nothing is lost");
    }
  }

  @Override
  void hooksHaveRun() {
    try {
      fields.hookHasRun();
    } catch (UnfitField e) {
      throw cannotBeStored(e);
    }
  }

  @Override
  DictValue changed() {
    try {
      fields.limitTo(mostBytes());
      return fields.changed();
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      throw cannotBeStored(e);
    }
  }

  /** Only a new instance is sure to have nothing of the call, also in the fields that are not stored. */
  @Override
  HoldfastException putBack(HoldfastException unstored) {
    return unstored;
  }

  @Override
  Set<String> leftOut() {
    return fields.leftOut();
  }

  @Override
  Set<String> unknown() {
    return unknown;
  }

  private HoldfastException cannotBeStored(Throwable why) {
    String message = "the state of " + type + " cannot be stored: " + reason(why);
    return why instanceof UnfitField unfit && unfit.isTooLarge()
        ? new TooLarge(message + "; keep less in one object" + waysOut) : new Failed("TypeError", message);
  }

  /** The message of any other exception might quote the state. */
  private static String reason(Throwable why) {
    return why instanceof UnfitField ? why.getMessage() : "its fields throw " + why.getClass().getName()
        + "; change them only in its methods and in the callbacks of its own context";
  }
}
