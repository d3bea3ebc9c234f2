package io.holdfast.model.fields;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * Looks into the few JDK objects whose fields are closed and have no getter, by way of their documented serial forms.
 * No stream is stored, and none is read that was not written here.
 */
final class SerialParts {
  /** A stream of a Random ends with its three fields, and one byte that closes them. */
  private static final int RANDOM_FIELDS = 1 + Double.BYTES + Long.BYTES;

  private SerialParts() {
  }

  /** Returns the object as it would be serialized, and then the distinct objects in its fields. */
  static List<Object> of(Object object) {
    return write(object, OutputStream.nullOutputStream());
  }

  /** Writes the object with null in place of its parts. */
  private static List<Object> write(Object object, OutputStream stream) {
    List<Object> parts = new ArrayList<>();
    try (ObjectOutputStream out = new ObjectOutputStream(stream) {
      {
        enableReplaceObject(true);
      }

      @Override
      protected Object replaceObject(Object part) {
        parts.add(part);
        return parts.size() == 1 ? part : null;
      }
    }) {
      out.writeObject(object);
    } catch (IOException e) {
      throw new UnfitField("holds a " + object.getClass().getName() + ", whose parts cannot be read");
    }
    return parts;
  }

  /** A stream of a Pattern ends with its flags, and one byte for the null in place of its text. */
  static int flagsOf(Pattern pattern) {
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    write(pattern, stream);
    return ByteBuffer.wrap(stream.toByteArray()).getInt(stream.size() - 1 - Integer.BYTES);
  }

  static byte[] ofRandom(Random random) {
    byte[] stream = stream(random);
    return Arrays.copyOfRange(stream, stream.length - 1 - RANDOM_FIELDS, stream.length - 1);
  }

  static Random toRandom(byte[] fields) {
    byte[] stream = stream(new Random(0));
    System.arraycopy(fields, 0, stream, stream.length - 1 - RANDOM_FIELDS, RANDOM_FIELDS);
    try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(stream))) {
      return (Random) in.readObject();
    } catch (IOException | ClassNotFoundException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static byte[] stream(Random random) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(random);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }
}
