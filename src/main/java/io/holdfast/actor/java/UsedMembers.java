package io.holdfast.actor.java;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads from a class file which of its own or inherited fields and methods a class uses. Reflection cannot tell. */
final class UsedMembers {
  // The tags of the constant pool, from section 4.4 of the specification of the JVM.
  private static final int TEXT = 1;
  private static final int LONG = 5;
  private static final int DOUBLE = 6;
  private static final int CLASS = 7;
  private static final int STRING = 8;
  private static final int FIELD = 9;
  private static final int METHOD = 10;
  private static final int METHOD_HANDLE = 15;
  private static final int METHOD_TYPE = 16;
  private static final int HEADER_BYTES = 8;

  private UsedMembers() {
  }

  /** Returns the name and the descriptor of each, joined. The set is empty for a class without a readable file. */
  static Set<String> of(Class<?> type) {
    try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return file == null ? Set.of() : read(new DataInputStream(new ByteArrayInputStream(file.readAllBytes())));
    } catch (IOException | IndexOutOfBoundsException unknownFormat) {
      return Set.of();
    }
  }

  private static Set<String> read(DataInputStream in) throws IOException {
    in.skipNBytes(HEADER_BYTES);
    int count = in.readUnsignedShort();
    String[] texts = new String[count];
    int[] first = new int[count];
    int[] second = new int[count];
    List<Integer> members = new ArrayList<>();
    for (int i = 1; i < count; i++) {
      int tag = in.readUnsignedByte();
      switch (tag) {
        case TEXT -> texts[i] = in.readUTF();
        case CLASS, STRING, METHOD_TYPE -> in.skipNBytes(2);
        case METHOD_HANDLE -> in.skipNBytes(3);
        case LONG, DOUBLE -> {
          in.skipNBytes(Long.BYTES);
          i++; // these take two places
        }
        default -> {
          first[i] = in.readUnsignedShort();
          second[i] = in.readUnsignedShort();
        }
      }
      if (tag == FIELD || tag == METHOD) {
        members.add(i);
      }
    }
    in.skipNBytes(2); // the modifiers
    int ownClass = in.readUnsignedShort();
    return members.stream().filter(member -> first[member] == ownClass).map(member -> second[member])
        .map(nameAndType -> texts[first[nameAndType]] + texts[second[nameAndType]]).collect(Collectors.toSet());
  }
}
