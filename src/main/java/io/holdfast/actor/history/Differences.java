package io.holdfast.actor.history;

import io.holdfast.actor.state.StateEdit;
import io.holdfast.overview.EntryChange;
import io.holdfast.overview.PastValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.UnsetNotes;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/** Says in a few short lines how states and entries differ, such as {@code balance 100 -> 150}. */
@ApiStatus.Internal
public final class Differences {
  /** So many entries of one change get lines. */
  static final int MOST_ENTRIES = 10;
  private static final int MOST_LINES = 30;
  private static final int LONGEST_VALUE = 120;
  private static final int DEEPEST = 4;
  private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_-]{1,60}");

  private final List<String> lines = new ArrayList<>();
  private long moreParts;
  private long entries;

  public Differences state(Optional<PastValue> before, Optional<PastValue> after) {
    if (before.isEmpty() != after.isEmpty()) {
      add(after.isPresent() ? "created " + text(after.get().value()) : "deleted " + text(before.get().value()));
    } else if (before.isPresent()) {
      if (before.get().version() != after.get().version()) {
        add("version " + before.get().version() + " -> " + after.get().version());
      }
      compare("", before.get().value(), after.get().value(), 0);
    }
    return this;
  }

  /** Each list has the value, or nothing if the field is not there. */
  public void field(String path, List<Value> before, List<Value> after) {
    compare(path, before.isEmpty() ? null : before.get(0), after.isEmpty() ? null : after.get(0), 1);
  }

  public void entry(EntryChange change) {
    if (entries++ < MOST_ENTRIES) {
      String path = change.name() + "[" + text(change.key()) + "]";
      Value before = change.before().map(PastValue::value).orElse(null);
      Value after = change.after().map(PastValue::value).orElse(null);
      if (before != null && after != null && StateEdit.isSame(before, after)) {
        add(path + " version " + change.before().get().version() + " -> " + change.after().get().version());
      } else {
        compare(path, before, after, 1);
      }
    }
  }

  void cleared(String name, long size) {
    add(name + " cleared of " + counted(size, "entry", "entries"));
  }

  /** @param unseenEntries how many more entries have changed than this was told */
  public List<String> lines(long unseenEntries) {
    List<String> all = new ArrayList<>(lines);
    long moreEntries = Math.max(0, entries - MOST_ENTRIES) + unseenEntries;
    if (moreParts > 0) {
      all.add(counted(moreParts, "more difference", "more differences"));
    }
    if (moreEntries > 0) {
      all.add(counted(moreEntries, "more entry", "more entries"));
    }
    return all;
  }

  /** Either value is null if that part is missing. */
  private void compare(String path, Value before, Value after, int depth) {
    before = UnsetNotes.hidden(before, false);
    after = UnsetNotes.hidden(after, false);
    if (before instanceof DictValue one && after instanceof DictValue other && depth < DEEPEST) {
      Set<Value> keys = new LinkedHashSet<>(one.entries().keySet());
      keys.addAll(other.entries().keySet());
      keys.forEach(key -> compare(step(path, key), one.entries().get(key), other.entries().get(key), depth + 1));
    } else if (before == null || after == null) {
      add(path + (before == null ? " added " + text(after) : " removed " + text(before)));
    } else if (StateEdit.isSame(before, after)) {
      return;
    } else if (before instanceof ListValue one && after instanceof ListValue other && depth < DEEPEST
        && ValueJson.toBytes(one).length + ValueJson.toBytes(other).length > LONGEST_VALUE) {
      for (int i = 0; i < Math.max(one.items().size(), other.items().size()); i++) {
        compare(path + "[" + i + "]", i < one.items().size() ? one.items().get(i) : null,
            i < other.items().size() ? other.items().get(i) : null, depth + 1);
      }
    } else {
      add(path + " " + text(before) + " -> " + text(after));
    }
  }

  private static String step(String path, Value key) {
    return !(key instanceof StringValue name && PLAIN.matcher(name.value()).matches()) ? path + "[" + text(key) + "]"
        : path.isEmpty() ? name.value() : path + "." + name.value();
  }

  private void add(String line) {
    if (lines.size() < MOST_LINES) {
      lines.add(line);
    } else {
      moreParts++;
    }
  }

  private static String text(Value value) {
    String text = ValueJson.toText(UnsetNotes.hidden(value, false));
    return text.codePointCount(0, text.length()) <= LONGEST_VALUE ? text
        : text.substring(0, text.offsetByCodePoints(0, LONGEST_VALUE)) + "…";
  }

  public static String counted(long count, String one, String several) {
    return count + " " + (count == 1 ? one : several);
  }
}
