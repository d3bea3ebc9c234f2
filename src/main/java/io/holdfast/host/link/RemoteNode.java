package io.holdfast.host.link;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.value.MalformedValue;
import io.holdfast.wire.FrameOutput.FrameTooLong;
import io.vertx.core.buffer.Buffer;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is under way between this node and another one. A {@link NodeLink} has one for each node. Calls of this node are
 * kept until they are answered or their fate is known; calls of the other node until they are answered.
 */
@ApiStatus.Internal
public final class RemoteNode {
  /** Calls under way to one object; one more is refused. A {@link Question} does not count, and is never refused. */
  public static final int MOST_IN_FLIGHT = 10_000;
  /** The same for all objects of the node. It leaves room beside a slow one. */
  private static final int MOST_TO_NODE = 4 * MOST_IN_FLIGHT;
  private static final Logger log = LoggerFactory.getLogger(NodeLink.class);
  private static final long DEADLINE_GRACE_MS = 1_000;
  /** How soon an answer is sent again that could not leave. */
  private static final long RESEND_MS = 100;
  private static final int SHORT_ANSWER_BYTES = 1_024;
  /** How long a call waits for a node that is no member: it may be about to join. */
  private static final long STRANGER_MS = 3_000;

  /** Decides what becomes of a call that the other node could not answer. */
  public interface Fate {
    /** The object is not there; the call did not run. @param at the node that has it; null if that is not known */
    void notHere(String at);

    /** The object has moved, or the other node is lost. @param why says so, as in "…; it may have run" */
    void lost(boolean mayHaveRun, String why);

    /** Whether the call went to that node only because it led this partition. */
    default boolean isForLeaderOf(int partition) {
      return false;
    }

    /** Whether the call runs once however often it is sent, or does no harm when it runs twice. */
    default boolean mayRepeat() {
      return false;
    }
  }

  /** A call of this node that another one runs. */
  private static final class SentCall {
    private final Call call;
    private final Fate fate;
    private final long sentMs;
    private volatile boolean cancelled;
    private boolean doubted;

    SentCall(Call call, Fate fate, long sentMs) {
      this.call = call;
      this.fate = fate;
      this.sentMs = sentMs;
    }
  }

  private final String node;
  private final String nodeId;
  private final AtomicLong ids;
  private final Clock clock;
  private final Predicate<String> isMember;
  private final Transport transport;
  private final Outbox outbox;
  private final ConcurrentHashMap<Long, SentCall> outgoing = new ConcurrentHashMap<>();
  private final AtomicInteger questions = new AtomicInteger(); // among them
  private final ConcurrentHashMap<String, Integer> byObject = new ConcurrentHashMap<>(); // the others
  private final ConcurrentHashMap<Long, NodeCall> incoming = new ConcurrentHashMap<>();
  private volatile long lastIncoming;
  private volatile long lastThatMayRun = Long.MAX_VALUE; // of the outgoing calls
  private boolean hasAnswered;
  private volatile boolean isBinary; // as its latest call or result has said
  private volatile String gone; // who has left the cluster, "this node" or "that node"; null while both are there

  /**
   * @param node the id of the other node
   * @param nodeId the id of this node
   * @param ids gives the numbers of calls
   */
  RemoteNode(String node, String nodeId, Transport transport, AtomicLong ids, Scheduler clock,
      Predicate<String> isMember, Consumer<Throwable> unreachable) {
    this.node = node;
    this.nodeId = nodeId;
    this.transport = transport;
    this.ids = ids;
    this.clock = clock;
    this.isMember = isMember;
    outbox = new Outbox(clock, message -> transport.send(node, message).onFailure(e -> {
      notSent(message, e);
      unreachable.accept(e);
    }));
  }

  /** The id of the other node. */
  String id() {
    return node;
  }

  /** Whether the other node is known to read the tails of frames. */
  boolean isBinary() {
    return isBinary;
  }

  /** Whether an answer has come since this was last asked. */
  boolean hasAnswered() {
    boolean has = hasAnswered;
    hasAnswered = false;
    return has;
  }

  boolean hasCalls() {
    return !byObject.isEmpty();
  }

  boolean hasCallsOf(String object) {
    return byObject.containsKey(object);
  }

  long lastCall() {
    return lastIncoming;
  }

  void runsNoCallAfter(long id) {
    lastThatMayRun = id;
  }

  boolean isIdle() {
    return outgoing.isEmpty() && incoming.isEmpty();
  }

  // ---------------------------------------------------------------- calls of this node

  /**
   * Sends a call.
   *
   * @param fate is told instead of the call when there is no answer
   */
  void send(Call call, Fate fate) {
    int underWay = outgoing.size() - questions.get();
    if (!(call instanceof Question) && underWay >= MOST_IN_FLIGHT
        && (underWay >= MOST_TO_NODE || byObject.getOrDefault(call.target().name(), 0) >= MOST_IN_FLIGHT)) {
      call.fail(new Unavailable(call + " did not run: " + underWay + " calls of this node to node " + node
          + " are unanswered, the limit; try again later"));
      return;
    }
    long id = ids.incrementAndGet();
    long nowMs = clock.nowMs();
    Buffer frame;
    try {
      frame = LinkMessage.call(id, call, nowMs, isBinary);
    } catch (MalformedValue e) {
      call.fail(new BadArguments("an argument of " + call + " cannot be sent: " + e.getMessage()));
      return;
    } catch (FrameTooLong e) {
      call.fail(new TooLarge(call + " did not run: it is " + e.getMessage() + ", the limit between nodes; split it"));
      return;
    }
    SentCall sent = new SentCall(call, fate, nowMs);
    if (call instanceof Question) {
      questions.incrementAndGet();
    } else {
      byObject.merge(call.target().name(), 1, Integer::sum);
    }
    outgoing.put(id, sent);
    outbox.add(frame);
    call.onCancel(() -> { // after the call itself is on its way: it may run at once
      sent.cancelled = true;
      tell(LinkMessage.CANCEL, id);
    });
    if (gone != null) { // since this method began: left() may have missed this call
      failUnanswered(id);
    }
  }

  void tell(String type, long id) {
    outbox.add(LinkMessage.write(type, id));
  }

  /** Takes a message about a call that is under way. */
  void receive(LinkMessage message) {
    long id = message.id;
    hasAnswered |= LinkMessage.isAnswer(message.type);
    switch (message.type) {
      case LinkMessage.RESULT -> answered(id, sent -> {
        isBinary = message.isBinary;
        if (message.confirms) {
          sent.call.toConfirm();
        }
        sent.call.succeed(message.result);
      });
      case LinkMessage.ERR -> answered(id, sent -> sent.call.fail(message.failure));
      case LinkMessage.NOT_HERE -> answered(id, sent -> sent.fate.notHere(message.at));
      case LinkMessage.MOVED -> answered(id, sent -> sent.fate.lost(message.mayHaveRun, "node " + node
          + " no longer has the object of " + sent.call + ", or too many of its answers wait for this node"));
      case LinkMessage.FORGOTTEN -> forgotten(id);
      case LinkMessage.CHECK -> {
        if (!incoming.containsKey(id)) {
          tell(LinkMessage.FORGOTTEN, id);
        }
      }
      case LinkMessage.REPLAY -> {
        SentCall sent = outgoing.get(id);
        if (sent != null) {
          sent.call.markReplay();
        }
      }
      case LinkMessage.CANCEL -> {
        NodeCall call = incoming.get(id);
        if (call != null) {
          call.cancel();
        }
      }
      case LinkMessage.UNKNOWN_TYPE -> {
        if (!LinkMessage.isAnswer(message.unknown)) {
          answered(id, sent -> sent.call.fail(new Unavailable(sent.call + " did not run: the version of Holdfast at "
              + "node " + node + " does not know " + (sent.call.idempotencyKey() != null ? "idempotency keys"
                  : "messages of the type '" + message.unknown + "'") + "; update that host")));
        }
      }
      case LinkMessage.MALFORMED -> log.warn("{}: a message from {} was dropped: {}", nodeId, node,
          message.failure.getMessage());
      default -> outbox.add(LinkMessage.unknownType(id, message.type));
    }
  }

  private void answered(long id, Consumer<SentCall> with) {
    SentCall call = outgoing.remove(id);
    if (call != null) {
      if (call.call instanceof Question) {
        questions.decrementAndGet();
      } else {
        byObject.compute(call.call.target().name(), (object, calls) -> calls == 1 ? null : calls - 1);
      }
      with.accept(call);
    }
  }

  private void failUnanswered(long id) {
    answered(id, sent -> {
      boolean mayHaveRun = id <= lastThatMayRun || sent.call instanceof Question;
      sent.fate.lost(mayHaveRun, sent.call + " was sent to node " + node + ", but "
          + (gone == null ? "that node" : gone) + " left the cluster before the answer came; it "
          + (mayHaveRun ? "may have run" : "did not run"));
    });
  }

  /**
   * Another node leads the partition now: this one may not answer.
   *
   * @param all whether it has had the time to do so; else only calls are lost that may be repeated
   * @param why as in {@link Fate#lost}
   */
  void moved(int partition, boolean all, String why) {
    new TreeMap<>(outgoing).forEach((id, sent) -> {
      if (sent.fate.isForLeaderOf(partition) && (all || sent.fate.mayRepeat())) {
        answered(id, moved -> moved.fate.lost(true, why));
      }
    });
  }

  /** @param who has left the cluster: "this node" or "that node" */
  void left(String who) {
    gone = who;
    for (long id : new TreeSet<>(outgoing.keySet())) {
      failUnanswered(id);
    }
    incoming.values().forEach(Call::callerLeft);
    incoming.clear();
  }

  /** The transport has not written the message, at least not whole: the other node cannot have read it. */
  private void notSent(Buffer frames, Throwable why) {
    log.debug("{}: {} bytes to {} were not sent: {}", nodeId, frames.length(), node, why.toString());
    int end;
    for (int begin = 0; begin < frames.length(); begin = end) {
      end = begin + Integer.BYTES + frames.getInt(begin);
      Buffer frame = frames.slice(begin, end);
      LinkMessage.readAll(frame, clock.nowMs(), message -> notSent(message, frame));
    }
  }

  private void notSent(LinkMessage message, Buffer frame) {
    if (message.type.equals(LinkMessage.CALL)) {
      answered(message.id, unsent -> unsent.fate.lost(false, "node " + node + " cannot be reached; " + unsent.call
          + " did not run"));
    } else if (message.type.equals(LinkMessage.CHECK)) {
      forgotten(message.id);
    } else { // an answer, mostly: nobody else can give it
      clock.after(RESEND_MS, () -> {
        if (gone == null) {
          outbox.add(frame);
        }
      });
    }
  }

  // ---------------------------------------------------------------- calls of the other node

  /** A call of the other node, which is under way here until it is answered. */
  NodeCall newCall(LinkMessage message) {
    isBinary = message.isBinary;
    NodeCall call = new NodeCall(this, message.id, message.call, message.confirms, message.isCallerBinary);
    call.madeBy(message.author);
    call.passesWith(message.rights);
    if (message.isCopy) {
      call.mayBeCopy();
    }
    incoming.put(message.id, call);
    lastIncoming = Math.max(lastIncoming, message.id);
    return call;
  }

  /** Answers must not fill the heap while the other node reads none. It repeats the call if that does no harm. */
  void answer(long id, Buffer frame) {
    incoming.remove(id);
    outbox.add(frame.length() > SHORT_ANSWER_BYTES && transport.isFull(node) ? LinkMessage.moved(id, true) : frame);
  }

  // ---------------------------------------------------------------- lost messages

  /** Ends calls past their deadline, and asks after those that are old. */
  void check() {
    long now = clock.nowMs();
    outgoing.forEach((id, call) -> {
      if (call.call.deadlineMs() != Call.NO_DEADLINE && now > call.call.deadlineMs() + DEADLINE_GRACE_MS) {
        answered(id, late -> late.call.fail(new Unknown("node " + node + " did not answer " + late.call
            + " before its deadline; it may have run")));
      } else if (now - call.sentMs >= STRANGER_MS && !isMember.test(node)) {
        failUnanswered(id);
      } else if (now - call.sentMs >= NodeLink.CHECK_EVERY_MS) {
        if (call.cancelled) {
          tell(LinkMessage.CANCEL, id);
        }
        tell(LinkMessage.CHECK, id);
      }
    });
  }

  /** The first time the answer may be on its way; the second time it is not. */
  private void forgotten(long id) {
    SentCall call = outgoing.get(id);
    if (call != null && !call.doubted) {
      call.doubted = true;
    } else {
      answered(id, sent -> sent.fate.lost(true, "node " + node + " is not running " + sent.call
          + " and has not answered it: a message was lost; it may have run"));
    }
  }
}
