package io.holdfast.pickle;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.value.BigIntValue;
import io.holdfast.value.BoolValue;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DateTimeValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.PackedNumbers;
import io.holdfast.value.PythonInstance;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.RecordEntries;
import io.holdfast.value.RecordItems;
import io.holdfast.value.RefValue;
import io.holdfast.value.Repr;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Writes values as one pickle of protocol 4. An object that is reached twice is written once, as Python does: parts
 * that were shared in the pickle they came from are shared again, and a long text that a list holds a thousand times is
 * sent once. Not thread-safe; use a new writer for each pickle.
 */
@ApiStatus.Internal
public final class PickleWriter {
  /** Shorter texts and bytes are written each time, which is faster than looking them up. */
  static final int WORTH_REMEMBERING = 64;
  private static final int LONG_LIST = 64;
  /** Values are less deep; anything deeper could exhaust the stack. */
  private static final int DEEPEST = 200;

  private final ProxyTable proxies;
  private final PickleLimits limits;
  private final PickleOutput out;
  private final Seal seal;
  private Sealing sealing; // null until a foreign value is met
  private int depth;
  private int keys; // how many dict keys and set members are open around what is written
  private boolean isInState; // while a list of a state is written
  private boolean remembersNames; // while that, or any long list, is written: its records share their names

  /** For values of pickles that this process has read: see {@link Seal#ofThisProcess}. */
  public PickleWriter(ProxyTable proxies, PickleLimits limits) {
    this(proxies, limits, Seal.ofThisProcess());
  }

  /** @param seal a value that names a class or function is written as data unless it carries this seal */
  public PickleWriter(ProxyTable proxies, PickleLimits limits, Seal seal) {
    this.proxies = proxies;
    this.limits = limits;
    this.seal = seal;
    this.out = new PickleOutput(limits.outputBytes());
  }

  /** Returns a writer for a pickle that becomes a part of this one as bytes. */
  public PickleWriter inner() {
    return new PickleWriter(proxies, limits, seal);
  }

  /** Returns the pickle of one value. */
  public static byte[] pickle(Value value, ProxyTable proxies, PickleLimits limits) {
    return pickle(value, proxies, limits, Seal.ofThisProcess());
  }

  /** Returns the pickle of one value. */
  public static byte[] pickle(Value value, ProxyTable proxies, PickleLimits limits, Seal seal) {
    PickleWriter writer = new PickleWriter(proxies, limits, seal);
    writer.value(value);
    return writer.finish();
  }

  /** Ends the pickle. */
  public byte[] finish() {
    end();
    return out.toBytes();
  }

  /** Ends the pickle without copying it; {@link #pieces} returns it. */
  public void end() {
    out.opcode(Opcode.STOP);
  }

  /** Returns the pickle in pieces, after {@link #end}. Do not change them: long ones belong to the values. */
  public List<ByteBuffer> pieces() {
    return out.pieces();
  }

  /** How many bytes have been written. */
  public int length() {
    return out.size();
  }

  // ---------------------------------------------------------------- what replies are made of

  /** @throws io.holdfast.error.HoldfastException.TooLarge when the pickle would exceed its limit */
  public PickleWriter value(Value value) {
    if (value instanceof StringValue text) {
      text(text);
    } else if (value instanceof IntValue number) {
      out.integer(number.value());
    } else if (value == NoneValue.NONE) {
      out.opcode(Opcode.NONE);
    } else if (value instanceof BoolValue flag) {
      out.opcode(flag.value() ? Opcode.NEWTRUE : Opcode.NEWFALSE);
    } else if (value instanceof FloatValue number) {
      out.real(number.value());
    } else if (value instanceof BytesValue bytes) {
      bytes(bytes);
    } else if (value instanceof BigIntValue number) {
      out.integer(number.value());
    } else if (isRecordOfState(value) || !out.repeated(value)) {
      if (++depth > DEEPEST) {
        throw new TooLarge("the reply is nested more than " + DEEPEST + " levels deep; read its parts one by one");
      }
      container(value);
      depth--;
    }
    return this;
  }

  /** Text. */
  public PickleWriter text(String text) {
    out.text(text);
    return this;
  }

  /** A class or function. */
  public PickleWriter global(String module, String name) {
    out.global(module, name);
    return this;
  }

  /** Makes a tuple of the last {@code count} objects written, one to three. */
  public PickleWriter tuple(int count) {
    if (count < 1 || count > 3) {
      throw new IllegalArgumentException("one, two or three things, not " + count);
    }
    out.tuple(count);
    return this;
  }

  /** Calls the second last object written with the arguments in the last, a tuple. */
  public PickleWriter reduce() {
    out.opcode(Opcode.REDUCE);
    return this;
  }

  /** Sets the last object written as the state of the one before it. */
  public PickleWriter build() {
    out.opcode(Opcode.BUILD);
    return this;
  }

  /** Makes an instance of a class, without arguments. */
  public PickleWriter newInstance(String module, String name) {
    out.global(module, name);
    out.opcode(Opcode.EMPTY_TUPLE);
    out.opcode(Opcode.NEWOBJ);
    return this;
  }

  // ---------------------------------------------------------------- values

  private void text(StringValue value) {
    if (value.value().length() < WORTH_REMEMBERING) {
      out.text(value.value());
    } else if (!out.repeated(value)) {
      out.text(value.value());
      out.memoize(value);
    }
  }

  private void bytes(BytesValue value) {
    if (value.value().length < WORTH_REMEMBERING) {
      out.binary(value.value());
    } else if (!out.repeated(value)) {
      out.binary(value.value());
      out.memoize(value);
    }
  }

  private void container(Value value) {
    if (value instanceof ListValue list) {
      out.opcode(Opcode.EMPTY_LIST);
      out.memoize(value);
      boolean wasInState = isInState;
      boolean remembered = remembersNames;
      isInState |= list.items() instanceof RecordItems;
      remembersNames |= isInState || list.items().size() >= LONG_LIST;
      items(list.items(), Opcode.APPENDS);
      isInState = wasInState;
      remembersNames = remembered;
    } else if (value instanceof TupleValue tuple) {
      tuple(tuple);
    } else if (value instanceof DictValue dict) {
      dict(dict);
    } else if (value instanceof SetValue set) {
      set(set);
    } else if (value instanceof DateTimeValue time) {
      time(time);
    } else if (value instanceof RefValue reference) {
      reference(reference);
    } else {
      foreign((ForeignValue) value);
    }
  }

  private void items(Collection<Value> items, byte opcode) {
    if (!items.isEmpty()) {
      out.opcode(Opcode.MARK);
      if (items instanceof PackedNumbers numbers) {
        numbers.forEach(out::real, out::integer);
      } else {
        for (Value item : items) {
          value(item);
        }
      }
      out.opcode(opcode);
    }
  }

  private void key(Value key) {
    keys++;
    value(key);
    keys--;
  }

  /** Python then makes and hashes each name once, and not for each record. */
  private void name(StringValue name) {
    if (!out.repeated(name)) {
      out.text(name.value());
      out.memoize(name);
    }
  }

  private void tuple(TupleValue tuple) {
    int count = tuple.items().size();
    if (count == 0) {
      out.opcode(Opcode.EMPTY_TUPLE);
      return;
    }
    if (count <= 3) {
      for (Value item : tuple.items()) {
        value(item);
      }
      out.tuple(count);
    } else {
      out.opcode(Opcode.MARK);
      for (Value item : tuple.items()) {
        value(item);
      }
      out.opcode(Opcode.TUPLE);
    }
    out.memoize(tuple);
  }

  /** A state is stored as a tree, so nothing depends on shared records. Thousands of them would make the memo slow. */
  private boolean isRecordOfState(Value value) {
    return isInState && value instanceof DictValue dict && dict.entries() instanceof RecordEntries;
  }

  private void dict(DictValue dict) {
    out.opcode(Opcode.EMPTY_DICT);
    boolean isRecord = remembersNames && dict.entries() instanceof RecordEntries;
    if (!isRecordOfState(dict)) {
      out.memoize(dict);
    }
    if (!dict.entries().isEmpty()) {
      out.opcode(Opcode.MARK);
      dict.entries().forEach((key, value) -> {
        if (isRecord && key instanceof StringValue name) {
          name(name);
        } else {
          key(key);
        }
        value(value);
      });
      out.opcode(Opcode.SETITEMS);
    }
  }

  private void set(SetValue set) {
    if (set.frozen()) {
      out.opcode(Opcode.MARK);
      set.members().forEach(this::key);
      out.opcode(Opcode.FROZENSET);
      out.memoize(set);
    } else {
      out.opcode(Opcode.EMPTY_SET);
      out.memoize(set);
      keys++;
      items(set.members(), Opcode.ADDITEMS);
      keys--;
    }
  }

  private void time(DateTimeValue time) {
    out.global("datetime", "datetime");
    out.binary(PickleTime.state(time.local()));
    ZoneOffset offset = time.offset();
    if (offset != null) {
      int seconds = offset.getTotalSeconds();
      out.global("datetime", "timezone");
      out.global("datetime", "timedelta");
      out.integer(Math.floorDiv(seconds, 86_400));
      out.integer(Math.floorMod(seconds, 86_400));
      out.integer(0);
      out.tuple(3);
      out.opcode(Opcode.REDUCE);
      out.tuple(1);
      out.opcode(Opcode.REDUCE);
    }
    out.tuple(offset == null ? 1 : 2);
    out.opcode(Opcode.REDUCE);
    out.memoize(time);
  }

  // ---------------------------------------------------------------- proxies and what only Python knows

  private void reference(RefValue reference) {
    ProxyForm form = proxies.proxy(reference);
    if (form == null) { // Python has no proxy for it: what it is, as data
      data(reference, "name", reference.name(), "type", reference.type(), "incarnation", reference.incarnation());
      return;
    }
    proxy(form);
    out.memoize(reference);
  }

  private void proxy(ProxyForm form) {
    out.global(form.managers(), ProxyForm.REBUILD);
    out.opcode(Opcode.MARK);
    out.global(form.module(), form.function());
    token(form.managers(), form.typeid(), form.address(), form.id());
    out.text(ProxyForm.SERIALIZER);
    value(form.keywords());
    out.opcode(Opcode.TUPLE);
    out.opcode(Opcode.REDUCE);
  }

  /** Writes {@code Token(typeid, address, id)}, by which a client knows an object of its server. */
  public PickleWriter token(String typeid, Value address, String id) {
    return token(ProxyForm.MANAGERS, typeid, address, id);
  }

  private PickleWriter token(String managers, String typeid, Value address, String id) {
    newInstance(managers, ProxyForm.TOKEN);
    out.text(typeid);
    value(address);
    out.text(id);
    out.tuple(3);
    return build();
  }

  private void foreign(ForeignValue foreign) {
    if (!foreign.language().equals(Parts.PYTHON) || !harmless(foreign) && !literal(foreign) && !sealed(foreign)) {
      // Of another language, or spelled by hand: what it is, as data.
      data(foreign, "language", foreign.language(), "type", foreign.type(), "parts", foreign.parts());
    }
  }

  /** As a dict; as text where Python takes no dict. */
  private void data(Value value, Object... namesAndValues) {
    if (keys == 0) {
      value(DictValue.of(namesAndValues));
    } else {
      out.text(keyText(value));
    }
  }

  private static String keyText(Value value) {
    try {
      return ValueJson.toText(value);
    } catch (MalformedValue e) {
      return Repr.of(value);
    }
  }

  /** @return false when it is none of what can be made without a seal */
  private boolean harmless(ForeignValue foreign) {
    if (foreign.parts() instanceof BytesValue bytes && foreign.type().equals(Parts.BYTEARRAY)) {
      out.global("builtins", Parts.BYTEARRAY);
      bytes(bytes);
      out.tuple(1);
      out.opcode(Opcode.REDUCE);
    } else if (foreign.parts() instanceof ListValue list && list.items().size() == 2
        && list.items().get(1) instanceof BytesValue bytes) {
      Value tag = list.items().get(0);
      if (Parts.TEXT.equals(tag) && PickleText.isText(bytes.value())) {
        out.text(bytes.value());
      } else if (Parts.INTEGER.equals(tag) && bytes.value().length <= limits.integerBytes()) {
        out.integer(bytes.value());
      } else {
        return false;
      }
    } else {
      return false;
    }
    out.memoize(foreign);
    return true;
  }

  /**
   * Decimals, dates and the like need no seal: what is written is made of their checked text.
   *
   * @return false when it is none of them
   */
  private boolean literal(ForeignValue foreign) {
    PythonInstance literal = PythonLiteral.instance(foreign);
    if (literal == null) {
      return false;
    }
    int dot = literal.name().indexOf('.');
    out.global(literal.name().substring(0, dot), literal.name().substring(dot + 1));
    value(new TupleValue(literal.arguments()));
    out.opcode(literal.steps().isEmpty() ? Opcode.REDUCE : Opcode.NEWOBJ);
    out.memoize(foreign);
    for (Value step : literal.steps()) {
      value(((TupleValue) step).items().get(1));
      out.opcode(Opcode.BUILD);
    }
    return true;
  }

  /** @return false when it is not as {@link PickleConverter} made it of a pickle */
  private boolean sealed(ForeignValue foreign) {
    if (sealing == null) {
      sealing = new Sealing(seal);
    }
    Value word = sealing.word(foreign);
    if (word == null) {
      return false;
    }
    List<Value> parts = ((ListValue) foreign.parts()).items(); // the seal says that they are as Parts describes them
    if (Parts.CALL.equals(word) || Parts.NEW.equals(word)) {
      instance(foreign, word, parts);
      return true;
    } else if (Parts.GLOBAL.equals(word)) {
      out.global(string(parts.get(1)), string(parts.get(2)));
    } else if (Parts.EXTENSION.equals(word)) {
      out.extension((int) ((IntValue) parts.get(1)).value());
    } else if (Parts.PROXY.equals(word)) {
      DictValue form = (DictValue) parts.get(2);
      Value managers = form.get("managers"); // the first released version did not store it
      proxy(new ProxyForm(managers == null ? ProxyForm.MANAGERS : string(managers), string(form.get("module")),
          string(form.get("function")), string(form.get("typeid")), form.get("address"), string(form.get("id")),
          (DictValue) form.get("keywords")));
    } else if (!Parts.PICKLE.equals(word) || !whole(((BytesValue) parts.get(1)).value())) {
      return false;
    }
    out.memoize(foreign);
    return true;
  }

  private static String string(Value part) {
    return ((StringValue) part).value();
  }

  private boolean whole(byte[] pickle) {
    Object root;
    try {
      root = PickleReader.read(pickle, 0, pickle.length, limits).root();
    } catch (MalformedPickle e) {
      return false; // of a host with other limits
    }
    part(root);
    return true;
  }

  /**
   * Writes a part of a pickle that was read, which may contain itself.
   *
   * @return the objects that proxies in it stand for
   */
  List<RefValue> part(Object part) {
    return List.copyOf(new NodeWriter(this, out, proxies).write(part));
  }

  private void instance(ForeignValue foreign, Value word, List<Value> parts) {
    value(parts.get(1));
    value(parts.get(2));
    int at = 3;
    if (Parts.CALL.equals(word)) {
      out.opcode(Opcode.REDUCE);
    } else if (parts.size() > 3 && parts.get(3) instanceof DictValue keywords) {
      value(keywords);
      out.opcode(Opcode.NEWOBJ_EX);
      at++;
    } else {
      out.opcode(Opcode.NEWOBJ);
    }
    out.memoize(foreign);
    for (; at < parts.size(); at++) {
      TupleValue step = (TupleValue) parts.get(at);
      Value made = step.items().get(1);
      switch (string(step.items().get(0))) {
        case "append" -> items(((ListValue) made).items(), Opcode.APPENDS);
        case "set" -> items(((ListValue) made).items(), Opcode.SETITEMS);
        case "add" -> items(((ListValue) made).items(), Opcode.ADDITEMS);
        default -> {
          value(made);
          out.opcode(Opcode.BUILD);
        }
      }
    }
  }
}
