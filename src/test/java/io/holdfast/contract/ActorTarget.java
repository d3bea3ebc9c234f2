package io.holdfast.contract;

import io.holdfast.model.JavaValues;
import io.holdfast.overview.FailedMessage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** What runs the actors of one case: a host or a kit. A refusal is a {@code HoldfastException}. */
interface ActorTarget extends AutoCloseable {
  Object call(String actor, String operation, List<Object> actions);

  /** Calls the case's own actor with an idempotency key. */
  Object callWithKey(String key, String operation, List<Object> actions);

  /** Whether the case's own actor has neither a state nor a reminder. */
  boolean isDeleted();

  /** How many messages, requests, tasks and outcomes the actors of the case's type have under way. */
  long outbox();

  /** What {@code holdfast failed} lists: first what has failed, then what waits. */
  List<Object> failed();

  void retry(int index);

  void discard(int index);

  void mend(List<Object> notes);

  void createQueue(String name);

  void shutDownQueue(String name);

  Object items(String queue);

  /** The id and the number of each attempt of a task so far, and whether it is cancelled. */
  List<Object> attempts();

  void report(int attempt, List<Object> actions);

  void finish(int attempt, Object result);

  /** Restarts with this version of the type {@code puppet}. */
  void restart(int version);

  /** Moves the clock of a kit. */
  void advance(long ms);

  /**
   * Lets a moment pass, because an expectation does not hold yet.
   *
   * @return false if there have been enough polls
   */
  default boolean pause(int polls) {
    advance(50);
    return polls < 60;
  }

  @Override
  void close();

  static List<FailedMessage> failedFirst(List<FailedMessage> listed) {
    return listed.stream().sorted(Comparator.comparing(FailedMessage::waits)).toList();
  }

  static Object shown(FailedMessage message) {
    return Map.of("from", message.actor(), "to", message.call().object(), "op", message.call().op(),
        "args", JavaValues.toJava(message.call().args()), "waits", message.waits(),
        "reminder", message.reminder().orElse(""), "times", message.times(), "error", message.error(),
        "stack", message.stack());
  }
}
