package io.holdfast.object.monitor;

import io.holdfast.model.Call;
import io.holdfast.model.ClientId;
import io.holdfast.model.Origin;
import io.holdfast.model.call.Sender;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.object.ObjectEnvironment;
import io.holdfast.object.UserObject;
import io.holdfast.object.transaction.CallFrame;
import io.holdfast.overview.ActorUse.Stall;
import io.holdfast.overview.Finding;
import io.holdfast.overview.Who;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A call for which a user's code has begun to run, as an operator sees it. Use it on the context of its object, unless
 * a method says otherwise.
 */
@ApiStatus.Internal
public abstract class RunningCall {
  private static final int MOST_NAMED = 3;

  public final Call call;
  public final long beganMs;
  protected volatile boolean isOver;
  final UserObject<?> object;
  public final Origin origin;
  volatile boolean isLogged;

  protected RunningCall(UserObject<?> object, Call call, Origin origin) {
    this.object = object;
    this.call = call;
    this.origin = origin;
    beganMs = object.host().clock().nowMs();
  }

  /** Whether to report it when it is old. It may have a good reason to wait, or a finding of its own. */
  protected abstract boolean hangs();

  /** The finding, which includes this sentence about the calls that wait. */
  protected abstract String whyItHangs(String waiting);

  /** The kind of both findings. @param blocksLoop whether its own code keeps the event loop busy */
  protected abstract Finding kind(boolean blocksLoop);

  /** The finding if its event loop is blocked, by itself or perhaps by other code. Called on any thread. */
  protected abstract String whyBlocked(boolean hasLoop);

  /** Callable from any thread. */
  public final long ageMs() {
    return object.host().clock().nowMs() - beganMs;
  }

  /** Shows it as the holder of its object, with the calls that are queued behind it. */
  public final Who who(String label, int most, Stream<UserObject.Queued> queued) {
    return who(label, beganMs, Stream.concat(call.isAnswered() ? Stream.empty()
        : Stream.of(new UserObject.Queued(call, beganMs)), queued), most, object.host(), this::nameOf);
  }

  /** Shows an operation or a transaction as the holder of an object, for which these calls wait. */
  public static Who who(String label, long sinceMs, Stream<UserObject.Queued> queued, int most, ObjectEnvironment host,
      Function<Call, String> names) {
    long nowMs = host.clock().nowMs();
    List<Who.Waits> waiting = new ArrayList<>();
    int[] all = {0};
    queued.forEach(one -> {
      if (all[0]++ < most) {
        Call its = one.call();
        boolean isMessage = its.sender() instanceof Sender.Outbox;
        waiting.add(new Who.Waits(all[0], isMessage ? "" : ClientId.of(its.caller().session()), names.apply(its),
            isMessage ? "" : its.caller().holder(), ReferenceNames.methodOf(its.operation()), true,
            nowMs - one.sinceMs(),
            Optional.of(its.deadlineMs()).filter(ms -> ms != Call.NO_DEADLINE).map(ms -> ms - nowMs)));
      }
    });
    return new Who(List.of(new Who.Holds("", label, "", Who.OPERATION, 1, nowMs - sinceMs, Optional.empty(),
        Optional.empty(), Optional.empty())), 1, waiting, all[0]);
  }

  protected String nameOf(Call waiting) {
    return callerOf(waiting, object.host());
  }

  /** Who has made the call, for people. */
  public static String callerOf(Call waiting, ObjectEnvironment host) {
    String session = waiting.caller().session();
    if (waiting.sender() instanceof Sender.Outbox) {
      return "a message";
    } else if (waiting.origin() != null) {
      return waiting.origin().object();
    }
    String name = session == null ? "a caller without a session" : host.sessions().client(session).name();
    return name.isEmpty() ? "client " + ClientId.of(session) : name;
  }

  /** Callable from any thread. */
  final boolean holdsUpTransaction() {
    return origin.scope() instanceof CallFrame frame && frame.transaction.involvesOthers();
  }

  /** Its age is missing. */
  final Stall stall() {
    Who who = who("", MOST_NAMED, object.queued());
    String waiting = who.waits() == 0 ? "Nobody waits" : "Waiting: " + who.waiting().stream()
        .map(wait -> wait.name() + " in " + wait.operation()).collect(Collectors.joining(", "))
        + (who.waits() > MOST_NAMED ? ", and " + (who.waits() - MOST_NAMED) + " more" : "");
    String ofTransaction = origin.scope() instanceof CallFrame frame ? frame.transaction.sentences(frame) : "";
    return new Stall(object.objectName(), 0, whyItHangs(waiting + ofTransaction), who.waits());
  }
}
