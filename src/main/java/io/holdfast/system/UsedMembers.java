package io.holdfast.system;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
  private static final int CALL_SITE = 18;
  private static final int HEADER_BYTES = 8;

  // The instructions from getstatic to invokeinterface name a member.
  private static final int GET_STATIC = 0xb2;
  private static final int PUT_FIELD = 0xb5;
  private static final int INVOKE_INTERFACE = 0xb9;
  private static final int INVOKE_DYNAMIC = 0xba;
  private static final int POP = 0x57;

  /**
   * Each by its place in the constant pool.
   *
   * @param handles the member of each method handle
   * @param callSites the number of the bootstrap method of each
   */
  private record Uses(Map<Integer, String> members, Map<Integer, String> classes, String[] texts,
      Map<Integer, String> handles, Map<Integer, Integer> callSites) {
  }

  /**
   * The body of one method.
   *
   * @param method its name and descriptor, joined
   * @param members as in {@link #ofAllClasses}; it may list too many, because operands are not told from instructions
   * @param uses the same members, with their places
   * @param lambdas the places that make a lambda or a method reference, each with the method that has its code
   */
  public record MethodBody(String method, Set<String> members, List<MemberUse> uses, List<MemberUse> lambdas) {
  }

  /**
   * An instruction that names a member.
   *
   * @param line of the source; -1 if the file has no line numbers
   * @param assigns whether it sets an instance field
   * @param isDropped whether the next instruction discards its result
   */
  public record MemberUse(int at, int line, String member, boolean assigns, boolean isDropped) {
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
    try {
      return new HashSet<>(read(fileOf(type)).members().values());
    } catch (IOException | IndexOutOfBoundsException unknownFormat) {
      return Set.of();
    }
  }

  /** Returns names such as {@code java/lang/String}, in the order of the file. */
  public static List<String> classesIn(byte[] classFile) throws IOException {
    return List.copyOf(read(new DataInputStream(new ByteArrayInputStream(classFile))).classes().values());
  }

  /** Returns none for a class without a readable file. */
  public static List<MethodBody> byMethod(Class<?> type) {
    try {
      DataInputStream in = fileOf(type);
      Uses pool = read(in);
      in.skipNBytes(3 * Short.BYTES); // flags, class and superclass
      in.skipNBytes((long) Short.BYTES * in.readUnsignedShort()); // interfaces
      codeOfMembers(in, pool); // the fields have the same layout
      Map<String, ByteBuffer> code = codeOfMembers(in, pool);
      Map<Integer, String> lambdas = lambdas(attributes(in, pool).get("BootstrapMethods"), pool);
      return code.entrySet().stream().map(each -> body(each.getKey(), each.getValue(), pool, lambdas)).toList();
    } catch (IOException | IndexOutOfBoundsException unknownFormat) {
      return List.of();
    }
  }

  private static Map<String, ByteBuffer> codeOfMembers(DataInputStream in, Uses pool) throws IOException {
    Map<String, ByteBuffer> all = new LinkedHashMap<>();
    for (int members = in.readUnsignedShort(); members > 0; members--) {
      in.skipNBytes(Short.BYTES); // flags
      String name = pool.texts[in.readUnsignedShort()] + pool.texts[in.readUnsignedShort()];
      ByteBuffer code = attributes(in, pool).get("Code");
      if (code != null) {
        all.put(name, code);
      }
    }
    return all;
  }

  private static Map<String, ByteBuffer> attributes(DataInputStream in, Uses pool) throws IOException {
    Map<String, ByteBuffer> all = new HashMap<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      all.put(pool.texts[in.readUnsignedShort()], ByteBuffer.wrap(in.readNBytes(in.readInt())));
    }
    return all;
  }

  /** Returns the code of each lambda, by the number of its bootstrap method. The attribute may be null. */
  private static Map<Integer, String> lambdas(ByteBuffer bootstraps, Uses pool) {
    Map<Integer, String> all = new HashMap<>();
    int count = bootstraps == null ? 0 : bootstraps.getChar();
    for (int number = 0; number < count; number++) {
      boolean isLambda = pool.handles.get((int) bootstraps.getChar()).startsWith("java/lang/invoke/LambdaMetafactory.");
      for (int left = bootstraps.getChar(); left > 0; left--) {
        String handle = pool.handles.get((int) bootstraps.getChar());
        if (isLambda && handle != null) {
          all.put(number, handle);
        }
      }
    }
    return all;
  }

  private static MethodBody body(String name, ByteBuffer code, Uses pool, Map<Integer, String> codeOfLambdas) {
    int end = code.position(2 * Short.BYTES).getInt() + code.position(); // after the sizes of the stack and the frame
    int start = code.position();
    int handlers = code.position(end).getChar();
    code.position(code.position() + handlers * 4 * Short.BYTES); // the table of exceptions
    NavigableMap<Integer, Integer> lines = lines(code, pool);
    List<MemberUse> uses = IntStream.range(start, end - Short.BYTES)
        .filter(at -> code.get(at) >= (byte) GET_STATIC && code.get(at) <= (byte) INVOKE_INTERFACE)
        .mapToObj(at -> new MemberUse(at - start, lines.floorEntry(at - start).getValue(),
            pool.members.get((int) code.getChar(at + 1)), code.get(at) == (byte) PUT_FIELD,
            code.get(at + (code.get(at) == (byte) INVOKE_INTERFACE ? 5 : 3)) == POP))
        .filter(use -> use.member != null).toList();
    List<MemberUse> lambdas = IntStream.range(start, end - Integer.BYTES)
        .filter(at -> code.get(at) == (byte) INVOKE_DYNAMIC && code.getChar(at + 3) == 0)
        .mapToObj(at -> new MemberUse(at - start, lines.floorEntry(at - start).getValue(),
            codeOfLambdas.get(pool.callSites.get((int) code.getChar(at + 1))), false, false))
        .filter(use -> use.member != null).toList();
    return new MethodBody(name, uses.stream().map(MemberUse::member).collect(Collectors.toSet()), uses, lambdas);
  }

  /** Reads the attributes of the code. Returns each line by the place of its first instruction. */
  private static NavigableMap<Integer, Integer> lines(ByteBuffer code, Uses pool) {
    NavigableMap<Integer, Integer> lines = new TreeMap<>(Map.of(0, -1));
    for (int attributes = code.getChar(); attributes > 0; attributes--) {
      boolean hasLines = pool.texts[code.getChar()].equals("LineNumberTable");
      int end = code.getInt() + code.position();
      for (int left = hasLines ? code.getChar() : 0; left > 0; left--) {
        lines.put((int) code.getChar(), (int) code.getChar());
      }
      code.position(end);
    }
    return lines;
  }

  private static DataInputStream fileOf(Class<?> type) throws IOException {
    try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return new DataInputStream(new ByteArrayInputStream(file == null ? new byte[0] : file.readAllBytes()));
    }
  }

  private static Uses read(DataInputStream in) throws IOException {
    in.skipNBytes(HEADER_BYTES);
    int count = in.readUnsignedShort();
    String[] texts = new String[count];
    int[] first = new int[count];
    int[] second = new int[count];
    List<Integer> members = new ArrayList<>();
    List<Integer> classes = new ArrayList<>();
    List<Integer> handles = new ArrayList<>();
    Map<Integer, Integer> callSites = new HashMap<>();
    for (int i = 1; i < count; i++) {
      int tag = in.readUnsignedByte();
      switch (tag) {
        case TEXT -> texts[i] = in.readUTF();
        case CLASS -> first[i] = in.readUnsignedShort();
        case STRING, METHOD_TYPE -> in.skipNBytes(2);
        case METHOD_HANDLE -> {
          in.skipNBytes(1); // its kind
          first[i] = in.readUnsignedShort();
          handles.add(i);
        }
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
      } else if (tag == CALL_SITE) {
        callSites.put(i, first[i]);
      }
    }
    Uses pool = new Uses(new HashMap<>(), new TreeMap<>(), texts, new HashMap<>(), callSites);
    members.forEach(each -> pool.members.put(each,
        texts[first[first[each]]] + "." + texts[first[second[each]]] + texts[second[second[each]]]));
    classes.forEach(each -> pool.classes.put(each, texts[first[each]]));
    handles.forEach(each -> pool.handles.put(each, pool.members.get(first[each])));
    return pool;
  }
}
