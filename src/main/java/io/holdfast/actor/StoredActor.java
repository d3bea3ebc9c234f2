package io.holdfast.actor;

import io.holdfast.actor.ActorData.Summary;
import io.holdfast.actor.ActorFact.MessageSent;
import io.holdfast.error.HoldfastException;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.model.Caller;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.SessionLedger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * An actor that a journal brings back, or that a follower keeps a copy of. Only those with the latest records have a
 * runtime. The others are packed: their facts are encoded, as in a snapshot.
 */
@ApiStatus.Internal
public final class StoredActor {
  private static final int MOST_UNPACKED = 16_384;
  private static final int LEAST_SHARE = 256;
  private static final ObjectVerticle.ObjectServices NO_HOST = ObjectVerticle.ObjectServices.ofNoHost();

  /** The actors of one replay. It guards all of them. */
  public static final class Replay {
    private final Deque<StoredActor> unpacked = new ArrayDeque<>();
    private final BiPredicate<String, Long> lives;
    private final Supplier<PartitionLayout> layout;

    /** @param lives as {@link SessionLedger#mayRepeat} */
    public Replay(BiPredicate<String, Long> lives, Supplier<PartitionLayout> layout) {
      this.layout = layout;
      this.lives = (session, latest) -> session.equals(Caller.OF_MESSAGES) || lives.test(session, latest);
    }

    public StoredActor add(Made made) {
      return new StoredActor(this, made);
    }

    /** Forgets the actors, which a table has now, or nobody. */
    public synchronized void clear() {
      unpacked.clear();
    }
  }

  private final Replay replay;
  private final Made made;
  private Captured packed; // null before its first record, and while it has a runtime
  private Summary summary = Summary.NOTHING; // this and the next: as of its packing
  private List<MessageSent> outbox = List.of();
  private ObjectRuntime runtime;
  private ActorObject object;

  private StoredActor(Replay replay, Made made) {
    this.replay = replay;
    this.made = new Made(made.object(), made.incarnation(), ActorObject.STORED.name(), ActorTable.NO_OPTIONS);
  }

  /** What each partition gets of a number of actors that is meant for a whole host. */
  static int shareOf(int actors, PartitionLayout layout) {
    return Math.max(LEAST_SHARE, actors / layout.count());
  }

  /** The type under which the journal has all actors. */
  public static ObjectType type() {
    return ActorObject.STORED;
  }

  public Made made() {
    return made;
  }

  /** Has the next record applied to the actor's runtime. */
  public void replay(Consumer<ObjectRuntime> record) {
    synchronized (replay) {
      record.accept(unpacked());
    }
  }

  private ObjectRuntime unpacked() {
    if (runtime == null) {
      if (replay.unpacked.size() >= shareOf(MOST_UNPACKED, replay.layout.get())) {
        replay.unpacked.poll().pack();
      }
      object = new ActorObject();
      runtime = new ObjectVerticle(made.object(), made.incarnation(), ActorObject.STORED, ActorTable.NO_OPTIONS, object,
          true, NO_HOST).runtime();
      if (packed != null) {
        unpack(packed, runtime);
      }
      packed = null;
      replay.unpacked.add(this);
    }
    return runtime;
  }

  /** A broken actor keeps its runtime, which knows why. */
  private void pack() {
    if (runtime != null && runtime.whyEnded() == null) {
      capture();
    }
  }

  /**
   * Packs the actor: only so does it forget the sessions that have ended.
   *
   * @throws HoldfastException if its facts could not be applied
   */
  public Captured capture() {
    synchronized (replay) {
      if (packed == null) {
        packed = pack(made, unpacked().capture());
        summary = object.summary();
        outbox = List.copyOf(object.data().outbox());
        runtime = null;
        object = null;
      }
      packed = withSessions(packed, replay.lives);
      return packed;
    }
  }

  /** The numbers of its messages that are not delivered. Throws as {@link #capture}. */
  public List<Long> messages() {
    synchronized (replay) {
      capture();
      return outbox.stream().map(MessageSent::number).toList();
    }
  }

  /** Gives the actor to its cell. @return its messages that are not delivered */
  List<MessageSent> moveTo(ActorCell cell) {
    synchronized (replay) {
      if (packed == null) {
        unpacked();
        pack();
      }
      cell.isStored = true;
      cell.idle = packed != null ? packed : Captured.asItWasKept(made);
      // a broken one is listed, too
      cell.count(packed != null ? summary : new Summary(1, 0, ActorData.NEVER, Long.MIN_VALUE));
      return packed != null ? outbox : List.of();
    }
  }

  // ---------------------------------------------------------------- the packed form

  static Captured pack(Made made, Captured state) {
    return new Captured(made, state.factNumber(), List.copyOf(state.sessions()), List.copyOf(state.latest()),
        List.copyOf(state.answers()), Arrays.stream(state.facts()).map(state.codec()::encode).toArray(), null);
  }

  static void unpack(Captured packed, ObjectRuntime into) {
    if (packed.facts() == null) {
      into.breakBecause("a fact of '" + into.name() + "' in the journal cannot be applied");
      return;
    }
    into.replay(new StoredRecord.Kept(packed.made(), packed.factNumber(), packed.sessions(), packed.latest(),
        packed.answers()));
    into.replay(Arrays.stream(packed.facts()).map(byte[].class::cast).toList());
  }

  /** Whether a text in its facts begins as the names of anonymous objects do. Cheaper than to decode them. */
  static boolean mayReferToAnonymous(Captured packed) {
    return packed != null && packed.facts() != null && Arrays.stream(packed.facts())
        .anyMatch(fact -> new String((byte[]) fact, StandardCharsets.ISO_8859_1).contains("\"~"));
  }

  /** The same with the progress and the answers of these sessions only. Nobody tells a packed actor of their ends. */
  static Captured withSessions(Captured state, BiPredicate<String, Long> kept) {
    int[] places = IntStream.range(0, state.sessions().size())
        .filter(place -> kept.test(state.sessions().get(place).session(), state.latest().get(place))).toArray();
    if (places.length == state.sessions().size()) {
      return state;
    }
    List<Progress> sessions = List.copyOf(Arrays.stream(places).mapToObj(state.sessions()::get).toList());
    Set<String> ids = sessions.stream().map(Progress::session).collect(Collectors.toSet());
    return new Captured(state.made(), state.factNumber(), sessions,
        List.copyOf(Arrays.stream(places).mapToObj(state.latest()::get).toList()),
        List.copyOf(state.answers().stream().filter(answer -> ids.contains(answer.session())).toList()), state.facts(),
        null);
  }

  /** Whether each session has received the answers of all calls that it has made of the actor. */
  static boolean isConfirmed(Captured state, SessionLedger ledger) {
    return IntStream.range(0, state.sessions().size())
        .allMatch(place -> ledger.hasRead(state.sessions().get(place).session(), state.latest().get(place)));
  }
}
