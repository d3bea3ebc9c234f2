package io.holdfast.actor.search;

import io.holdfast.actor.state.ClassView;
import io.holdfast.actor.state.StateCondition;
import io.holdfast.error.HoldfastException.BadArguments;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.zip.CRC32C;

/** The {@code next} of a sorted page: the key of its last state, with checksums of itself and of the search. */
final class SearchCursor {
  private static final int HEAD = 2 * Integer.BYTES;
  private static final int LONGEST = 16_384;

  private final int search;

  /** Throws if a condition is malformed. */
  SearchCursor(String prefix, SearchTerms terms) {
    search = checksum((List.of(prefix.contains("/") ? prefix : prefix + "/", terms.orderBy(),
        StateCondition.of(terms.where(), ClassView.NONE).stream().map(StateCondition::outline).sorted().toList()))
        .toString().getBytes(StandardCharsets.UTF_8), 0);
  }

  String write(String key) {
    ByteBuffer bytes = ByteBuffer.allocate(HEAD + key.length()).putInt(0).putInt(search)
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
    return StandardCharsets.ISO_8859_1.decode(bytes).toString();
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
