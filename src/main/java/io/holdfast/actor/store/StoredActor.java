package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.ActorFact.AnswersCounted;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.error.HoldfastException;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.model.Call;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.overview.ActorPart;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * One of the {@link ReplayedActors}, which guard it. It has a runtime, or is packed: its facts are encoded, as in a
 * snapshot.
 */
@ApiStatus.Internal
public final class StoredActor {
  private static final ObjectVerticle.ObjectServices NO_HOST = ObjectVerticle.ObjectServices.ofNoHost(Optional.empty());
  private static final int ANSWERS_PER_STAY = 4;
  /** A broken actor is listed, too. */
  private static final Summary OF_BROKEN = new Summary(1, 0, ActorData.NEVER, Long.MIN_VALUE, 0, 0, 0);

  /** Whether the file was ever given it. */
  public boolean onDisk;
  private final Made made;
  private Captured packed; // null before its first record, and while it has a runtime
  private Summary summary = Summary.NOTHING; // as of its packing
  private HoldfastException whyBroken; // null if it is not
  private ObjectRuntime runtime;
  private FactObject object;
  private int staysLeft;

  StoredActor(Made made) {
    this.made = made;
  }

  StoredActor(IdleActor read) {
    this(read.state().made());
    packed = read.state();
    summary = read.summary();
    onDisk = true;
  }

  /** The type under which the journal has all actors. */
  public static ObjectType type() {
    return FactObject.STORED;
  }

  /** The record of an actor's creation. */
  public static Made made(String name, long incarnation) {
    return new Made(name, incarnation, FactObject.STORED.name(), FactObject.NO_OPTIONS);
  }

  public String name() {
    return made.object();
  }

  long incarnation() {
    return made.incarnation();
  }

  public Captured packed() {
    return packed;
  }

  public Summary summary() {
    return summary;
  }

  /** Frees what the store has of an actor that was dropped. */
  void forgetIn(EntryStore store) {
    if (object != null) {
      object.forgetStored();
    } else {
      forget(packed, summary, incarnation(), store);
    }
  }

  /** The same for a packed actor, which may be null. */
  public static void forget(Captured packed, Summary summary, long incarnation, EntryStore store) {
    forget(EntryFacts.countsIn(packed), KeptAnswers.generationsIn(packed), summary, incarnation, store);
  }

  static void forget(Collection<EntriesCounted> entries, Collection<AnswersCounted> answers, Summary summary,
      long incarnation, EntryStore store) {
    for (ActorPart part : ActorData.PARTS) {
      Runnable drop = switch (part) {
        case STATE, REMINDERS -> () -> { }; // only the actor's own facts have them
        case ENTRIES -> () -> EntryFacts.forget(entries, incarnation, store);
        case MESSAGES -> () -> MessageBodies.forget(summary, incarnation, store);
        case TASKS, FAILED_MESSAGES -> () -> { }; // they share the space of the messages
        case ANSWERS -> () -> KeptAnswers.forget(answers, incarnation, store);
      };
      drop.run();
    }
  }

  /** Hands over the data of the packed actor, if it has an outbox. It is read again, so that followers keep less. */
  public void withOutbox(Consumer<ActorData> taker) {
    if (summary.waiting() > 0) {
      taker.accept(withoutState(packed));
    }
  }

  /** Estimates the heap of its data while it has a runtime, and is 0 otherwise. */
  long unpackedBytes() {
    return object == null ? 0 : object.data().heapBytes();
  }

  /** Applies its next record. It has a runtime from now on, unless it is broken. */
  void replay(StoredRecord record, EntryStore entries) {
    if (whyBroken != null) {
      return;
    } else if (runtime == null) {
      object = new FactObject();
      object.keepsEntriesIn(entries, made.incarnation());
      runtime = new ObjectVerticle(made.object(), made.incarnation(), FactObject.STORED, FactObject.NO_OPTIONS, object,
          true, NO_HOST).runtime();
      if (packed != null) {
        unpack(packed, runtime);
        staysLeft = packed.answers().size() / ANSWERS_PER_STAY;
      }
      packed = null;
    }
    if (record instanceof StoredRecord.Kept kept) {
      runtime.replay(kept);
    } else if (record instanceof StoredRecord.KeptFacts more) {
      runtime.replay(more.facts());
    } else if (record instanceof StoredRecord.Turn turn) {
      runtime.replay(turn);
    }
  }

  /**
   * Whether it keeps its runtime when one more actor needs room. A busy actor remembers thousands of answers, and a
   * replay that packed all of them for each of its records would fall behind the leader for good.
   */
  boolean asksToStay() {
    return staysLeft-- > 0;
  }

  /** Ends its runtime. @param lives as for {@link #withSessions} */
  void pack(BiPredicate<String, Long> lives) {
    if (runtime != null) {
      whyBroken = runtime.whyEnded();
      packed = whyBroken != null ? Captured.asItWasKept(made) : withSessions(pack(made, runtime.capture()), lives);
      summary = whyBroken != null ? OF_BROKEN : object.summary();
      runtime = null;
      object = null;
    }
  }

  /** The packed actor, which forgets the sessions that have ended. */
  Captured forget(BiPredicate<String, Long> lives) {
    packed = withSessions(packed, lives);
    return packed;
  }

  /** @throws HoldfastException if its facts could not be applied */
  public Captured requireWhole() {
    if (whyBroken != null) {
      throw whyBroken;
    }
    return packed;
  }

  /** Whether the packed actor may go to disk: a new leader need not do anything about it at once. */
  boolean mayLeave() {
    return whyBroken == null && summary.allBytes() > 0 && !mayReferToAnonymous(packed);
  }

  // ---------------------------------------------------------------- the packed form

  public static Captured pack(Made made, Captured state) {
    Object[] facts = new Object[state.facts().length];
    Arrays.setAll(facts, i -> state.codec().encode(state.facts()[i]));
    return new Captured(made, state.factNumber(), List.copyOf(state.sessions()), List.copyOf(state.latest()),
        List.copyOf(state.answers()), facts, null);
  }

  /** Decodes a packed actor, but not its state, which is the only fact of most. */
  public static ActorData withoutState(Captured packed) {
    ActorData data = new ActorData();
    for (Object each : packed.facts()) {
      if (!StateNumbers.isState((byte[]) each)
          && FactObject.STORED.facts().decode((byte[]) each) instanceof ActorFact own) {
        data.apply(own);
      }
    }
    return data;
  }

  public static void unpack(Captured packed, ObjectRuntime into) {
    if (packed.facts() == null) {
      into.breakBecause("a fact of '" + into.name() + "' in the journal cannot be applied");
      return;
    }
    into.replay(new StoredRecord.Kept(packed.made(), packed.factNumber(), packed.sessions(), packed.latest(),
        packed.answers()));
    into.replay(Arrays.asList(Arrays.copyOf(packed.facts(), packed.facts().length, byte[][].class)));
  }

  /** Whether a text in its facts begins as the names of anonymous objects do. Cheaper than to decode them. */
  public static boolean mayReferToAnonymous(Captured packed) {
    for (Object fact : packed == null || packed.facts() == null ? new Object[0] : packed.facts()) {
      if (mayReferToAnonymous((byte[]) fact)) {
        return true;
      }
    }
    return false;
  }

  static boolean mayReferToAnonymous(byte[] fact) {
    for (int i = 1; i < fact.length; i++) {
      if (fact[i] == '~' && fact[i - 1] == '"') {
        return true;
      }
    }
    return false;
  }

  /** The same with the progress and the answers of these sessions only. Nobody tells a packed actor of their ends. */
  public static Captured withSessions(Captured state, BiPredicate<String, Long> kept) {
    int[] all = new int[state.sessions().size()];
    int count = 0;
    for (int place = 0; place < all.length; place++) {
      if (kept.test(state.sessions().get(place).session(), state.latest().get(place))) {
        all[count++] = place;
      }
    }
    if (count == all.length) {
      return state;
    }
    int[] places = Arrays.copyOf(all, count);
    List<Progress> sessions = List.copyOf(Arrays.stream(places).mapToObj(state.sessions()::get).toList());
    Set<String> ids = sessions.stream().map(Progress::session).collect(Collectors.toSet());
    return new Captured(state.made(), state.factNumber(), sessions,
        List.copyOf(Arrays.stream(places).mapToObj(state.latest()::get).toList()),
        List.copyOf(state.answers().stream().filter(answer -> ids.contains(answer.session())).toList()), state.facts(),
        null);
  }

  /**
   * Whether each session has received the answers of all calls that it has made of the actor. The inner calls of
   * transactions have no numbers, so a session that makes only those never confirms anything.
   */
  public static boolean isConfirmed(Captured state, SessionLedger ledger) {
    return IntStream.range(0, state.sessions().size())
        .allMatch(place -> state.latest().get(place) == Call.NOT_REPEATED
            || ledger.hasRead(state.sessions().get(place).session(), state.latest().get(place))
            || areAllDelivered(state, place, ledger));
  }

  /**
   * Whether the ledger would refuse a late copy of each message that the actor has got in this session. The actor has
   * forgotten those below its floor. They were delivered before the message that has the number of that floor.
   */
  private static boolean areAllDelivered(Captured state, int place, SessionLedger ledger) {
    String id = state.sessions().get(place).session();
    return ledger.isDelivered(id, state.sessions().get(place).floor())
        && ledger.isDelivered(id, state.latest().get(place))
        && state.answers().stream().filter(answer -> answer.session().equals(id)).allMatch(ledger::isNeedless);
  }
}
