package io.holdfast.object;

import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.ClientId;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.overview.InUse;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Trace;
import io.holdfast.overview.Use;
import io.holdfast.overview.Who;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * An object with those who held it and waited for it at one moment. It is taken on the object's context, where it costs
 * little, and may be read on any thread.
 *
 * @param holdings the oldest first, perhaps not all
 * @param held how many there are in all
 * @param waiters in the order in which they came
 * @param use null for most types
 * @param stillMs as in {@link InUse}
 * @param stuck what the object itself has found
 */
@ApiStatus.Internal
public record UsedObject(String name, String type, long atMs, List<Holding> holdings, int held,
    List<Waiter<?>> waiters, Use use, long stillMs, Optional<Stuck> stuck) {

  /** The same for people. */
  public InUse shown(SessionLedger sessions) {
    return new InUse(name, type, who(Integer.MAX_VALUE, sessions), Optional.ofNullable(use).map(one ->
        one.named(session -> session == null ? "" : sessions.client(session).label(session))), stillMs, Trace.NONE);
  }

  /** Who holds it and who waits, at most so many of each. */
  public Who who(int most, SessionLedger sessions) {
    List<Who.Holds> holders = new ArrayList<>(Math.min(most, holdings.size()));
    for (Holding one : holdings.subList(0, Math.min(most, holdings.size()))) {
      String session = one.holder().session();
      SessionLedger.Client client = sessions.client(session);
      holders.add(new Who.Holds(ClientId.of(session),
          session == null ? one.holder().name() : client.name(), one.holder().name(), one.kind(), one.shares(),
          atMs - one.sinceMs(), one.leaseLeftMs(), one.token() == 0 ? Optional.empty() : Optional.of(one.token()),
          client.silentMs()));
    }
    List<Who.Waits> waiting = new ArrayList<>(Math.min(most, waiters.size()));
    for (Waiter<?> one : waiters.subList(0, Math.min(most, waiters.size()))) {
      Caller caller = one.call().caller();
      waiting.add(new Who.Waits(waiting.size() + 1, ClientId.of(caller.session()),
          sessions.client(caller.session()).name(), caller.holder(), one.call().operation(),
          one.line().purpose == WaitLine.Purpose.HOLDERS, atMs - one.parkedMs,
          one.untilMs == Call.NO_DEADLINE ? Optional.empty() : Optional.of(one.untilMs - atMs)));
    }
    return new Who(holders, held, waiting, waiters.size());
  }
}
