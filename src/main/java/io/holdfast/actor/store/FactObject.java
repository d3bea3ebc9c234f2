package io.holdfast.actor.store;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.object.ObjectType;
import io.holdfast.object.UserObject;
import io.holdfast.value.DictValue;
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
      MessageBodies.apply(fact, data, incarnation, store);
    }
  }

  @Override
  protected boolean hasFactsOnDisk() {
    return data.hasStubs();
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
    return refusalOfBatch(name);
  }

  public static BadArguments refusalOfBatch(String name) {
    return new BadArguments("'" + name + "' is an actor, and actors take no part in batches; give it an operation that "
        + "does all of it, and sends messages to the other objects");
  }

  /** A deleted actor is removed, and its next call makes another. */
  @Override
  protected boolean forgetsFactNumbers() {
    return true;
  }
}
