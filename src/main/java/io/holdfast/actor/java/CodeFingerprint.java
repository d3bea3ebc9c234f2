package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.system.Hashes;
import io.holdfast.system.PerClass;
import io.holdfast.system.UsedMembers;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;

/**
 * Tells code that has only restarted from corrected code. It hashes the class files of an actor, of its superclasses,
 * and of the classes that they use from their own jars or directories. Paths and times do not count.
 */
final class CodeFingerprint {
  /** The nearest ones count. A jar may also have all libraries of its application. */
  private static final int MOST_CLASSES = 500;
  private static final ClassValue<Long> OF_CLASS = new PerClass<>(actor -> {
    try {
      return hash(actor);
    } catch (IOException | IndexOutOfBoundsException unreadable) {
      return null;
    }
  });

  private CodeFingerprint() {
  }

  /** Returns null if the class files cannot be read. Blocks. */
  static Long of(Class<?> actor) {
    return OF_CLASS.get(actor);
  }

  private static Long hash(Class<?> actor) throws IOException {
    Queue<String> open = new ArrayDeque<>();
    Set<String> roots = new HashSet<>();
    for (Class<?> each = actor; each != Actor.class; each = each.getSuperclass()) {
      String name = each.getName().replace('.', '/');
      URL file = actor.getResource("/" + name + ".class");
      if (file == null) {
        return null;
      }
      open.add(name);
      roots.add(rootOf(file, name));
    }
    Set<String> seen = new HashSet<>(open);
    MessageDigest digest = Hashes.digest("SHA-256");
    for (int hashed = 0; hashed < MOST_CLASSES && !open.isEmpty();) {
      String name = open.remove();
      URL file = actor.getResource("/" + name + ".class");
      if (file != null && roots.contains(rootOf(file, name))) {
        byte[] bytes = read(file);
        digest.update(bytes);
        UsedMembers.classesIn(bytes).stream().filter(seen::add).forEach(open::add);
        hashed++;
      }
    }
    return ByteBuffer.wrap(digest.digest()).getLong() >>> 16; // which JSON keeps exactly
  }

  /** Counts the segments of the name, because a URL may have escaped them. */
  private static String rootOf(URL file, String name) {
    return file.toString().replaceFirst("([/:][^/:]+){" + name.split("/").length + "}$", "");
  }

  private static byte[] read(URL file) throws IOException {
    URLConnection connection = file.openConnection();
    connection.setUseCaches(false); // the cache would keep a jar open, and show it after it has been replaced
    try (InputStream in = connection.getInputStream()) {
      return in.readAllBytes();
    }
  }
}
