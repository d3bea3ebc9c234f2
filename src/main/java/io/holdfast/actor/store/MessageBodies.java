package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.ActorFact.FailureEnded;
import io.holdfast.actor.store.ActorFact.MessageDelivered;
import io.holdfast.actor.store.ActorFact.MessageFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.Replica.StreamedFacts;
import io.holdfast.model.ObjectCall;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Keeps the messages of a large outbox, and many failed ones, in the {@link EntryStore}. So an actor with a full outbox
 * is quick to load. The actor has a <i>stub</i> of each: the same fact, with a note of its size in place of the
 * arguments and the stack. No call has text as its arguments, so a stub cannot be mistaken for a message.
 *
 * <p>Stubs exist only in the heap, the file and checkpoints. The log, snapshots and exports have the whole facts.
 */
@ApiStatus.Internal
public final class MessageBodies {
  /** The spaces of entries have positive numbers. */
  private static final long SPACE = -1;
  /** A smaller fact would save less heap than its stub takes. */
  static final int SMALLEST = 256;
  private static final int LONGEST_STUB = 16 << 10;
  private static final String NOTE = "on disk: ";
  private static final byte[] SENT = StateNumbers.beginning("message_sent");
  private static final byte[] FAILED = StateNumbers.beginning("message_failed");

  private MessageBodies() {
  }

  // ---------------------------------------------------------------- stubs

  private static Value argumentsOf(ActorFact fact) {
    return fact instanceof MessageSent sent ? sent.call().args()
        : fact instanceof MessageFailed failed ? failed.args() : null;
  }

  private static ActorFact withArguments(ActorFact fact, Value arguments) {
    if (fact instanceof MessageFailed failed) {
      return new MessageFailed(failed.number(), failed.object(), failed.op(), arguments, failed.toActor(),
          failed.reminder(), failed.atMs(), failed.times(), "", "");
    }
    MessageSent sent = (MessageSent) fact;
    return new MessageSent(sent.number(), new ObjectCall(sent.call().object(), sent.call().op(), arguments),
        sent.toActor());
  }

  /** Returns false for null. */
  public static boolean isStub(ActorFact fact) {
    return isNote(argumentsOf(fact));
  }

  /** Returns true for the arguments of a stub. */
  public static boolean isNote(Value arguments) {
    return arguments instanceof StringValue text && text.value().startsWith(NOTE);
  }

  /** Returns what {@link ActorData#weigh} gives for the whole fact. */
  static long weightOf(ActorFact stub) {
    String note = ((StringValue) argumentsOf(stub)).value();
    return Long.parseLong(note, NOTE.length(), note.lastIndexOf(' '), 10);
  }

  /** Estimates the heap that the arguments of a message take, or would take if they were read. */
  public static long heapBytes(ActorFact fact) {
    if (!isStub(fact)) {
      return Weight.inHeap(argumentsOf(fact));
    }
    String note = ((StringValue) argumentsOf(fact)).value();
    return Long.parseLong(note, note.lastIndexOf(' ') + 1, note.length(), 10);
  }

  /** Returns null unless the encoded fact is a stub. */
  private static ActorFact stubIn(Object encoded) {
    return encoded instanceof byte[] bytes && bytes.length < LONGEST_STUB
        && (StateNumbers.begins(bytes, SENT) || StateNumbers.begins(bytes, FAILED))
        && new String(bytes, StandardCharsets.ISO_8859_1).contains(NOTE)
        && FactObject.STORED.facts().decode(bytes) instanceof ActorFact fact && isStub(fact) ? fact : null;
  }

  /** A message keeps its number when it fails, and a snapshot must not take the one fact for the other. */
  static long idOf(ActorFact fact) {
    return fact instanceof MessageSent sent ? sent.number() : -((MessageFailed) fact).number();
  }

  private static byte[] keyOf(ActorFact fact) {
    return EntryBytes.number(idOf(fact));
  }

  // ---------------------------------------------------------------- to the store

  /** Applies any fact to the actor's data, and moves messages to the store if the actor has too many bytes of them. */
  static void apply(ActorFact fact, ActorData data, long incarnation, EntryStore store) {
    ActorFact ended = !data.hasStubs() ? null : fact instanceof MessageDelivered end ? data.message(end.number())
        : fact instanceof FailureEnded end ? data.failure(end.number()) : null;
    if (isStub(ended)) {
      store.write(new Space(incarnation, SPACE), List.of(Map.entry(keyOf(ended), EntryBytes.REMOVED)));
    }
    data.apply(fact);
    boolean isFirst = !data.hasStubs();
    if (data.outboxBytes() + data.failedBytes() >= store.inlineBytes()
        && move(fact, data, incarnation, store) && isFirst) {
      messagesOf(data).toList().forEach(earlier -> move(earlier, data, incarnation, store));
    }
  }

  static Stream<ActorFact> messagesOf(ActorData data) {
    return Stream.concat(data.outbox().stream(), data.failed().stream());
  }

  /** Returns false if the fact has to stay in the actor. */
  private static boolean move(ActorFact fact, ActorData data, long incarnation, EntryStore store) {
    boolean isMessage = fact instanceof MessageSent // the next failure of a reminder is compared with the earlier ones
        || fact instanceof MessageFailed failed && failed.reminder().isEmpty();
    long weight = isMessage && !isStub(fact) ? ActorData.weigh(fact) : -1;
    if (weight < Math.min(SMALLEST, store.inlineBytes())) {
      return false;
    }
    byte[] whole = FactObject.STORED.facts().encode(fact);
    ActorFact stub = withArguments(fact, Value.of(NOTE + weight + " " + heapBytes(fact)));
    if (StoredActor.mayReferToAnonymous(whole)
        || whole.length > LONGEST_STUB / 2 && FactObject.STORED.facts().encode(stub).length >= LONGEST_STUB) {
      return false;
    }
    store.write(new Space(incarnation, SPACE), List.of(Map.entry(keyOf(fact), whole)));
    data.replaceWith(stub);
    return true;
  }

  /** Frees the messages of an actor that was dropped. */
  public static void forget(Summary actor, long incarnation, EntryStore store) {
    if (actor.hasMessages()) {
      store.forget(new Space(incarnation, SPACE));
    }
  }

  // ---------------------------------------------------------------- and back

  /**
   * Returns the facts in their order, each whole. A message that ends during the read may be left out. The result is
   * complete at once if there is no stub, and otherwise completes on any thread.
   */
  @SuppressWarnings("unchecked") // a key belongs to one kind of fact
  public static <F extends ActorFact> Future<List<F>> read(EntryStore store, long incarnation, List<F> facts) {
    List<byte[]> keys = facts.stream().filter(MessageBodies::isStub).map(MessageBodies::keyOf).toList();
    if (keys.isEmpty()) {
      return Future.succeededFuture(facts);
    }
    return store.find(new Space(incarnation, SPACE), keys, (key, whole) -> Optional.ofNullable(whole)).map(found -> {
      Iterator<Optional<byte[]>> next = found.iterator();
      return facts.stream().flatMap(fact -> !isStub(fact) ? Stream.of(fact)
          : next.next().map(whole -> (F) FactObject.STORED.facts().decode(whole)).stream()).toList();
    });
  }

  /** Blocks. Returns the whole fact, or null if its message has ended. */
  public static ActorFact readNow(EntryStore store, long incarnation, ActorFact fact) {
    if (!isStub(fact)) {
      return fact;
    }
    byte[] whole = store.findNow(new Space(incarnation, SPACE), keyOf(fact));
    return whole == null ? null : (ActorFact) FactObject.STORED.facts().decode(whole);
  }

  /**
   * Returns the packed actor without stubs, for a snapshot or an export. A message may end before it is read. It is
   * then written without arguments, which does no harm, because the log behind the snapshot has its end.
   */
  static Captured whole(Captured packed, EntryStore store) {
    if (packed.facts() == null) {
      return packed;
    }
    Space space = new Space(packed.made().incarnation(), SPACE);
    Object[] facts = packed.facts().clone();
    for (int i = 0; i < facts.length; i++) {
      ActorFact stub = stubIn(facts[i]);
      if (stub != null) {
        facts[i] = (StreamedFacts) sink -> {
          byte[] whole = store.findNow(space, keyOf(stub));
          sink.take(whole != null ? whole : FactObject.STORED.facts().encode(withArguments(stub, Value.none())));
        };
      }
    }
    return new Captured(packed.made(), packed.factNumber(), packed.sessions(), packed.latest(), packed.answers(), facts,
        null);
  }
}
