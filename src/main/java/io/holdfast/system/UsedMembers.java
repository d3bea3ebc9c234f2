package io.holdfast.system;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/** Reads from a class file which fields, methods and classes a class uses. Reflection cannot tell. */
@ApiStatus.Internal
public final class UsedMembers {
  // The tags of the constant pool, from section 4.4 of the specification of the JVM.
  private static final int TEXT = 1;
  private static final int LONG = 5;
  private static final int DOUBLE = 6;
  private static final int CLASS = 7;
  private static final int STRING = 8;
  private static final int FIELD = 9;
  private static final int METHOD = 10;
  private static final int INTERFACE_METHOD = 11;
  private static final int METHOD_HANDLE = 15;
  private static final int METHOD_TYPE = 16;
  private static final int HEADER_BYTES = 8;

  private record Uses(Set<String> members, List<String> classes) {
  }

  private UsedMembers() {
  }

  /** Returns the name and the descriptor, joined, of each own or inherited member that the class uses. */
  public static Set<String> of(Class<?> type) {
    String own = type.getName().replace('.', '/') + ".";
    return ofAllClasses(type).stream().filter(member -> member.startsWith(own))
        .map(member -> member.substring(own.length())).collect(Collectors.toSet());
  }

  /** Returns texts such as {@code java/lang/String.charAt(I)C}; none for a class without a readable file. */
  public static Set<String> ofAllClasses(Class<?> type) {
    try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return file == null ? Set.of() : read(file.readAllBytes()).members();
    } catch (IOException | IndexOutOfBoundsException unknownFormat) {
      return Set.of();
    }
  }

  /** Returns names such as {@code java/lang/String}, in the order of the file. */
  public static List<String> classesIn(byte[] classFile) throws IOException {
    return read(classFile).classes();
  }

  private static Uses read(byte[] classFile) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
    in.skipNBytes(HEADER_BYTES);
    int count = in.readUnsignedShort();
    String[] texts = new String[count];
    int[] first = new int[count];
    int[] second = new int[count];
    List<Integer> members = new ArrayList<>();
    List<Integer> classes = new ArrayList<>();
    for (int i = 1; i < count; i++) {
      int tag = in.readUnsignedByte();
      switch (tag) {
        case TEXT -> texts[i] = in.readUTF();
        case CLASS -> first[i] = in.readUnsignedShort();
        case STRING, METHOD_TYPE -> in.skipNBytes(2);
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
      if (tag == FIELD || tag == METHOD || tag == INTERFACE_METHOD) {
        members.add(i);
      } else if (tag == CLASS) {
        classes.add(i);
      }
    }
    return new Uses(members.stream().map(member -> texts[first[first[member]]] + "." + texts[first[second[member]]]
        + texts[second[second[member]]]).collect(Collectors.toSet()),
        classes.stream().map(each -> texts[first[each]]).toList());
  }
}
