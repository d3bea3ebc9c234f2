package io.holdfast.actor.plain;

import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.code.StoredValues;
import io.holdfast.actor.java.Trials;
import io.holdfast.actor.preflight.Trial;
import io.holdfast.actor.preflight.Trial.Objection;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.object.instance.KeyedInstance;
import io.holdfast.object.reference.KeyListeners;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The code of one loaded key. It keeps an {@link InstanceLife} for as long as its calls succeed. */
final class PerKeyCode implements ActorCode {
  final PerKeyClass type;
  final ActorSite home;
  private final KeyListeners listeners; // null unless its class takes any
  private InstanceLife life;
  private boolean willStore;
  private boolean isClosed;

  PerKeyCode(PerKeyClass type, ActorSite home) {
    this.type = type;
    this.home = home;
    listeners = !type.recipe.removesListeners() ? null : new KeyListeners(new KeyOwner(this), type.deployment.model(),
        () -> life.target(), () -> InstanceLife.storedAt(home));
    life = new InstanceLife(type, home, null, listeners);
  }

  @Override
  public KeyListeners listeners() {
    return listeners;
  }

  boolean isInCall() {
    return life.turn != null || home.isInTransaction();
  }

  @Override
  public CodeTurn prepare(Activation activation) {
    enlist();
    life.turn = new PerKeyTurn(this, life, activation);
    return life.turn;
  }

  /** In this order, an undeployment either sees the life, or is seen. */
  private void enlist() {
    if (life.target() == null) {
      type.lives.add(life);
    }
    if (type.isUndeployed()) {
      life.retire(true);
      throw new Unavailable("the class of '" + home.name() + "' was undeployed; repeat the call");
    }
  }

  /** A call has ended. If its instance is not kept, the next call restores the stored state. */
  void ended(boolean tookEffect, boolean keepsInstance) {
    InstanceLife own = life;
    own.turn = null;
    type.fullKeys.measure(home);
    if (listeners != null && (tookEffect || keepsInstance)) {
      listeners.callEnds(tookEffect);
    }
    if (!keepsInstance || type.isUndeployed()) {
      own.retire(false);
      beginLife(own.unstored.get());
    }
    storeSoon();
  }

  /** The present life has retired. */
  private void beginLife(StateSet unstored) {
    if (listeners != null && !isClosed) {
      listeners.leaveInstance();
    }
    life = new InstanceLife(type, home, unstored, listeners);
  }

  private void storeSoon() {
    if (life.unstored.get() != null && !willStore && !isClosed) {
      willStore = true;
      home.storeWithoutCall(() -> {
        willStore = false;
        return life.unstored.get();
      }, stored -> life.unstored.compareAndSet(stored, null));
    }
  }

  // ---------------------------------------------------------------- for operators

  @Override
  public Future<StoredValues> convert(StoredValues given, long version, long deadlineMs) {
    return withSpare(spare -> {
      StateSet state = stateIn(spare, given, version == 0 && !given.entries().isEmpty() ? type.version() : version);
      Supplier<StoredValues> whole = () -> new StoredValues(state, SortedParts.NONE, given.entriesAs(
          entriesOf(spare), type.version(), type.version(), type.warnings(), home.knownSchemas(), null));
      return version == 0 ? ReadPolicy.strictly(whole) : whole.get(); // an edit, or else a migration
    });
  }

  @Override
  public Future<List<Trial>> tryMigration(StoredValues given, long version, long deadlineMs) {
    return withSpare(spare -> {
      StateSet read = stateIn(spare, given, version);
      List<Trial> all = new ArrayList<>(List.of(new Trial(List.of(), read.version(), Optional.of(read.state()),
          given.state().version() < read.version(), List.of(), Optional.empty())));
      given.entries().forEach((name, own) -> own.forEach(entry ->
          all.add(Trials.ofEntry(entriesOf(spare), type.version(), name, entry.version(), entry.value()))));
      return all;
    }).recover(why -> !(why instanceof Failed) ? Future.failedFuture(why) // without a state, no entry is usable
        : Future.succeededFuture(Collections.nCopies(1 + given.entries().values().stream().mapToInt(List::size).sum(),
            Trial.of(List.of(Objection.toFailure(why))))));
  }

  private <T> Future<T> withSpare(Function<KeyedInstance, T> look) {
    enlist();
    InstanceLife own = life;
    return Future.<Void>future(there -> own.execute(there::complete)).map(there -> own.withSpare(look));
  }

  private static Map<String, EntryForm> entriesOf(KeyedInstance spare) {
    return ActorAccess.entriesOfHandle(spare.handle());
  }

  /** @param version that the state must get; 0 for any */
  private StateSet stateIn(KeyedInstance spare, StoredValues given, long version) {
    DictValue read;
    try {
      read = spare.restore(given.state().version() - 1, given.state().state());
      read = read != null ? read : spare.changed();
    } catch (Unavailable unfit) {
      throw new Failed("TypeError", unfit.getMessage());
    }
    StateSet state = read == null ? given.state() : InstanceLife.stateOf(spare, read);
    if (version != 0 && version != state.version()) {
      throw new Unavailable("'" + home.name() + "' was not migrated: the class at its host stores version "
          + state.version() + ", not " + version + "; deploy the same class on every host");
    }
    return state;
  }

  @Override
  public void forget() {
    home.run(() -> type.fullKeys.measureEdited(home)); // when the edit is stored
    life.retire(true);
    beginLife(null);
  }

  @Override
  public void close() {
    isClosed = true;
    if (listeners != null) {
      listeners.end(home.whyEnded());
    }
    life.retire(true);
  }

  @Override
  public boolean joinsTransactions() {
    return true;
  }

  @Override
  public void afterTransaction() {
    type.fullKeys.measure(home);
    if (listeners != null) {
      listeners.afterTransaction();
    }
  }

  @Override
  public boolean keepsTime() {
    return false;
  }

  @Override
  public ContextInternal context() {
    return life.context;
  }
}
