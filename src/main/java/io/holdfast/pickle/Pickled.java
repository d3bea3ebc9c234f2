package io.holdfast.pickle;

import io.holdfast.pickle.Node.Container;
import io.holdfast.pickle.Node.ContainerKind;
import io.holdfast.pickle.Node.Tuple;
import io.holdfast.value.BytesValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * A pickle that has been read, whose outermost tuples and lists can still be taken apart. Each part of a request
 * becomes a value of its own, so that an argument that contains itself does not affect the others.
 */
@ApiStatus.Internal
public final class Pickled {
  private final Object part;
  private final PickleConverter converter;
  private final boolean hasHandle;

  private Pickled(Object part, PickleConverter converter, boolean hasHandle) {
    this.part = part;
    this.converter = converter;
    this.hasHandle = hasHandle;
  }

  /** @throws MalformedPickle when the bytes are not one whole pickle, or exceed a limit */
  public static Pickled read(byte[] bytes, int offset, int length, ProxyTable proxies, PickleLimits limits) {
    return read(bytes, offset, length, proxies, limits, Seal.ofThisProcess());
  }

  /**
   * Reads a pickle.
   *
   * @param seal marks the classes and functions in it, so that {@link PickleWriter} writes them as such
   */
  public static Pickled read(byte[] bytes, int offset, int length, ProxyTable proxies, PickleLimits limits, Seal seal) {
    PickleReader.ReadPickle read = PickleReader.read(bytes, offset, length, limits);
    return new Pickled(read.root(), new PickleConverter(proxies, limits, seal, length), read.hasHandle());
  }

  /**
   * Opens a value that was kept as a whole pickle because a part of it contains itself or is nested too deep. Its items
   * can then become values of their own. Returns null for any other value, and for one without a valid seal.
   *
   * @throws MalformedPickle when it exceeds a limit
   */
  public static Pickled reopened(Value value, ProxyTable proxies, PickleLimits limits, Seal seal) {
    if (!(value instanceof ForeignValue foreign) || !(foreign.parts() instanceof ListValue list)
        || list.items().size() != Parts.OF_PICKLE || !(list.items().get(1) instanceof BytesValue bytes)
        || !Parts.PICKLE.equals(new Sealing(seal).word(foreign))) {
      return null;
    }
    return read(bytes.value(), 0, bytes.value().length, proxies, limits, seal);
  }

  /** @throws MalformedPickle when there is no such object in Python either, or it exceeds a limit */
  public Value value() {
    return converter.value(part);
  }

  /**
   * Whether something in the pickle is only a handle to an open file, a socket or memory of the process that sent it:
   * one end of a {@code Pipe}, a tensor of torch. It can be opened once, and only while that process lives.
   */
  public boolean hasHandle() {
    return hasHandle;
  }

  /** Returns the items of a tuple or a list, or null for anything else. */
  public List<Pickled> items() {
    return part instanceof Tuple tuple ? open(Arrays.asList(tuple.items))
        : part instanceof Container list && list.kind == ContainerKind.LIST ? open(list.parts) : null;
  }

  /** Returns the keys and values of a dict in turn, or null for anything else. */
  public List<Pickled> keysAndValues() {
    return part instanceof Container dict && dict.kind == ContainerKind.DICT ? open(dict.parts) : null;
  }

  private List<Pickled> open(List<Object> parts) {
    return new AbstractList<>() {
      @Override
      public Pickled get(int index) {
        return new Pickled(parts.get(index), converter, hasHandle);
      }

      @Override
      public int size() {
        return parts.size();
      }
    };
  }
}
