package io.holdfast.host.session;

import io.holdfast.host.link.Message;
import io.holdfast.host.link.Messenger;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.SessionMessages.Described;
import io.holdfast.host.session.SessionMessages.Floor;
import io.holdfast.host.session.SessionMessages.Inherit;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Carries the sessions from a leader without a log to its successor. Nodes name only the sessions whose clients are
 * connected to them, and the clients of a stopping leader are between two hosts. Runs on the core's thread.
 */
final class Inheritance {
  /** After that, the sessions have had another leader, and what is known of them here is out of date. */
  private static final long VALID_MS = 30_000;

  private final Messenger messenger;
  private final Scheduler clock;
  private SessionRegistry inherited; // null unless a leader has just stepped down
  private long untilMs;

  Inheritance(Messenger messenger, Scheduler clock) {
    this.messenger = messenger;
    this.clock = clock;
    messenger.answer(Inherit.class, Message.notice((from, said) -> {
      inherited = take().orElseGet(SessionRegistry::new);
      untilMs = clock.nowMs() + VALID_MS;
      said.sessions().stream().filter(each -> !inherited.hasEnded(each.id()))
          .forEach(each -> inherited.opened(each.opened()));
      said.floors().forEach(each -> inherited.advance(each.id(), each.floor()));
      said.ended().forEach(each -> inherited.ended(each.id(), each.floor()));
    }));
  }

  /** Tells these hosts what the ledger of partition 0 knows now. */
  Future<?> leave(Ledger ledger, List<String> hosts) {
    List<Session> living = ledger.all().filter(session -> !session.hasEnded()).toList();
    List<Floor> ended = ledger.registry().ends().stream().map(SessionEnded::session)
        .map(id -> new Floor(id, ledger.registry().floor(id))).toList();
    return Future.join(hosts.stream().flatMap(host -> Stream.of(
        messenger.ask(host, new Inherit(List.of(), List.of(), ended)),
        IdBatches.inParts(living, some -> messenger.ask(host, new Inherit(
            some.stream().filter(session -> session.leaseMs() > 0).map(Described::of).toList(),
            some.stream().map(session -> new Floor(session.id(), session.floor())).toList(), List.of()))))).toList());
  }

  /** Returns what was inherited, and forgets it. */
  Optional<SessionRegistry> take() {
    Optional<SessionRegistry> valid = Optional.ofNullable(inherited).filter(known -> clock.nowMs() < untilMs);
    inherited = null;
    return valid;
  }
}
