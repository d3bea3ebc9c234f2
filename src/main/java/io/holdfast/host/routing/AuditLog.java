package io.holdfast.host.routing;

import io.holdfast.access.Principal;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.routing.Acts.Act;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Session;
import io.holdfast.model.Call;
import io.holdfast.model.ClientId;
import io.holdfast.object.Clock;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Logs who has dropped, cleared or ended something, at the host where the call has entered. A program that does so in a
 * loop gets a few lines and then a count. Thread-safe.
 */
@ApiStatus.Internal
public final class AuditLog {
  public static final String LOGGER = "io.holdfast.audit";
  static final long PERIOD_MS = 60_000;
  /** Lines in a period for the same act of the same user. */
  static final int MOST_REPEATS = 10;
  /** Different acts in a period. Further ones are counted for each user. */
  static final int MOST_ACTS = 10_000;
  private static final Act OTHERS = new Act("other acts", "");
  private static final Logger log = LoggerFactory.getLogger(LOGGER);

  /** @param user empty for the shared key, and for code in the cluster */
  private record Deed(Act act, String user, String entrance) {
  }

  /** How often a deed was done in this period. */
  private static final class Tally {
    private long count;
    private Future<Boolean> matters; // null until it is asked
  }

  private final Clock clock;
  private final Function<String, Session> sessions;
  private final Function<String, Future<String>> types;
  private Map<Deed, Tally> period = new LinkedHashMap<>(); // guarded by this, as are its tallies

  /**
   * @param sessions finds one by its id, or gives null
   * @param types finds the type of the object with a name
   */
  public AuditLog(Clock clock, Function<String, Session> sessions, Function<String, Future<String>> types) {
    this.clock = clock;
    this.sessions = sessions;
    this.types = types;
  }

  /** Logs the call when it has been answered, if it is such an act. Harmless for a call that is watched already. */
  public void watch(Call call, Principal who) {
    List<Act> acts = Acts.of(call);
    Call.Source source = acts.isEmpty() || !log.isInfoEnabled() ? null : call.source();
    if (source != null) {
      Session session = source.session() == null ? null : sessions.apply(source.session());
      ClientInfo client = session == null ? ClientInfo.NONE : session.client();
      call.witnessedBy(failure -> {
        if (failure == null || failure instanceof Unknown) {
          acts.forEach(act -> note(new Deed(act, who.name(), source.entrance()), ClientId.of(source.session()), client,
              failure));
        }
      });
    }
  }

  private void note(Deed deed, String id, ClientInfo client, HoldfastException doubt) {
    Tally first = count(deed);
    if (first != null) {
      matters(deed.act(), first).onSuccess(matters -> {
        if (matters) {
          write(deed, who(deed) + about(id, client) + (doubt == null ? " called " : " may have called ") + what(deed),
              Map.of("client", id, "client_name", client.name(), "address", client.address(), "outcome",
                  doubt == null ? "done" : "unknown"));
        }
      });
    }
  }

  /** @return null if the deed gets no line of its own */
  private synchronized Tally count(Deed deed) {
    if (period.isEmpty()) {
      clock.after(PERIOD_MS, this::endPeriod);
    }
    boolean fits = period.size() < MOST_ACTS || period.containsKey(deed);
    Tally tally = period.computeIfAbsent(fits ? deed : new Deed(OTHERS, deed.user(), deed.entrance()),
        any -> new Tally());
    return ++tally.count <= MOST_REPEATS && fits ? tally : null;
  }

  /** To clear an event removes nothing. Only the leader may know the type, so it is asked once in a period. */
  private Future<Boolean> matters(Act act, Tally tally) {
    synchronized (this) {
      if (tally.matters != null) {
        return tally.matters;
      }
    }
    Future<Boolean> matters = !act.operation().equals("clear") ? Future.succeededFuture(true)
        : types.apply(act.subject()).map(type -> !type.equals("event")).otherwise(true);
    synchronized (this) {
      tally.matters = matters;
    }
    return matters;
  }

  /** Logs the counts of what has got no line. */
  public void endPeriod() {
    Map<Deed, Tally> over;
    synchronized (this) {
      over = period;
      period = new LinkedHashMap<>();
    }
    over.forEach((deed, tally) -> {
      long more = deed.act() == OTHERS ? tally.count : tally.count - MOST_REPEATS;
      if (more > 0) {
        matters(deed.act(), tally).onSuccess(matters -> {
          if (matters) {
            write(deed, who(deed) + " called " + what(deed) + " " + more + " more times within a minute",
                Map.of("more", String.valueOf(more)));
          }
        });
      }
    });
  }

  private static String who(Deed deed) {
    boolean isCode = deed.entrance().equals("java") || deed.entrance().equals("event bus");
    return !deed.user().isEmpty() ? "user '" + deed.user() + "'" : isCode ? "code in the cluster"
        : "a client with the shared key";
  }

  private static String about(String id, ClientInfo client) {
    return id.isEmpty() ? "" : " (client " + id + (client.name().isEmpty() ? "" : ", '" + client.name() + "'")
        + (client.address().isEmpty() || client.lacksProgram() ? "" : " at " + client.address()) + ")";
  }

  private static String what(Deed deed) {
    return deed.act().operation() + (deed.act().subject().isEmpty() ? "" : " on '" + deed.act().subject() + "'")
        + " through " + deed.entrance();
  }

  /** The fields are for a log in JSON. Clients choose their names, which must not begin a line of their own. */
  private static void write(Deed deed, String sentence, Map<String, String> more) {
    Map<String, String> fields = new LinkedHashMap<>(more);
    fields.putAll(Map.of("operation", deed.act().operation(), "subject", deed.act().subject(), "user", deed.user(),
        "entrance", deed.entrance()));
    fields.forEach(MDC::put);
    try {
      log.info("{}", sentence.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?"));
    } finally {
      fields.keySet().forEach(MDC::remove);
    }
  }
}
