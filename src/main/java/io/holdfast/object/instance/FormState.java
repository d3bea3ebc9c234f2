package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateModel.Written;
import io.holdfast.value.DictValue;

/**
 * The state of an instance is the record of its {@link StateForm}. A state of an earlier version is stored in its new
 * form only with the next change: until then, a host that still has the earlier class can take over.
 */
final class FormState extends InstanceState {
  private final StateForm<Record> instance;
  private final StateModel form;
  private Written known; // the last state that was read
  private boolean isConverted; // the journal has that state in the form of an earlier version

  @SuppressWarnings("unchecked") // the record is that of its state()
  FormState(Object instance, StateModel form) {
    this.instance = (StateForm<Record>) instance;
    this.form = form;
  }

  @Override
  long version() {
    return form.version();
  }

  @Override
  DictValue first() {
    return first(limit.getAsInt());
  }

  private DictValue first(int mostBytes) {
    known = form.requireStorable(form.write(instance::state), mostBytes, null);
    return known.parts();
  }

  @Override
  DictValue take(long version, DictValue stored) {
    restore(version, stored);
    isConverted = version != form.version();
    first(Math.max(limit.getAsInt(), StateSize.toOpen(stored)));
    return null;
  }

  @Override
  DictValue changed() {
    return read(isConverted);
  }

  @Override
  DictValue changedWithoutCall() {
    return read(false);
  }

  private DictValue read(boolean evenIfSame) {
    Written state = form.writeOf(instance, known);
    if (state.isSameAs(known) && !evenIfSame) {
      return null;
    }
    try {
      known = form.requireStorable(state, mostBytes(), known);
    } catch (TooLarge large) {
      throw new TooLarge(large.getMessage() + waysOut);
    }
    isConverted = false;
    return state.parts();
  }

  @Override
  HoldfastException putBack(HoldfastException unstored) {
    try {
      restore(form.version(), known.parts());
      return null;
    } catch (Unavailable e) {
      return e;
    }
  }

  private void restore(long version, DictValue parts) {
    form.read(version, parts, instance::upgrade, state -> instance.restore((Record) state));
  }
}
