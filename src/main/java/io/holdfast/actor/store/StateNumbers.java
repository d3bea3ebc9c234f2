package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.StateNumbered;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Broken;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.StoredState;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the state of an actor with its number, whether the actor is loaded or packed.
 *
 * <p>The number is computed from what every version has stored: the incarnation, plus the count of facts, plus the
 * messages in the outbox. No fact lowers that sum, and the delivery of a message leaves it as it is. Before other facts
 * would give an unchanged state another number, a {@link StateNumbered} holds it. The journal's numbers skip each sum,
 * so the next actor of the name begins above it.
 */
@ApiStatus.Internal
public final class StateNumbers {
  /** Far more messages than an outbox can hold. */
  private static final long BEYOND_ANY_OUTBOX = 1 << 20;
  private static final byte[] STATE = beginning("state_set");
  private static final byte[] SORTED_STATE = beginning("sorted_state_set");
  private static final byte[] NUMBERED = beginning("state_numbered");
  private static final byte[] MESSAGE = beginning("message_sent");

  /** @param state null if there is none @param bytes about how large that is */
  public record NumberedState(long incarnation, long number, StateSet state, Collection<EntriesCounted> entries,
      long bytes) {
    public static final NumberedState NONE = new NumberedState(0, 0, null, List.of(), 0);

    public NumberedState with(StateSet other) {
      return other == state ? this : new NumberedState(incarnation, number, other, entries, bytes);
    }

    public StoredState shown(String actor) {
      return shown(actor, List.of());
    }

    public StoredState shown(String actor, List<ChangedEntries> changed) {
      String key = actor.indexOf('%') < 0 ? actor.substring(actor.indexOf('/') + 1) : ActorNames.key(actor);
      return new StoredState(actor, key, number, state == null ? 0 : state.version(),
          Optional.ofNullable(state).map(StateSet::state),
          entries.isEmpty() ? Optional.empty() : Optional.of(sizes(entries)),
          changed.isEmpty() ? Optional.empty() : Optional.of(changed));
    }
  }

  private StateNumbers() {
  }

  static Map<String, Long> sizes(Collection<EntriesCounted> entries) {
    Map<String, Long> sizes = new TreeMap<>();
    entries.forEach(counted -> sizes.put(counted.name(), counted.size()));
    return sizes;
  }

  static byte[] beginning(String fact) {
    return ("[\"" + fact + "\"").getBytes(StandardCharsets.UTF_8);
  }

  /** The number that a state would have if the latest fact had set it. */
  public static long sum(ObjectRuntime actor, ActorData data) {
    return actor.incarnation() + actor.factNumber() + data.outbox().size();
  }

  /** No state of an actor with so many facts has a higher number. */
  static long bound(long incarnation, long facts) {
    return incarnation + facts + Math.min(facts, BEYOND_ANY_OUTBOX); // after an import, the count is huge
  }

  /** For an import that raises an actor's sum: an encoded fact as it is, unless it holds the number of the state. */
  public static byte[] withNumber(byte[] fact, long number) {
    return begins(fact, NUMBERED) ? FactObject.STORED.facts().encode(new StateNumbered(number)) : fact;
  }

  /** 0 if it has no state. */
  public static long number(ObjectRuntime actor, ActorData data) {
    return data.state() == null ? 0 : data.numbered() != null ? data.numbered().number() : sum(actor, data);
  }

  /** @throws HoldfastException if the actor is broken */
  public static NumberedState read(ObjectRuntime actor, ActorData data) {
    if (actor.whyEnded() != null) {
      throw actor.whyEnded();
    }
    return new NumberedState(actor.incarnation(), number(actor, data), data.state(), data.entries().values(),
        data.stateBytes());
  }

  /** Decodes only the facts that it needs. @throws HoldfastException if the actor is broken */
  public static NumberedState read(Captured packed) {
    if (packed.facts() == null) {
      throw new Broken("a fact of '" + packed.made().object() + "' in the journal cannot be applied, so its state "
          + "cannot be read; drop that actor");
    }
    byte[] state = null;
    long held = 0;
    long sum = packed.made().incarnation() + packed.factNumber();
    for (Object each : packed.facts()) {
      byte[] fact = (byte[]) each;
      if (isState(fact)) {
        state = fact;
      } else if (begins(fact, NUMBERED)) {
        held = ((StateNumbered) FactObject.STORED.facts().decode(fact)).number();
      } else if (begins(fact, MESSAGE)) {
        sum++;
      }
    }
    if (state == null) {
      return NumberedState.NONE;
    }
    ActorFact fact = (ActorFact) FactObject.STORED.facts().decode(state);
    return new NumberedState(packed.made().incarnation(), held != 0 ? held : sum,
        StateSet.in(fact), EntryFacts.countsIn(packed), state.length);
  }

  static boolean isState(byte[] fact) {
    return begins(fact, STATE) || begins(fact, SORTED_STATE);
  }

  static boolean begins(byte[] fact, byte[] beginning) {
    return fact.length > beginning.length && Arrays.equals(fact, 0, beginning.length, beginning, 0, beginning.length);
  }
}
