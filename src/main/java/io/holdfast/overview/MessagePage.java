package io.holdfast.overview;

import io.holdfast.value.Weight;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * One page of the messages and reminders that have failed or wait, sorted by actor.
 *
 * @param next pass this as {@code after} to get the next page; empty on the last page
 */
public record MessagePage(List<FailedMessage> messages, Optional<String> next) {
  /** A page ends with the message that makes it so heavy: a frame has 16 MiB. */
  private static final long HEAVIEST = 1 << 20;

  /** Puts together pages that begin at the same position. It ends where the shortest of them does. */
  @ApiStatus.Internal
  public static MessagePage merge(List<MessagePage> pages, int limit) {
    Optional<String> end = pages.stream().flatMap(page -> page.next.stream()).min(Comparator.naturalOrder());
    TreeMap<String, FailedMessage> sorted = new TreeMap<>();
    pages.forEach(page -> page.messages.forEach(message -> sorted.put(message.position(), message)));
    List<FailedMessage> first = new ArrayList<>();
    long weight = 0;
    for (FailedMessage message : end.map(last -> sorted.headMap(last, true)).orElse(sorted).values()) {
      if (first.size() == limit || weight >= HEAVIEST) {
        return new MessagePage(first, Optional.of(first.get(first.size() - 1).position()));
      }
      first.add(message);
      weight += Weight.of(List.of(message.call().args()), HEAVIEST) + message.stack().length();
    }
    return new MessagePage(first, end);
  }
}
