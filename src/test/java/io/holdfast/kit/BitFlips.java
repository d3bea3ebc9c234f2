package io.holdfast.kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Damages the files of a data directory in place, as a failing disk does. */
public final class BitFlips {
  private BitFlips() {
  }

  /** The files that have contents, by their kind: the path without its numbers. So no new kind can be left out. */
  public static Map<String, List<Path>> byKind(Path data) throws IOException {
    while (true) {
      try (Stream<Path> files = Files.walk(data)) {
        return files.filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0)
            .filter(file -> !file.toString().matches(".*\\.(unfinished|replaced).*")).sorted()
            .collect(Collectors.groupingBy(file -> data.relativize(file).toString()
                .replaceAll("raft/[^/]+/|[-_.][-_0-9]+$", ""), TreeMap::new, Collectors.toList()));
      } catch (UncheckedIOException e) {
        if (!(e.getCause() instanceof NoSuchFileException)) { // a running host has deleted it meanwhile
          throw e;
        }
      }
    }
  }

  /** Flips one random bit before the zeros at the end of the file. */
  public static void anywhere(Path file, Random random) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int end = bytes.length;
    while (end > 1 && bytes[end - 1] == 0) {
      end--;
    }
    flip(file, random.nextInt(end), 1 << random.nextInt(8));
  }

  /** Flips a bit in the last character of each occurrence of the text, so that a 1 becomes a 9. */
  public static void inText(Path file, String text) throws IOException {
    String all = Files.readString(file, StandardCharsets.ISO_8859_1);
    for (int at = all.indexOf(text); at >= 0; at = all.indexOf(text, at + 1)) {
      flip(file, at + text.length() - 1, 8);
    }
  }

  public static void flip(Path file, long position, int mask) throws IOException {
    try (FileChannel open = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer one = ByteBuffer.allocate(1);
      if (open.read(one, position) == 1) {
        open.write(one.put(0, (byte) (one.get(0) ^ mask)).flip(), position);
      }
    }
  }
}
