package io.holdfast.bridge;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Arguments;
import io.holdfast.pickle.MalformedPickle;
import io.holdfast.pickle.PickleLimits;
import io.holdfast.pickle.PickleWriter;
import io.holdfast.pickle.Pickled;
import io.holdfast.pickle.ProxyForm;
import io.holdfast.pickle.ProxyTable;
import io.holdfast.pickle.Seal;
import io.holdfast.system.RandomBytes;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.FrameTail;
import io.holdfast.value.IntValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.SharedKeys;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.wire.FrameOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Arguments and results as pickles, for clients that are written in Python: exact for every value, and faster there
 * than JSON. The host reads a pickle as data and calls nothing that it names. Thread-safe.
 */
final class PickledValues {
  private static final int SECRET_BYTES = 32;
  /** Bytes that are converted at a time. Base64 has no padding after a multiple of 3 bytes or 4 characters. */
  private static final int STEP = 12 << 10;

  /**
   * The proxies of Holdfast's own Python client. In place of a server's address they have the object's incarnation.
   */
  private static final ProxyTable PROXIES = new ProxyTable() {
    @Override
    public RefValue reference(String type, String name, Value incarnation) {
      return incarnation instanceof IntValue number ? new RefValue(name, type, number.value()) : null;
    }

    @Override
    public ProxyForm proxy(RefValue reference) {
      return new ProxyForm(ProxyForm.MANAGERS, "holdfast.values", "proxy", reference.type(),
          Value.of(reference.incarnation()), reference.name(), DictValue.of());
    }
  };

  private final Seal seal;

  private PickledValues(Seal seal) {
    this.seal = seal;
  }

  /** For clients that have the shared key: what names a class or function reaches other Python programs as such. */
  static PickledValues ofTrusted(SharedKeys keys) {
    return new PickledValues(Seal.ofFirst(keys.sealing()));
  }

  /** For users. What they send is data for everybody, because no one else accepts their seal. */
  static PickledValues ofUsers() {
    return new PickledValues(Seal.of(RandomBytes.of(SECRET_BYTES)));
  }

  /**
   * Reads the arguments of a call: a tuple by position, or a dict by name. In a dict, those with a position come first;
   * their keys are 0, 1 and so on.
   *
   * @param base64 the pickle. Its bytes are overwritten
   * @param tail of the frame, which is the pickle if there is no base64; may be null
   * @throws BadArguments when it is something else, or exceeds a limit
   */
  Arguments arguments(ByteBuffer base64, ByteBuffer tail) {
    try {
      ByteBuffer pickle = tail != null && !base64.hasRemaining() ? tail : decodedInPlace(base64);
      Pickled arguments = Pickled.read(pickle.array(), pickle.arrayOffset(), pickle.limit(), PROXIES,
          PickleLimits.DEFAULT, seal);
      List<Pickled> parts = arguments.items();
      if (parts != null) {
        return Arguments.positional(parts.stream().map(Pickled::value).toArray(Value[]::new));
      }
      parts = arguments.keysAndValues();
      if (parts != null) {
        return named(parts);
      }
    } catch (IllegalArgumentException | MalformedPickle | StackOverflowError refused) {
      throw new BadArguments("the pickle in \"args\" cannot be read: " + refused.getMessage());
    }
    throw new BadArguments("the pickle in \"args\" must be a tuple or a dict");
  }

  private static ByteBuffer decodedInPlace(ByteBuffer base64) {
    ByteBuffer text = base64.slice();
    ByteBuffer decoded = base64.slice();
    for (int at = 0; at < text.limit(); at += STEP) {
      decoded.put(Base64.getDecoder().decode(text.slice(at, Math.min(STEP, text.limit() - at))));
    }
    return decoded.flip();
  }

  private static Arguments named(List<Pickled> keysAndValues) {
    List<String> names = new ArrayList<>();
    Value[] values = new Value[keysAndValues.size() / 2];
    for (int i = 0; i < values.length; i++) {
      Value key = keysAndValues.get(2 * i).value();
      if (key instanceof StringValue name) {
        names.add(name.value());
      } else if (!key.equals(Value.of(i)) || !names.isEmpty()) {
        throw new MalformedPickle("the keys of arguments are their positions, 0, 1 and so on, and then names");
      }
      values[i] = keysAndValues.get(2 * i + 1).value();
    }
    return Arguments.mixed(names.toArray(String[]::new), values);
  }

  /** Whether the value is as exact in JSON, and faster. */
  static boolean isPlain(Value value, boolean isBinary) {
    return value instanceof StringValue text ? !isBinary || text.value().length() < FrameTail.SHORTEST
        : value == NoneValue.NONE || value instanceof IntValue
        || value instanceof BoolValue || value instanceof FloatValue number && Double.isFinite(number.value());
  }

  /**
   * Writes a pickle as the tail of the frame, or else in base64, without a copy of the whole.
   *
   * @throws MalformedValue when the value cannot be pickled, or its pickle is longer than a frame
   */
  void write(Value value, FrameOutput out) {
    PickleWriter pickle = written(value, out.limit());
    if (pickle.length() >= FrameTail.SHORTEST && out.takesTail(false)) {
      pickle.pieces().forEach(out::addToTail);
      return;
    }
    ByteBuffer step = ByteBuffer.allocate(Math.min(STEP, pickle.length()));
    int missing = pickle.length();
    for (ByteBuffer piece : pickle.pieces()) {
      while (piece.hasRemaining()) {
        int count = Math.min(piece.remaining(), step.remaining());
        step.put(piece.slice(piece.position(), count));
        piece.position(piece.position() + count);
        missing -= count;
        if (!step.hasRemaining() || missing == 0) {
          ByteBuffer text = Base64.getEncoder().encode(step.flip());
          out.write(text.array(), 0, text.limit());
          step.clear();
        }
      }
    }
  }

  /** How many bytes {@link #write} would write. Throws what that does. */
  long textLength(Value value, int mostBytes) {
    return (written(value, mostBytes).length() + 2L) / 3 * 4;
  }

  private PickleWriter written(Value value, int mostBytes) {
    try {
      PickleWriter writer = new PickleWriter(PROXIES, PickleLimits.DEFAULT.writingAtMost(mostBytes), seal);
      writer.value(value);
      writer.end();
      return writer;
    } catch (HoldfastException | MalformedPickle | StackOverflowError refused) {
      throw new MalformedValue("no pickle: " + refused.getMessage());
    }
  }

  private byte[] pickle(Value value) {
    return PickleWriter.pickle(value, PROXIES, PickleLimits.DEFAULT, seal);
  }

  /** The same failure, in which the exception itself and its attributes are the bytes of pickles. */
  HoldfastException pickled(HoldfastException failure) {
    return failure instanceof Failed failed && (failed.instance() != null || failed.attributes() != null)
        ? new Failed(failed.type(), failed.getMessage(), failed.arguments(), failed.remoteStack(),
            pickleOrNull(failed.instance()), failed.superclasses(), pickleOrNull(failed.attributes())) : failure;
  }

  private Value pickleOrNull(Object part) {
    try {
      return part instanceof Value value ? Value.of(pickle(value)) : null;
    } catch (HoldfastException | MalformedPickle | StackOverflowError refused) {
      return null; // the error must arrive, and says what happened without it
    }
  }
}
