package io.holdfast.actor.store;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.objects.OnDemandNames;
import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.model.OperationModel;
import io.holdfast.object.ObjectType;
import io.holdfast.object.UserObject;
import io.holdfast.value.DictValue;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** An actor as a shared object that only takes facts. Followers and tools need no more, and no class of a user. */
@ApiStatus.Internal
public class FactObject extends UserObject<ActorFact> implements AnyActor {
  /** The type under which the journal has all actors. Their own types are in their names. */
  public static final ObjectType STORED = ObjectType.of(FactObject.class);
  public static final DictValue NO_OPTIONS = DictValue.of();

  /** About what the fencing token of a lock takes. */
  private static final int GUARD_BYTES = 64;

  private final ActorData data = new ActorData();
  private EntryStore store; // null if facts are only checked
  private long incarnation;
  private Map<Long, ActorFact> forWatchers = Map.of(); // the whole facts of stubs

  public void keepsEntriesIn(EntryStore where, long own) {
    store = where;
    incarnation = own;
  }

  public ActorData data() {
    return data;
  }

  public ActorData.Summary summary() {
    return data.summary((long) GUARD_BYTES * guards());
  }

  @Override
  protected void apply(ActorFact fact) {
    EntryFacts.apply(fact, data, incarnation, store);
    if (store == null) {
      data.apply(fact);
    } else {
      KeptAnswers.apply(fact, incarnation, store);
      MessageBodies.apply(fact, data, incarnation, store);
    }
  }

  /** Frees what the store has of the actor, which was dropped. */
  public void forgetStored() {
    StoredActor.forget(data.entries().values(), data.answers().generations(), summary(), incarnation, store);
  }

  /** Returns the stubs that have to be read before a watcher can get a present state of at most so many bytes. */
  public List<ActorFact> stubsForWatchers(long mostBytes) {
    return !data.hasStubs() || data.outboxBytes() + data.failedBytes() > mostBytes
        || MessageBodies.messagesOf(data).allMatch(fact -> whole(fact) != null) ? List.of()
        : MessageBodies.messagesOf(data).filter(MessageBodies::isStub).toList();
  }

  public void keepForWatchers(List<ActorFact> whole) {
    forWatchers = whole.stream().collect(Collectors.toMap(MessageBodies::idOf, fact -> fact));
  }

  @Override
  protected Object whole(Object fact) {
    return fact instanceof ActorFact own && MessageBodies.isStub(own) ? forWatchers.get(MessageBodies.idOf(own)) : fact;
  }

  @Override
  protected Stream<ActorFact> snapshot() {
    return data.snapshot();
  }

  @Override
  protected Object perform(OperationModel operation, Arguments arguments) {
    throw new IllegalStateException("an actor without a class has no operations of its own");
  }

  @Override
  protected HoldfastException ran(OperationModel operation) {
    return null;
  }

  @Override
  protected BadArguments takesNoBatch(String name) {
    return OnDemandNames.refusalOfBatch(name);
  }

  /** A deleted actor is removed, and its next call makes another. */
  @Override
  protected boolean forgetsFactNumbers() {
    return true;
  }

  /** The code of an actor reads its arguments itself, because it knows the other versions of its class. */
  @Override
  protected final Arguments input(OperationModel operation, Arguments arguments, Caller caller) {
    return arguments;
  }
}
