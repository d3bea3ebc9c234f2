package io.holdfast.host.link;

import java.util.Set;

/**
 * The {@link Message}s that a {@linkplain Transport#isGuest guest} may send. Whoever can join the event bus can call
 * every object and every operation of the host, so a guest may send what those calls need. It may not found a cluster,
 * vote, lead, speak for a leader or read the files of a log.
 */
final class GuestRights {
  static final Set<String> TOPICS = Set.of(
      "node.hello", "node.goodbye", "owner.decides", "layout.exchange", "layout.begin", "layout.actors",
      "name.claim", "name.release", "name.needed", "objects.list", "quotas.use",
      "session.open", "session.find", "session.attach", "session.detached", "session.end", "session.floors",
      "session.enlist", "session.settle", "session.settle-in",
      "actors.slice", "actors.states", "actors.states-as", "actors.history", "actors.turns", "actors.calls",
      "actors.free-keys", "actors.failed", "actors.offered", "classes.convert", "classes.describe", "schemas.exchange",
      "migration.begin", "migration.admit", "migration.class", "pauses.change", "pauses.store", "pauses.exchange",
      "overview.view", "overview.classes", "overview.end", "overview.objects", "backup.report", "backup.forget",
      "erase.copies");

  private GuestRights() {
  }

  /** @param topic as on the wire, perhaps with its partition */
  static boolean allow(String topic) {
    int partition = topic.indexOf('@');
    return TOPICS.contains(partition < 0 ? topic : topic.substring(0, partition));
  }
}
