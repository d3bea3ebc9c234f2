package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Numbered messages that any number of readers follow, each at its own pace.
 *
 * @param <V> the class of the messages
 */
@SharedType(value = "topic", doc = "A log of messages that any number of readers follow, each at its own pace. "
    + "Messages are numbered from 1; reading does not remove them. Options: history, how many of the latest messages "
    + "are kept, at most 1,000,000; history_bytes, how many bytes they may take together, roughly. The oldest are "
    + "dropped first; reading one that was dropped fails with Gap, unless the call has skip_lost. A subscription "
    + "is a named position. The topic keeps it when the reader's session ends, and keeps the messages that it has "
    + "not acknowledged, even beyond history.")
public interface SharedTopic<V> extends TopicShortForms<V> {
  /** The most subscriptions of one topic. */
  int MOST_SUBSCRIPTIONS = 10_000;

  /** The longest name of a subscription, in characters. */
  int LONGEST_NAME = 255;

  @Operation(value = "Publishes a message and returns its number. Fails with TooLarge if the message alone is larger "
      + "than history_bytes. Fails with Full if the messages that a subscription has not acknowledged would exceed "
      + "history_bytes, or be more than 1,000,000.", grows = true)
  Future<Long> publish(V message);

  @Operation(value = "Publishes 1 to 10,000 messages, all of them or none, with no other message between them. Returns "
      + "the number of the last. Otherwise as publish.", grows = true)
  Future<Long> publishMany(List<V> messages);

  @Operation(value = "Returns the messages from this number on, up to most. Waits until there is one; returns no "
      + "messages if the wait ends first. Returns at most 10,000, and fewer if they are large. Fails with Gap if the "
      + "message was dropped already, and with BadArguments for a number after the next one to be published. With "
      + "skip_lost it begins at the oldest message that is kept instead of failing with Gap; 'first' shows how many "
      + "were lost.", reads = true)
  Future<Messages<V>> read(long from, @Default("100") int most, Wait wait, @Default("null") Optional<Boolean> skipLost);

  @Operation(value = "Returns the number of the oldest message that is kept, and the number that the next message will "
      + "get.", reads = true)
  Future<MessageRange> range();

  @Operation(value = "Creates a subscription that reads from this message number on, or from the next message if from "
      + "is null. Returns the number. An existing subscription stays where it is. A name has 1 to 255 characters. "
      + "Fails with TooLarge above 10,000 subscriptions, and with Gap if the message was dropped already. With "
      + "skip_lost it then begins at the oldest message that is kept.", grows = true)
  Future<Long> subscribe(String name, @Default("null") Optional<Long> from,
      @Default("null") Optional<Boolean> skipLost);

  @Operation(value = "Returns the messages from the subscription's position on, as read does. The position stays until "
      + "acknowledge moves it, so messages that a reader did not finish are read again. Fails with KeyError if there "
      + "is no such subscription, and with Gap if the message at its position was dropped. With skip_lost it then "
      + "begins at the oldest message that is kept.", reads = true)
  Future<Messages<V>> next(String name, @Default("100") int most, Wait wait,
      @Default("null") Optional<Boolean> skipLost);

  @Operation("Moves a subscription past the message with this number. Returns the number that it reads next; it never "
      + "moves back. Fails with KeyError if there is no such subscription, and with BadArguments if the message is not "
      + "published yet.")
  Future<Long> acknowledge(String name, long number);

  @Operation("With true, subscriptions keep no messages from being dropped: a publisher never fails with Full, and a "
      + "slow reader fails with Gap. A new topic has false.")
  Future<Void> dropUnread(boolean drops);

  @Operation("Removes a subscription. Returns true if there was one.")
  Future<Boolean> unsubscribe(String name);

  @Operation(value = "Returns the subscriptions by name, oldest first, each with the number that it reads next.",
      reads = true)
  Future<Map<String, Long>> subscriptions();

  /** Creates a subscription that starts at the next message. */
  default Future<Long> subscribe(String name) {
    return subscribe(name, Optional.empty());
  }
}
