package io.holdfast.actor.search;

import io.holdfast.actor.state.ClassView;
import io.holdfast.actor.state.StateCondition;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The {@code next} of a sorted page: the key of its last state, the version of the class in which that was made, and
 * checksums of itself and of the search. Serves one call.
 */
final class SearchCursor {
  private static final int HEAD = 2 * Integer.BYTES + Long.BYTES;
  private static final int LONGEST = 16_384;

  private final int search;
  private final boolean hasValues; // otherwise its keys are names, which mean the same in all versions
  private Long version; // of the cursor that was read, and 0 without a class; null for the first page

  /** Throws if a condition is malformed. */
  SearchCursor(String prefix, SearchTerms terms) {
    hasValues = !terms.orderBy().isEmpty();
    search = checksum((List.of(prefix.contains("/") ? prefix : prefix + "/", terms.orderBy(),
        StateCondition.of(terms.where(), ClassView.NONE).stream().map(StateCondition::outline).sorted().toList()))
        .toString().getBytes(StandardCharsets.UTF_8), 0);
  }

  String write(String key, long madeIn) {
    ByteBuffer bytes = ByteBuffer.allocate(HEAD + key.length()).putInt(0).putInt(search).putLong(madeIn)
        .put(key.getBytes(StandardCharsets.ISO_8859_1));
    return Base64.getUrlEncoder().withoutPadding()
        .encodeToString(bytes.putInt(0, checksum(bytes.array(), Integer.BYTES)).array());
  }

  /** Returns the key, which is empty for the first page. */
  String read(String cursor) {
    if (cursor.isEmpty()) {
      return "";
    }
    ByteBuffer bytes = ByteBuffer.wrap(decode(cursor));
    if (bytes.limit() <= HEAD || bytes.getInt() != checksum(bytes.array(), Integer.BYTES)) {
      throw new BadArguments("'after' is not the 'next' of a page; pass that as it is, or begin without it");
    } else if (bytes.getInt() != search) {
      throw new BadArguments("'after' belongs to another search; keep the prefix, the conditions and the order of the "
          + "first page, or begin without it");
    }
    version = bytes.getLong();
    return StandardCharsets.ISO_8859_1.decode(bytes).toString();
  }

  /** The key that was read may mean something else in another version: euros, where the states now have cents. */
  void requireVersion(long present) {
    if (hasValues && version != null && version != present) {
      throw present == 0 ? new Unavailable("the class that has sorted the page before is not deployed; try again later")
          : new BadArguments("'after' comes from version " + version + " of the class, and this search sorts by the "
              + "values of another; begin without it, or name the version that you read");
    }
  }

  private static byte[] decode(String cursor) {
    try {
      return Base64.getUrlDecoder().decode(cursor.length() > LONGEST ? "" : cursor);
    } catch (IllegalArgumentException damaged) {
      return new byte[0];
    }
  }

  /** Its first bits are 0, so that no cursor begins with a minus, as the options of a command do. */
  private static int checksum(byte[] bytes, int from) {
    CRC32C sum = new CRC32C();
    sum.update(bytes, from, bytes.length - from);
    return (int) sum.getValue() >>> 2;
  }
}
