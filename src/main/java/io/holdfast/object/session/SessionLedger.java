package io.holdfast.object.session;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.model.Call;
import io.holdfast.model.ClientId;
import io.holdfast.model.call.Sender;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What an object needs to know about sessions. Called on the object's context, except for {@link #admit}. Never blocks.
 */
@ApiStatus.Internal
public interface SessionLedger {
  /** Where no session ever ends. */
  SessionLedger NONE = new SessionLedger() {
    @Override
    public boolean enlist(String session, Member member) {
      return true;
    }

    @Override
    public void delist(String session, Member member) {
      // nobody was noted
    }
  };

  /** Runs {@code next} as soon as the call's session is known, or fails the call. Callable from any thread. */
  default void admit(Call call, Runnable next) {
    next.run();
  }

  /**
   * Registers for the session's end. An object does this before it holds or keeps anything for the session. Enlisting
   * twice is harmless.
   *
   * @return false when the session is unknown or has ended: then the call is refused
   */
  boolean enlist(String session, Member member);

  /**
   * Whether the session has no connection now, so that nobody would receive what is given to it. Callable from any
   * thread.
   */
  default boolean isAway(String session) {
    return false;
  }

  /**
   * Completes, on any thread, when clients can resume their sessions after a start or a change of the leader. Leases
   * run only from then on, because no holder could renew one before.
   */
  default Future<?> reachable() {
    return Future.succeededFuture();
  }

  /** Whether the session has ended, or has never been. Callable from any thread. */
  default boolean isOver(String session) {
    return false;
  }

  /** Whether the session has received the answers of all its calls up to this one. Callable from any thread. */
  default boolean hasRead(String session, long callId) {
    return false;
  }

  /**
   * Whether an object has to remember the session. Messages of actors have no end, but a floor.
   *
   * @param latest the highest number of its calls that the object has seen
   */
  default boolean mayRepeat(String session, long latest) {
    return Sender.of(session) instanceof Sender.OtherOutbox ? !hasRead(session, latest) : !isOver(session);
  }

  /** Whether its caller will never ask for this answer again, and nothing of it goes back. On any thread. */
  default boolean isNeedless(Answer answer) {
    return false;
  }

  /** Whether another partition will never send this message again. It may still send earlier ones. On any thread. */
  default boolean isDelivered(String session, long number) {
    return false;
  }

  /** @throws BadArguments for a late copy of a message from another partition, whose answer may be forgotten */
  default void requireUndelivered(Call message) {
    if (isDelivered(message.caller().session(), message.caller().callId())) {
      throw new BadArguments(message + " did not run: it is a message of an actor that was delivered before");
    }
  }

  /**
   * Has all partitions store the end of a session that has ended here, and gives the number below which it had all its
   * answers: it may have said so to another partition. Never fails. Completes on any thread.
   *
   * @param floor what the object knows
   */
  default Future<Long> endEverywhere(String session, long floor) {
    return Future.succeededFuture(floor);
  }

  /** A call of the session drops an object. Called before the journal is told. */
  default void dropped(String session, long callId) {
    // nothing to remember without sessions
  }

  /** What is known of the client of a session. Callable from any thread. @param session null for none */
  default Client client(String session) {
    return Client.UNKNOWN;
  }

  /**
   * A client.
   *
   * @param name what it calls itself; empty if it has not said
   * @param silentMs since its last call, to within a second; empty if that is not known here
   */
  record Client(String name, Optional<Long> silentMs) {
    public static final Client UNKNOWN = new Client("", Optional.empty());

    /** The name for a sentence. */
    public String label(String session) {
      return name.isEmpty() ? "client " + ClientId.of(session) : name;
    }
  }

  /** The member no longer holds or keeps anything for the session. */
  void delist(String session, Member member);

  /** Something that holds or keeps things for sessions. Its methods may be called on any thread. */
  interface Member {
    /**
     * The session has ended: release all that it holds, end its parked calls, take back what it has not received, and
     * forget its answers.
     *
     * @param floor the session has received all its answers below this number
     */
    void sessionEnded(String session, long floor);

    /** The session has lost its connection, or has one again; {@link SessionLedger#isAway} says which. */
    default void presenceChanged(String session) {
      // for those who let callers wait
    }

    /** The session has received all its answers below the floor: forget them. */
    void answersRead(String session, long floor);

    /**
     * Runs an operation about kept answers in the name of the session, such as {@link ObjectRuntime#RECEIVED}.
     *
     * @return whether it has answered true
     */
    default Future<Boolean> settle(String session, String operation, List<Value> calls) {
      return Future.succeededFuture(false);
    }
  }
}
