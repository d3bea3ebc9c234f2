package conversions;

import conversions.Corpus.Sample;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.JavaValues;
import io.holdfast.object.ObjectType;
import io.holdfast.types.SharedDict;
import io.holdfast.types.SharedList;
import io.holdfast.types.SharedValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.*;
import java.util.List;
import java.util.concurrent.*;
import java.util.function.Supplier;

/** Says what the build on its class path makes of the corpus. Each answer is a text under the key "case | step". */
public final class Observer implements AutoCloseable {
  private static final byte[] KEY = "key".getBytes(StandardCharsets.UTF_8);

  private final Vertx vertx = Vertx.vertx();
  private final Host host = Host.start(vertx, new HostOptions()).await();
  private final SharedObjects objects;
  private Map<String, String> answers;
  private int names;

  public Observer() {
    int port = Bridge.start(host, new BridgeOptions(KEY).setAddress("127.0.0.1", 0)).await().port();
    objects = SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1", port, KEY)).await();
  }

  @Override
  public void close() {
    objects.close().eventually(host::stop).await();
    vertx.close().await();
  }

  // ---------------------------------------------------------------- what a build sends

  /** The values that it stores, its results, and its exceptions. */
  public Map<String, String> sends() {
    answers = new TreeMap<>();
    Corpus.VALUES.forEach(this::store);
    vertx.deployVerticle(SharedVerticle.ofPlain("exchange", new Corpus.Exchange())).await();
    vertx.deployVerticle(SharedVerticle.ofPlain("gate", new Corpus.FailingGate())).await();
    callPublishers();
    Corpus.EXCEPTIONS.keySet().forEach(this::fail);
    sendRings();
    return answers;
  }

  private <T> void store(Sample<T> sample) {
    String name = sample.type().getSimpleName();
    note(name, "stored", () -> {
      objects.dict(name, String.class, sample.type()).set("k", sample.make().apply(1)).await();
      return ValueJson.toText(objects.call(name, "get", "k").await());
    });
    note(name, "as a key", () -> {
      Map<T, String> map = objects.blocking().map(name + "-keys", sample.type(), String.class);
      map.put(sample.make().apply(1), "v");
      return List.of(objects.call(name + "-keys", "keys").await(), map.containsKey(sample.make().apply(1)),
          map.containsKey(map.keySet().iterator().next()), map.containsKey(sample.make().apply(2)));
    });
  }

  private void callPublishers() {
    for (String method : List.of("quote", "tick", "undeclared", "later", "undeclared_later", "in_list",
        "without_getters", "declared_as_publisher")) {
      note("publisher", method, () -> objects.call("exchange", method).await());
    }
    note("publisher", "quote, by a view", () -> quotes().quote().await());
    note("publisher", "tick, by a view", () -> quotes().tick().await());
    note("publisher", "undeclared, by a view", () -> quotes().undeclared().await());
    note("publisher", "quote, blocking", () -> objects.blocking().existing(Corpus.Quotes.class, "exchange").quote());
    note("publisher", "tick, blocking", () -> objects.blocking().existing(Corpus.Quotes.class, "exchange").tick());
  }

  private Corpus.QuotesView quotes() {
    return objects.existing(Corpus.QuotesView.class, "exchange");
  }

  private void fail(String exception) {
    Corpus.Gate gate = objects.blocking().existing(Corpus.Gate.class, "gate");
    note(exception, "declared", () -> {
      try {
        gate.declared(exception);
        return null;
      } catch (Exception thrown) {
        return caught(thrown);
      }
    });
    note(exception, "undeclared", () -> {
      try {
        gate.undeclared(exception);
        return null;
      } catch (RuntimeException thrown) {
        return caught(thrown);
      }
    });
    note(exception, "later", () -> {
      CompletableFuture<Void> later = gate.later(exception);
      return caught(later.handle((none, thrown) -> thrown).join()) + (later.isCancelled() ? ", cancelled" : "");
    });
  }

  private static String caught(Throwable thrown) {
    String text = thrown.getClass().getSimpleName() + "(" + thrown.getMessage() + ")";
    try {
      thrown.printStackTrace(new PrintWriter(new StringWriter()));
      thrown.getLocalizedMessage();
      return text;
    } catch (RuntimeException e) {
      return text + ", cannot be logged";
    }
  }

  private void sendRings() {
    Corpus.Link link = new Corpus.Link(new ArrayList<>());
    link.next().add(link);
    Corpus.Box box = new Corpus.Box(new ArrayList<>());
    box.items().add(box);
    sendRing(Corpus.Link.class, link);
    sendRing(Corpus.Box.class, box);
  }

  private <T> void sendRing(Class<T> type, T ring) {
    String name = "ring of " + type.getSimpleName();
    SharedDict<String, T> dict = objects.dict("rings", String.class, type);
    note(name, "typed call", () -> dict.set("k", ring).await());
    note(name, "comparison", () -> dict.removeIf("k", ring).await());
    note(name, "batch", () -> objects.batch(dict, calls -> calls.set("k", ring)).await());
    note(name, "call by name", () -> objects.call("rings", "set", "k", ring).await());
    note(name, "nested call", () -> dict.at("k").asList(type).append(ring).await());
    note(name, "function", () -> objects.pool().apply("f", String.class, ring).await());
    note(name, "blocking map", () -> objects.blocking().map("rings", String.class, type).put("k", ring));
    note(name, "compute", () -> objects.blocking().map("rings", String.class, type).compute("k", (key, old) -> ring));
    note(name, "JavaValues", () -> JavaValues.toValue(ring));
  }

  // ---------------------------------------------------------------- what a build makes of stored values

  /** Reads and compares the values that this or another build {@link #sends}. */
  public Map<String, String> finds(Map<String, String> sent) {
    answers = new TreeMap<>();
    for (Sample<?> sample : Corpus.VALUES) {
      String json = sent.get(sample.type().getSimpleName() + " | stored");
      if (json != null && !json.startsWith("throws ")) {
        find(sample, ValueJson.fromText(json));
      }
    }
    return answers;
  }

  private <T> void find(Sample<T> sample, Value stored) {
    Class<T> type = sample.type();
    T other = sample.make().apply(2);
    note(type.getSimpleName(), "copy", () -> {
      Corpus.Ticket.issued = 0;
      return JavaValues.toJava(stored, type);
    });
    Holders<T> holders;
    try {
      holders = new Holders<>(type, stored, other);
    } catch (HoldfastException.BadArguments cannotBeSent) {
      for (String step : List.of("finds what was read", "finds an equal object", "finds another object", "compute")) {
        answers.put(type.getSimpleName() + " | " + step, "throws BadArguments");
      }
      return;
    }
    note(type.getSimpleName(), "finds what was read", () -> holders.find(() -> holders.dict.get("k").await(), other));
    note(type.getSimpleName(), "finds an equal object", () -> holders.find(() -> sample.make().apply(1), other));
    note(type.getSimpleName(), "finds another object", () -> holders.find(() -> other, other));
    note(type.getSimpleName(), "compute", () -> holders.map.compute("k", (key, old) -> other) == other
        && holders.map.replace("k", holders.map.get("k"), other));
  }

  /** Containers that hold one stored value. */
  private final class Holders<T> {
    private final String name = "o" + ++names;
    private final Class<T> type;
    private final Value stored;
    private final SharedDict<String, T> dict;
    private final ConcurrentMap<String, T> map;
    private final SharedList<T> list;
    private final SharedValue<T> value;

    Holders(Class<T> type, Value stored, T sample) {
      this.type = type;
      this.stored = stored;
      dict = objects.dict(name, String.class, type);
      map = objects.blocking().map(name, String.class, type);
      list = objects.list(name + "-list", type);
      value = objects.value(name + "-value", type, DictValue.of());
      Future.all(dict.length(), list.length(), value.set(sample)).await();
      Future.all(objects.call(name, "set", "k", stored), objects.call(name + "-list", "append", stored),
          objects.call(name + "-value", "set", stored),
          objects.dict(name + "-outer").set(Value.of("in"), Value.list(stored))).await();
    }

    /** Says which operations take the expected object for the stored one. */
    String find(Supplier<T> expected, T next) {
      Map<String, Boolean> found = new LinkedHashMap<>();
      T one = expected.get();
      found.put("containsValue", map.containsValue(one));
      found.put("must", succeeds(objects.together(all -> all.must(all.of(dict).get("k"), "==", one))));
      found.put("entrySet", map.entrySet().contains(Map.entry("k", expected.get())));
      found.put("nested", objects.dict(name + "-outer").at("in").asList(type).contains(one).await());
      found.put("list.contains", list.contains(one).await());
      found.put("list.count", list.count(one).await() == 1);
      found.put("list.index", succeeds(list.index(one)));
      found.put("batch", undo(objects.batch(dict, calls -> calls.compareAndSet("k", one, next)).await().get(0)));
      found.put("compareAndSet", undo(dict.compareAndSet("k", one, next).await()));
      found.put("removeIf", undo(dict.removeIf("k", one).await()));
      found.put("replace", undo(map.replace("k", expected.get(), next)));
      found.put("remove", undo(map.remove("k", expected.get())));
      found.put("list.compareAndSet", undo(list.compareAndSet(0, one, next).await(), "-list", "set", 0, stored));
      found.put("list.remove", undo(succeeds(list.remove(one)), "-list", "append", stored));
      found.put("value.compareAndSet", undo(value.compareAndSet(one, next).await(), "-value", "set", stored));
      List<String> missed = found.keySet().stream().filter(operation -> !found.get(operation)).toList();
      return missed.size() == found.size() ? "never" : missed.isEmpty() ? "always" : "except by " + missed;
    }

    private boolean succeeds(Future<?> call) {
      return call.map(true).otherwise(false).await();
    }

    private boolean undo(Object hasChanged) {
      return undo((Boolean) hasChanged, "", "set", "k", stored);
    }

    private boolean undo(boolean hasChanged, String suffix, String operation, Object... arguments) {
      if (hasChanged) {
        objects.call(name + suffix, operation, arguments).await();
      }
      return hasChanged;
    }
  }

  /** Changes the state of a strict class in this directory. */
  public static int addBed(Path data) {
    Vertx own = Vertx.vertx();
    try {
      Host kept = Host.start(own, new HostOptions().setData(data)
          .addType(ObjectType.ofPlainClass("hotel", Corpus.Hotel.class, Set.of()))).await();
      return SharedObjects.connect(own).compose(client -> client.host()
              .create("hotel", Optional.of("ritz"), DictValue.of()).compose(made -> client.call("ritz", "add_bed")))
          .map(beds -> JavaValues.toJava(beds, Integer.class)).eventually(kept::stop).await();
    } finally {
      own.close().await();
    }
  }

  // ---------------------------------------------------------------- answers as text

  private void note(String name, String step, Callable<Object> action) {
    String answer;
    try {
      answer = describe(action.call());
    } catch (Exception | StackOverflowError thrown) {
      answer = "throws " + thrown.getClass().getSimpleName()
          + (thrown instanceof HoldfastException.Failed failed ? " " + failed.type() : "");
    }
    answers.put(name + " | " + step, answer);
  }

  /** Shows the fields of the corpus's classes, so that it does not depend on what they let a conversion see. */
  private static String describe(Object object) {
    if (object instanceof Collection<?> items) {
      return items.stream().map(Observer::describe).toList().toString();
    } else if (object instanceof Map<?, ?> map) {
      return describe(map.entrySet().stream().map(each -> Arrays.asList(each.getKey(), each.getValue())).toList());
    } else if (object instanceof io.vertx.core.net.ProxyOptions options) {
      return "port " + options.getPort();
    } else if (object == null || object.getClass().getEnclosingClass() != Corpus.class) {
      String inBrackets = Arrays.deepToString(new Object[] {object});
      return inBrackets.substring(1, inBrackets.length() - 1);
    }
    StringJoiner fields = new StringJoiner(", ", object.getClass().getSimpleName() + "(", ")");
    for (Field field : object.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
        try {
          fields.add(field.getName() + "=" + describe(field.get(object)));
        } catch (IllegalAccessException e) {
          throw new IllegalStateException(e);
        }
      }
    }
    return fields.toString();
  }
}
