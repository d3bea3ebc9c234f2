package io.holdfast.types.topic;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.error.HoldfastException.Gap;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Default;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.Changeable;
import io.holdfast.object.OwnNumbers;
import io.holdfast.object.SharedObject;
import io.holdfast.object.WaitLine;
import io.holdfast.types.MessageRange;
import io.holdfast.types.Messages;
import io.holdfast.types.SharedTopic;
import io.holdfast.types.state.BuiltInObject;
import io.holdfast.types.state.Bulk;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A topic. The published messages, the subscriptions and the options determine which messages it keeps, so dropping the
 * oldest needs no fact.
 */
@ApiStatus.Internal
public final class TopicObject extends BuiltInObject<TopicObject.TopicFact> implements SharedTopic<Value>, OwnNumbers {
  sealed interface TopicFact permits Published, Moved, Unsubscribed, Began {
  }

  record Published(Value message) implements TopicFact {
  }

  /** A subscription exists, and reads from this number next. */
  record Moved(String name, long next) implements TopicFact {
  }

  record Unsubscribed(String name) implements TopicFact {
  }

  /** In a snapshot: the number of the first message that follows. It comes again where numbers were skipped. */
  record Began(long oldest) implements TopicFact {
  }

  private static final int LONGEST_HISTORY = 1_000_000;
  private static final long LARGEST_HISTORY = 1L << 30;
  /** No subscription has this name. {@link #dropUnread} is stored as one, so that every host of the log can read it. */
  private static final String DROPPING = "";

  private int history;
  private long historyBytes;

  private final MessageLog log = new MessageLog(undos);
  private final MessageNumbers numbers = new MessageNumbers();
  private boolean hasBegun;
  private boolean dropsUnread;
  private Map<String, Long> subscriptions = new LinkedHashMap<>(2);
  private final WaitLine readers = openWhile(() -> false); // each reader has a condition of its own

  private Map.Entry<String, Long> slowest; // of the subscriptions; null until it is needed again
  private Messages<Value> latestRead; // what one reader was given is given to all who ask for the same

  TopicObject(@Changeable @Default("1000") int history, @Changeable @Default("16777216") long historyBytes) {
    if (history < 1 || history > LONGEST_HISTORY) {
      throw new BadArguments("'history' is 1 to " + LONGEST_HISTORY + " messages, not " + history);
    }
    if (historyBytes < 1 || historyBytes > LARGEST_HISTORY) {
      throw new BadArguments("'history_bytes' is 1 to " + LARGEST_HISTORY + " bytes, not " + historyBytes);
    }
    this.history = history;
    this.historyBytes = historyBytes;
  }

  // ---------------------------------------------------------------- publish

  @Override
  public Future<Long> publish(Value message) {
    requireSmall(message);
    requireRoom(List.of(message));
    commit(new Published(message));
    return Future.succeededFuture(nextNumber() - 1);
  }

  @Override
  public Future<Long> publishMany(List<Value> messages) {
    Bulk.requireAtMost(messages, "messages");
    if (messages.isEmpty()) {
      throw new BadArguments("'messages' must have at least one message");
    }
    messages.forEach(this::requireSmall);
    requireRoom(messages);
    messages.forEach(message -> commit(new Published(message)));
    return Future.succeededFuture(nextNumber() - 1);
  }

  private void requireSmall(Value message) {
    if (Weight.of(List.of(message), historyBytes + 1) > historyBytes) {
      throw new TooLarge("the message is larger than " + historyBytes + " bytes, the topic's history_bytes; send it "
          + "in parts, or create a topic with a larger history_bytes");
    }
  }

  private void requireRoom(List<Value> messages) {
    if (keepsUnread()
        && wouldDropUnread(messages.size(), messages.stream().mapToLong(MessageLog::weightOf).sum(), historyBytes)) {
      throw new Full(tooFarBehind() + ", and keeps at most " + historyBytes + " bytes or " + LONGEST_HISTORY
          + " messages. Publish again when it has acknowledged more; or unsubscribe it, raise history_bytes, or call "
          + "drop_unread");
    }
  }

  private String tooFarBehind() {
    return "the topic would have to drop messages that the subscription '" + slowest().getKey() + "' has not read";
  }

  private boolean keepsUnread() {
    return !dropsUnread && !subscriptions.isEmpty();
  }

  /** Whether these further messages fit only at the cost of one that is unread. */
  private boolean wouldDropUnread(int count, long bytes, long mostBytes) {
    long weight = log.weight() + bytes;
    for (long at = log.oldest(); weight > mostBytes || log.next() - at + count > LONGEST_HISTORY; at++) {
      if (at == log.next() || isHeld(at)) {
        return true;
      }
      weight -= MessageLog.weightOf(log.get(at));
    }
    return false;
  }

  private boolean isHeld(long position) {
    return keepsUnread() && numbers.at(position) >= slowest().getValue();
  }

  @Override
  public Future<Void> dropUnread(boolean drops) {
    if (drops != dropsUnread) {
      commit(drops ? new Moved(DROPPING, Long.MAX_VALUE) : new Unsubscribed(DROPPING));
    }
    return Future.succeededFuture();
  }

  // ---------------------------------------------------------------- read

  @Override
  public Future<Messages<Value>> read(long from, int most, Wait wait, Optional<Boolean> skipLost) {
    Bulk.requireMost(most);
    long first = firstKept(from, skipLost, "read");
    if (from < 1 || from > nextNumber()) {
      throw new BadArguments("'from' is " + oldestNumber() + " to " + nextNumber()
          + ", the number of the next message, not " + from);
    }
    return messages(first, most, wait, skipLost);
  }

  @Override
  public Future<Messages<Value>> next(String name, int most, Wait wait, Optional<Boolean> skipLost) {
    Bulk.requireMost(most);
    long from = requireSubscription(name);
    long first = firstKept(from, skipLost, "acknowledge " + (oldestNumber() - 1) + " to go on, or read");
    return messages(first, most, wait, skipLost);
  }

  /** All callers that wait here wait for the next message, and go on together. */
  private Future<Messages<Value>> messages(long from, int most, Wait wait, Optional<Boolean> skipLost) {
    long position = numbers.positionOf(from);
    return readers.enterOr(wait, () -> position < log.next(), () -> new Messages<>(from, List.of(), from), () -> {
      long first = firstKept(from, skipLost, "read"); // more may have come at once than are kept
      return kept(first == from ? position : log.oldest(), most);
    });
  }

  private Messages<Value> kept(long position, int most) {
    long from = numbers.at(position);
    int asked = (int) Math.min(most, Math.min(log.next(), numbers.endOfRun(position)) - position);
    if (latestRead == null || latestRead.first() != from || latestRead.next() != from + asked) {
      Bulk room = new Bulk(most);
      List<Value> messages = log.from(position).limit(asked).takeWhile(room::admits).toList();
      latestRead = new Messages<>(from, messages, from + messages.size());
    }
    return latestRead;
  }

  private long oldestNumber() {
    return numbers.at(log.oldest());
  }

  private long nextNumber() {
    return numbers.at(log.next());
  }

  /** A full topic drops its oldest message with each new one, so only the host can tell where a slow reader goes on. */
  private long firstKept(long from, Optional<Boolean> skipLost, String toGoOn) {
    if (from < 1 || numbers.positionOf(from) >= log.oldest()) {
      return from;
    }
    if (!skipLost.orElse(false)) {
      throw new Gap("message " + from + " is no longer kept; repeat the call with skip_lost set to true, which goes on "
          + "with the oldest message that is kept by then. Only while nobody publishes can you also " + toGoOn
          + " from " + oldestNumber() + ", the oldest there is");
    }
    return oldestNumber();
  }

  @Override
  public Future<MessageRange> range() {
    return Future.succeededFuture(new MessageRange(oldestNumber(), nextNumber()));
  }

  // ---------------------------------------------------------------- subscriptions

  @Override
  public Future<Long> subscribe(String name, Optional<Long> from, Optional<Boolean> skipLost) {
    Long there = subscriptions.get(name);
    if (there != null) {
      return Future.succeededFuture(there);
    }
    if (name.isEmpty() || name.length() > LONGEST_NAME) {
      throw new BadArguments("a subscription's name has 1 to " + LONGEST_NAME + " characters, not " + name.length());
    }
    if (subscriptions.size() >= MOST_SUBSCRIPTIONS) {
      throw new TooLarge("the topic has " + subscriptions.size() + " subscriptions, its limit; unsubscribe some");
    }
    long next = firstKept(from.orElse(nextNumber()), skipLost, "subscribe");
    if (next < 1 || next > nextNumber()) {
      throw new BadArguments("'from' is " + oldestNumber() + " to " + nextNumber()
          + ", the number of the next message, not " + next);
    }
    commit(new Moved(name, next));
    return Future.succeededFuture(next);
  }

  @Override
  public Future<Long> acknowledge(String name, long number) {
    long next = requireSubscription(name);
    if (number >= nextNumber()) {
      throw new BadArguments("message " + number + " is not published yet; the next one is " + nextNumber());
    }
    if (number < next) {
      return Future.succeededFuture(next);
    }
    commit(new Moved(name, number + 1));
    return Future.succeededFuture(number + 1);
  }

  @Override
  public Future<Boolean> unsubscribe(String name) {
    boolean there = subscriptions.containsKey(name);
    if (there) {
      commit(new Unsubscribed(name));
    }
    return Future.succeededFuture(there);
  }

  @Override
  public Future<Map<String, Long>> subscriptions() {
    return Future.succeededFuture(new LinkedHashMap<>(subscriptions));
  }

  private long requireSubscription(String name) {
    Long next = subscriptions.get(name);
    if (next == null) {
      String shown = name.length() <= 60 ? name : name.substring(0, 60) + "…";
      throw new Failed("KeyError", "the topic has no subscription '" + shown + "'; subscribe first",
          List.of(Value.of(shown)), "");
    }
    return next;
  }

  // ---------------------------------------------------------------- state

  @Override
  protected void change(TopicFact fact) {
    latestRead = null;
    undos.add(() -> latestRead = null);
    if (fact instanceof Published published) {
      log.add(published.message());
    } else if (fact instanceof Moved on && on.name().equals(DROPPING)
        || fact instanceof Unsubscribed off && off.name().equals(DROPPING)) {
      boolean before = dropsUnread;
      undos.add(() -> dropsUnread = before);
      dropsUnread = fact instanceof Moved;
    } else if (fact instanceof Moved moved) {
      moves(moved.name(), moved.next());
      undos.put(subscriptions, moved.name(), moved.next());
    } else if (fact instanceof Unsubscribed gone) {
      moves(gone.name(), Long.MAX_VALUE);
      Map<String, Long> before = subscriptions;
      undos.add(() -> subscriptions = before); // they have an order, so a removed one cannot just be put back
      subscriptions = new LinkedHashMap<>(before);
      subscriptions.remove(gone.name());
    } else if (fact instanceof Began began) {
      if (hasBegun || log.size() > 0) {
        numbers.jump(log.next(), began.oldest());
      } else {
        log.begin(began.oldest());
      }
      hasBegun = true;
    }
    trim();
  }

  @Override
  public Object factToSkipTo(long floor) {
    return new Began(Math.max(floor + 1, nextNumber()));
  }

  @Override
  protected void prepareOptionsOf(SharedObject<?> changed) {
    long most = ((TopicObject) changed).historyBytes;
    if (keepsUnread() && most < historyBytes && wouldDropUnread(0, 0, most)) {
      throw new BadArguments("with history_bytes=" + most + ", " + tooFarBehind() + "; let it read them first, or "
          + "unsubscribe it");
    }
  }

  @Override
  protected void applyOptionsOf(SharedObject<?> changed) {
    history = ((TopicObject) changed).history;
    historyBytes = ((TopicObject) changed).historyBytes;
    latestRead = null;
    trim();
  }

  /** To drop old messages is what a topic is for. Only those that a subscription has not read are a loss. */
  private void trim() {
    long oldest = log.oldest();
    while (log.size() > history && !isHeld(log.oldest()) || log.size() > LONGEST_HISTORY
        || log.weight() > historyBytes && log.size() > 1) {
      log.dropOldest();
    }
    long unread = log.oldest() == oldest || subscriptions.isEmpty() ? 0
        : log.oldest() - Math.max(oldest, numbers.positionOf(slowest().getValue()));
    if (unread > 0) {
      reportDropped(unread, "unread messages", "The subscription '"
          + slowest().getKey() + "' is too far behind. Read faster, raise history or history_bytes, or unsubscribe.");
    }
  }

  private Map.Entry<String, Long> slowest() {
    if (slowest == null) {
      Map.Entry<String, Long> found = Collections.min(subscriptions.entrySet(), Map.Entry.comparingByValue());
      slowest = Map.entry(found.getKey(), found.getValue());
    }
    return slowest;
  }

  /** The subscription moves to this number, or ends. */
  private void moves(String name, long next) {
    if (slowest != null && (name.equals(slowest.getKey()) || next < slowest.getValue())) {
      slowest = null;
    }
    undos.add(() -> slowest = null);
  }

  @Override
  protected Stream<TopicFact> snapshot() {
    Stream<TopicFact> first = Stream.of(new Began(numbers.expectedAt(log.oldest())));
    Stream<TopicFact> messages = LongStream.rangeClosed(log.oldest(), log.next()).boxed().mapMulti((at, facts) -> {
      if (numbers.at(at) != numbers.expectedAt(at)) {
        facts.accept(new Began(numbers.at(at)));
      }
      if (at < log.next()) {
        facts.accept(new Published(log.get(at)));
      }
    });
    Stream<TopicFact> positions = subscriptions.entrySet().stream().map(one -> new Moved(one.getKey(), one.getValue()));
    Stream<TopicFact> dropping = dropsUnread ? Stream.of(new Moved(DROPPING, Long.MAX_VALUE)) : Stream.empty();
    // A replay keeps more than the history only for the subscriptions that it knows.
    return (log.size() > history ? Stream.of(first, positions, messages)
        : Stream.of(first, messages, positions, dropping)).flatMap(part -> part);
  }

  @Override
  protected long itemCount() {
    return log.size();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("messages", Value.of(log.size()));
    details.accept("bytes", Value.of(log.weight()));
    details.accept("oldest", Value.of(oldestNumber()));
    details.accept("next", Value.of(nextNumber()));
    details.accept("subscriptions", Value.of(subscriptions.size()));
    if (dropsUnread) {
      details.accept("drops_unread", Value.of(true));
    }
    details.accept("history", Value.of(history));
    details.accept("history_bytes", Value.of(historyBytes));
  }
}
