package io.holdfast.host.session;

import io.holdfast.host.link.Message;
import io.holdfast.host.link.Message.Topic;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.value.Value;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** All that nodes tell each other about sessions. A node tells itself the same, also a host without a cluster. */
@ApiStatus.Internal
public final class SessionMessages {
  private SessionMessages() {
  }

  // ---------------------------------------------------------------- to the leader of partition 0, for Leases

  /** Clients of the sender use these sessions. A single one is answered when it is durable. */
  @Topic("session.open")
  record Open(List<Described> sessions, boolean areNew) implements Message<Void> {
  }

  /** A client wants to resume the session, and must prove that it may. Gives null if there is none. */
  @Topic("session.find")
  record Find(String id) implements Message<Described> {
  }

  /** It has proved that. Gives the number of its connection, when no other node uses the session. */
  @Topic("session.attach")
  record Attach(String id, ClientInfo client) implements Message<Integer> {
  }

  /** The lease begins to run. @param wasConnection see {@link Session.Attachment#isConnection} */
  @Topic("session.detached")
  record Detached(String id, long floor, boolean wasConnection) implements Message<Void> {
  }

  /** Answered when the end is durable. */
  @Topic("session.end")
  record End(String id, long floor) implements Message<Void> {
  }

  /** What the sender's clients have confirmed in calls of other partitions. */
  @Topic("session.floors")
  record Floors(List<Floor> floors) implements Message<Void> {
  }

  /** A node asks about these sessions, and gets {@link Presence}, {@link Ended} and {@link SettleHere} from now on. */
  @Topic("session.enlist")
  record Enlist(List<String> ids) implements Message<Enlisted> {
  }

  /** A partition asks about these sessions, and gets a {@link Hint} from now on when it should ask again. */
  @Topic("session.check")
  record Check(int partition, List<String> ids) implements Message<List<Checked>> {
  }

  // ---------------------------------------------------------------- from that leader to a node

  /** The client has resumed the session at another node. Answered when its connection here makes no more calls. */
  @Topic("session.displaced")
  record Displaced(String id) implements Message<Void> {
  }

  @Topic("session.presence")
  record Presence(String id, boolean isAway) implements Message<Void> {
  }

  @Topic("session.ended")
  record Ended(String id, long floor) implements Message<Void> {
  }

  /** A leader without a log steps down, and tells each host that may succeed it what a log would. */
  @Topic("session.inherit")
  record Inherit(List<Described> sessions, List<Floor> floors, List<Floor> ended) implements Message<Void> {
  }

  /** See {@link Connections#settle}: at the objects in the memory of that node. */
  @Topic("session.settle-here")
  record SettleHere(String id, String operation, List<Value> calls) implements Message<Boolean> {
  }

  // ---------------------------------------------------------------- to the leader of a partition, for its Ledger

  @Topic("session.hint")
  record Hint(List<String> ids) implements Message<Void> {
  }

  /** The session has ended. Gives the highest floor that the partition knows, when it has stored the end. */
  @Topic("session.last")
  record Last(String id, long floor) implements Message<Long> {
  }

  /** See {@link Connections#settle}: at partition 0, and the nodes that have enlisted there. */
  @Topic("session.settle")
  record Settle(String id, String operation, List<Value> calls) implements Message<Boolean> {
  }

  /** The same at another partition. */
  @Topic("session.settle-in")
  record SettleIn(String id, String operation, List<Value> calls) implements Message<Boolean> {
  }

  /** No message below this number will come from the actors of that partition again. */
  @Topic("messages.floor")
  public record OutboxFloor(int partition, long floor) implements Message<Void> {
  }

  /** Asks a partition which messages of its actors will never come again. */
  @Topic("messages.ask-floor")
  public record AskOutboxFloor() implements Message<DeliveredMessages> {
  }

  /**
   * No message below the floor will come again, except for the waiting ones.
   *
   * @param isComplete false if too many wait to be listed, so that delivered messages may be above the floor
   */
  public record DeliveredMessages(long floor, List<Long> waiting, boolean isComplete) {
  }

  // ---------------------------------------------------------------- their parts and answers

  /** @param connections how many the session has had */
  record Described(String id, byte[] secret, long leaseMs, String user, int connections, ClientInfo client) {
    static Described of(Session session) {
      return new Described(session.id(), session.secret(), session.leaseMs(), session.user(), session.connections(),
          session.client());
    }

    SessionOpened opened() {
      return new SessionOpened(id, secret, leaseMs, user);
    }
  }

  /** The session has received the answers of all its calls below this number. */
  public record Floor(String id, long floor) {
  }

  /** @param floors the last ones of those that have ended, in their order */
  record Enlisted(List<String> ended, List<String> away, List<Long> floors) {
  }

  /** Of a session that has ended, it has only the floor. */
  record Checked(long floor, Boolean isAway, ClientInfo client, Long silentMs) {
  }
}
