package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.link.Fields;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Session;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.value.BytesValue;
import io.holdfast.value.Value;

/** What nodes tell each other about sessions. Hosts of two versions talk, so topics and positions never change. */
final class SessionMessages {
  /** To the leader: a list of {@link Described} sessions, and whether they are new. */
  static final String OPEN = "session.open";
  /** To the leader: an id. Gives the {@link Described} session, or none. */
  static final String FIND = "session.find";
  /** To the leader: an id, and perhaps the client. Gives the number of the connection. */
  static final String ATTACH = "session.attach";
  /** To the leader: an id, the floor, and whether the attachment was a connection. */
  static final String DETACHED = "session.detached";
  /** To the leader: an id, and the floor. */
  static final String END = "session.end";
  /** To the leader: a list of ids. Gives two lists: those that have ended, and those that are away. */
  static final String ENLIST = "session.enlist";
  /** To the leader: an id, an operation, and a list of calls. Gives whether any object has answered true. */
  static final String SETTLE = "session.settle";
  /** From the leader: as {@link #SETTLE}, for the objects of one node. */
  static final String SETTLE_HERE = "session.settle-here";
  /** From the leader: an id, whose client has resumed it at another node. */
  static final String DISPLACED = "session.displaced";
  /** From the leader: an id, and the floor. */
  static final String ENDED = "session.ended";
  /** From the leader: an id, and whether its client is away. */
  static final String PRESENCE = "session.presence";

  private SessionMessages() {
  }

  /** A session in a message. @param connections how many it has had */
  record Described(SessionOpened opened, int connections, ClientInfo client) {
    static Described of(Value value) {
      Fields fields = Fields.of(value);
      return new Described(new SessionOpened(fields.text(0), ((BytesValue) fields.get(1)).value(), fields.number(2),
          fields.text(3)), (int) fields.number(4), ClientInfo.of(fields.get(5)));
    }

    static Value write(Session session) {
      return Value.list(Value.of(session.id()), new BytesValue(session.secret()), Value.of(session.leaseMs()),
          Value.of(session.user()), Value.of(session.connections()), session.client().toValue());
    }
  }

  static Denied ended() {
    return new Denied("the session of this call is unknown or has ended; open a new one");
  }
}
