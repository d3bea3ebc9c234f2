package io.holdfast.actor.state;

import io.holdfast.actor.code.EntryDraft;
import io.holdfast.actor.state.StateCalls.EntryRead;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.EntryScan.Asked;
import io.holdfast.actor.store.EntryScan.Found;
import io.holdfast.actor.store.EntryStore;
import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.actor.store.KeyRange;
import io.holdfast.actor.store.StateNumbers.NumberedState;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.EntryPage;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/** Reads the page that a {@link StateCalls#ENTRIES} asks for. */
@ApiStatus.Internal
public final class EntryPages {
  static final int LONGEST = 1_000;
  private static final int PAGE_BYTES = 256 << 10;

  private EntryPages() {
  }

  /**
   * Completes on any thread.
   *
   * @param state of the actor, as of the call
   * @throws HoldfastException if the question is wrong
   */
  public static Future<Value> read(EntryStore store, Function<Throwable, Unavailable> unreadable, String actor,
      NumberedState state, EntryRead asked) {
    if (asked.limit() < 1 || asked.limit() > LONGEST) {
      throw new BadArguments("a page has 1 to " + LONGEST + " entries, not " + asked.limit());
    }
    EntriesCounted counted = countOf(asked, state);
    if (counted != null && !counted.textKeys() && asked.prefix().isPresent() && !asked.ofOperation()) {
      throw new BadArguments("the keys of the entries '" + asked.name() + "' are numbers, so they have no prefix");
    }
    Future<Found> found = counted == null ? Future.succeededFuture(Found.NOTHING)
        : store.scan(new Space(state.incarnation(), counted.space()),
            new Asked(range(asked, key -> key(key, actor, counted, asked.ofOperation())), asked.reverse(),
                asked.limit(), PAGE_BYTES), List.of());
    return found.recover(e -> Future.failedFuture(e instanceof HoldfastException ? e : unreadable.apply(e)))
        .map(page -> JavaValues.toValue(new EntryPage(page.entries().stream().map(EntryBytes::shown).toList(),
            page.hasMore() ? Optional.of(EntryBytes.keyOf(page.lastKey())) : Optional.empty())));
  }

  /** Null if the actor has no such entries. */
  private static EntriesCounted countOf(EntryRead asked, NumberedState state) {
    return state.entries().stream().filter(one -> one.name().equals(asked.name())).findAny().orElse(null);
  }

  /** Then a page that was read in between may lack some. */
  public static boolean wereCleared(EntryRead asked, NumberedState before, NumberedState after) {
    EntriesCounted were = countOf(asked, before);
    EntriesCounted are = countOf(asked, after);
    return were != null && (are == null || are.space() != were.space());
  }

  private static KeyRange range(EntryRead asked, Function<Value, byte[]> keys) {
    KeyRange range = KeyRange.ALL;
    range = asked.from().map(keys).map(range::from).orElse(range);
    range = asked.through().map(keys).map(range::through).orElse(range);
    range = asked.before().map(keys).map(range::before).orElse(range);
    range = asked.after().map(keys).map(asked.reverse() ? range::before : range::after).orElse(range);
    return asked.prefix().map(Value::of).map(keys).map(range::startingWith).orElse(range);
  }

  /** A person types a number as text, and cannot know that the key 42 is text. Code must not be so lax. */
  static byte[] key(Value given, String actor, EntriesCounted counted, boolean isOfCode) {
    byte[] key = EntryBytes.key(given);
    if (EntryBytes.isText(key) == counted.textKeys()) {
      return key;
    } else if (isOfCode) {
      throw EntryDraft.otherKeys(actor, counted.name(), counted.textKeys());
    }
    try {
      return EntryBytes.key(given instanceof StringValue text ? Value.of(Long.parseLong(text.value()))
          : Value.of(Long.toString(((IntValue) given).value())));
    } catch (NumberFormatException e) {
      throw new BadArguments("the keys of the entries '" + counted.name() + "' are whole numbers, unlike "
          + HoldfastException.shortened(given.toString()));
    }
  }
}
