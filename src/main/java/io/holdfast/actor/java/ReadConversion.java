package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.Downgrade;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.code.KnownSchemas;
import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.ConvertedValue;
import io.holdfast.actor.code.ValueBatch.VersionedValue;
import io.holdfast.actor.scope.ActorScope;
import io.holdfast.actor.scope.OperationScope;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.StateModel;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.object.Clock;
import io.holdfast.schema.Strictness;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;

/** Converts one batch for a reader, with an instance that belongs to no actor. For one thread. */
final class ReadConversion implements ActorScope {
  private final JavaActorClass type;
  private final StateModel form;
  private final ValueBatch batch;
  private final KnownSchemas schemas;
  private final Clock clock;
  private Actor<?> actor; // null before the first value
  private String key;
  private boolean knowsKey; // the instance has asked for it, and may have cached what follows from it

  ReadConversion(JavaActorClass type, ValueBatch batch, KnownSchemas schemas, Clock clock) {
    this.type = type;
    this.batch = batch;
    this.schemas = schemas;
    this.clock = clock;
    form = type.state;
  }

  List<ConvertedValue> all() {
    return batch.values().stream().map(this::convert).toList();
  }

  private ConvertedValue convert(VersionedValue given) {
    try {
      if (actor == null || knowsKey && !given.key().equals(key)) {
        actor = type.newInstance();
        ActorAccess.belongTo(actor, this);
        type.noteEntries(schemas);
      }
      key = given.key();
      return new ConvertedValue(Optional.of(batch.entries().isEmpty() ? state(given) : entry(given)), Optional.empty());
    } catch (RuntimeException | Error e) { // of the class, too
      return ConvertedValue.failed(e instanceof HoldfastException ? e.getMessage() : e.toString());
    }
  }

  private Value state(VersionedValue given) {
    Object[] state = new Object[1];
    form.read(given.version(), (DictValue) given.value(), SortedParts.NONE, schemas.of(type.name()),
        ActorAccess.upgradeOf(actor), read -> state[0] = read);
    return batch.version() == form.version() ? form.partsOf(state[0]) : Downgrader.partsOf(downgrade(state[0]));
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
    Object read = entries.read(given.version(), given.value(), form.version(), strictness(), schemas.of(type.name()));
    return batch.version() == form.version() ? entries.values().toValue(read)
        : entries.downgraded(batch.version(), read);
  }

  private Unavailable noDowngrade() {
    return new Unavailable(type + " has no downgrade");
  }

  @Override
  public String key() {
    knowsKey = true;
    return key;
  }

  @Override
  public long wallMs() {
    return clock.wallMs();
  }

  @Override
  public Strictness strictness() {
    return form.strictness();
  }

  @Override
  public ActorSite home() {
    throw outsideOperation();
  }

  @Override
  public OperationScope operationOf(Object instance) {
    throw outsideOperation();
  }

  @Override
  public void requireCancelIsMeant() {
    throw outsideOperation();
  }

  private static IllegalStateException outsideOperation() {
    return new IllegalStateException("a conversion for a reader runs outside the actor; let it use only its "
        + "arguments, key() and now()");
  }
}
