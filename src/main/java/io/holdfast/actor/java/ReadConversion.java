package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.Downgrade;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.code.KnownSchemas;
import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.ConvertedValue;
import io.holdfast.actor.code.ValueBatch.VersionedValue;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.StateModel;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.object.Clock;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;

/** Converts one batch for a reader, with an instance that belongs to no actor. For one thread. */
final class ReadConversion {
  private final JavaActorClass type;
  private final StateModel form;
  private final ValueBatch batch;
  private final KnownSchemas schemas;
  private final DetachedInstance instance;
  private Actor<?> actor; // for the present value

  ReadConversion(JavaActorClass type, ValueBatch batch, KnownSchemas schemas, Clock clock) {
    this.type = type;
    this.batch = batch;
    this.schemas = schemas;
    instance = new DetachedInstance(type, clock::wallMs);
    form = type.state;
  }

  List<ConvertedValue> all() {
    return batch.values().stream().map(this::convert).toList();
  }

  private ConvertedValue convert(VersionedValue given) {
    try {
      actor = instance.forKey(given.key());
      type.noteEntries(schemas);
      return new ConvertedValue(Optional.of(batch.entries().isEmpty() ? state(given) : entry(given)), Optional.empty());
    } catch (RuntimeException | Error e) { // of the class, too
      return ConvertedValue.failed(e instanceof HoldfastException ? e.getMessage() : e.toString());
    }
  }

  private Value state(VersionedValue given) {
    StateSet stored = new StateSet(given.version(), (DictValue) given.value());
    Object state = type.readRecord(actor, stored, SortedParts.NONE, schemas.of(type.name()));
    if (batch.version() == form.version()) {
      return form.partsOf(state);
    }
    DictValue earlier = Downgrader.partsOf(downgrade(state));
    type.unchanged().requireKept(stored.version(), stored.state(), batch.version(), () -> earlier);
    return earlier;
  }

  @SuppressWarnings("unchecked") // with another record than its state, it throws a ClassCastException
  private Object downgrade(Object state) {
    if (!(actor instanceof Downgrade<?>)) {
      throw noDowngrade();
    }
    return ((Downgrade<Record>) actor).downgrade(batch.version(), (Record) state);
  }

  private Value entry(VersionedValue given) {
    EntryForm entries = ActorAccess.entriesOf(actor).get(batch.entries().orElseThrow());
    if (entries == null || entries.upgrade() == null && entries.downgrade() == null) {
      return given.value();
    } else if (batch.version() < form.version() && entries.downgrade() == null) {
      throw noDowngrade();
    }
    Object read = entries.read(given.version(), given.value(), form.version(), type.warnings(),
        schemas.of(type.name()));
    return batch.version() == form.version() ? entries.values().toValue(read)
        : entries.downgraded(batch.version(), read);
  }

  private Unavailable noDowngrade() {
    return new Unavailable(type + " has no downgrade");
  }
}
