package io.holdfast.actor.plain;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.StoredValues;
import io.holdfast.actor.preflight.Trial;
import io.holdfast.actor.preflight.Trial.Objection;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.object.Clock;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The code of one loaded key. It keeps an {@link InstanceLife} for as long as its calls succeed. */
final class PerKeyCode implements ActorCode {
  /** After a call, a watched instance is compared at this time, and then after twice as long each time. */
  private static final long FIRST_LOOK_MS = 500;

  final PerKeyClass type;
  final ActorSite home;
  private InstanceLife life;
  private Clock.Timer look; // null if none is planned
  private long lookPauseMs;
  private boolean wasCalled; // since that was planned
  private boolean willStore;
  private boolean isClosed;

  PerKeyCode(PerKeyClass type, ActorSite home) {
    this.type = type;
    this.home = home;
    life = new InstanceLife(type, home, null);
  }

  @Override
  public CodeTurn prepare(Activation activation) {
    if (!home.data().entries().isEmpty()) {
      throw new Unavailable("'" + home.name() + "' has the entries of an actor, which " + type + " cannot take; deploy "
          + "the actor's class again, or give perKey another name. Nothing is lost");
    }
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
  void ended(boolean keepsInstance) {
    InstanceLife own = life;
    own.turn = null;
    if (!keepsInstance || type.isUndeployed()) {
      own.retire(false);
      life = new InstanceLife(type, home, own.unstored.get());
    } else if (own.isWatched()) {
      wasCalled = true;
      if (look == null || lookPauseMs > FIRST_LOOK_MS) {
        planLook(FIRST_LOOK_MS);
      }
    }
    storeSoon();
  }

  // ---------------------------------------------------------------- changes that no call has made

  private void planLook(long pauseMs) {
    stopLook();
    wasCalled = false;
    lookPauseMs = pauseMs;
    look = home.clock().after(pauseMs, () -> {
      look = null;
      InstanceLife own = life;
      if (own.turn == null && own.isWatched()) {
        planLook(wasCalled ? FIRST_LOOK_MS : 2 * pauseMs);
        own.execute(() -> lookAt(own));
      }
    });
  }

  private void stopLook() {
    if (look != null) {
      look.stop();
      look = null;
    }
  }

  /** On the context of the instance. */
  private void lookAt(InstanceLife own) {
    if (own.turn == null) {
      own.lookForChange();
    }
    if (own.unstored.get() != null) {
      home.run(this::storeSoon);
    }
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
    enlist();
    InstanceLife own = life;
    return Future.<Void>future(there -> own.execute(there::complete)).map(there -> own.withSpare(spare -> {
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
      return new StoredValues(state, SortedParts.NONE, Map.of());
    }));
  }

  @Override
  public Future<List<Trial>> tryMigration(StoredValues given, long version, long deadlineMs) {
    return convert(given, version, deadlineMs).map(read -> new Trial(List.of(), read.state().version(),
            Optional.of(read.state().state()), false, List.of(), Optional.empty()))
        .recover(why -> why instanceof Failed ? Future.succeededFuture(Trial.of(List.of(Objection.toFailure(why))))
            : Future.failedFuture(why)).map(List::of);
  }

  @Override
  public void forget() {
    life.retire(true);
    life = new InstanceLife(type, home, null);
  }

  @Override
  public void close() {
    isClosed = true;
    stopLook();
    life.retire(true);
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
