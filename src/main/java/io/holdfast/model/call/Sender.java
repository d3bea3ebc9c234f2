package io.holdfast.model.call;

import io.holdfast.model.Caller;
import org.jetbrains.annotations.ApiStatus;

/**
 * What kind of caller has made a call. The wire and the log have only the id of a session, and this is the one place
 * that knows how such an id says it.
 */
@ApiStatus.Internal
public sealed interface Sender {
  Sender NOBODY = new Nobody();
  Sender CLIENT = new Client();
  Outbox OWN_OUTBOX = new OwnOutbox();
  /** The holder in the calls of a schedule. */
  String SCHEDULED = "$schedule";

  /** A caller without a session. It can hold nothing, and repeats no call. */
  record Nobody() implements Sender {
  }

  /** A program, or an object such as a schedule, with a session that it has opened, and that will end. */
  record Client() implements Sender {
  }

  /** The messages of all actors of one partition. They are numbered as the calls of a session that never ends. */
  sealed interface Outbox extends Sender {
    /** The id under which targets keep its answers. No client can have it. */
    String session();
  }

  /** That of the target's own partition, whose relay the target can ask what is undelivered. */
  record OwnOutbox() implements Outbox {
    @Override
    public String session() {
      return "$actors";
    }
  }

  /** That of another partition, which tells the target's a floor now and then. */
  record OtherOutbox(int partition) implements Outbox {
    @Override
    public String session() {
      return OWN_OUTBOX.session() + "/" + partition;
    }
  }

  /** Who has the session of this id. @param session null for none */
  static Sender of(String session) {
    String own = OWN_OUTBOX.session();
    if (session == null || !session.startsWith(own)) {
      return session == null ? NOBODY : CLIENT;
    }
    try {
      return session.equals(own) ? OWN_OUTBOX
          : new OtherOutbox(Integer.parseInt(session, own.length() + 1, session.length(), 10));
    } catch (NumberFormatException unknown) {
      return CLIENT; // whose session does not exist
    }
  }

  /** Whether the call was stored before it was made, perhaps for another version of its class. */
  static boolean hasWaited(Caller caller) {
    return SCHEDULED.equals(caller.holder()) || of(caller.session()) instanceof Outbox;
  }

  /** The outbox of the actors of one partition, as a target in that or another one sees it. */
  static Outbox outbox(int from, int to) {
    return from == to ? OWN_OUTBOX : new OtherOutbox(from);
  }
}
