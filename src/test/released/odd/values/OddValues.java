import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedDict;
import io.holdfast.types.SharedList;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.SharedValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Stores each of the {@link Cases} in each place, or uses what is stored: {@code OddValues write|use DATA ANSWERS}. */
public final class OddValues {
  private final SharedObjects objects;
  private final Record record;
  private final Class<Record> type;
  private final String name;
  private final List<String> answers = new ArrayList<>();

  @SuppressWarnings("unchecked") // each proxy gets only records of this class
  private OddValues(SharedObjects objects, Record record) {
    this.objects = objects;
    this.record = record;
    type = (Class<Record>) record.getClass();
    name = Cases.nameOf(record);
  }

  public static void main(String[] arguments) throws Exception {
    Path data = Path.of(arguments[1]);
    List<String> lines = new ArrayList<>(run(data, arguments[0].equals("write") ? OddValues::write : OddValues::use));
    lines.addAll(run(data, OddValues::readAfterRestart));
    Files.write(Path.of(arguments[2]), lines);
  }

  private static List<String> run(Path data, Consumer<OddValues> steps) {
    Vertx vertx = Vertx.vertx();
    try {
      Host host = await(Host.start(vertx, new HostOptions().setData(data)));
      await(vertx.deployVerticle(Actors.of(Keeper.class)));
      SharedObjects objects = await(SharedObjects.connect(vertx));
      List<String> lines = Cases.ALL.parallelStream().flatMap(record -> {
        OddValues one = new OddValues(objects, record);
        steps.accept(one);
        return one.answers.stream();
      }).toList();
      await(objects.close());
      await(host.stop());
      return lines;
    } finally {
      await(vertx.close());
    }
  }

  private void write() {
    for (String key : List.of("read", "equal", "remove", "batch", "must", "set")) {
      ask("dict", () -> dict().set(key, record));
    }
    ask("view", () -> view().put("k", record));
    ask("key", () -> byRecord().put(record, "found"));
    ask("list", () -> list().append(record).compose(done -> list().append(record)));
    ask("nested", () -> objects.call(await(objects.reference(objects.dict(name + ".nested"))).name(), "set", "k",
        List.of(record)));
    ask("value", () -> value().set(record));
    ask("queue", () -> queue().put(record));
    ask("state", () -> keeper().store());
    ask("plan", () -> keeper().plan().compose(done -> objects.counter(name + ".planned").add(1)));
  }

  private void use() {
    ask("form", () -> ValueJson.toText(JavaValues.toValue(record)));
    ask("dict.compareAndSet(equal)", () -> dict().compareAndSet("equal", record, Cases.next(record)));
    ask("dict.compareAndSet(other)", () -> dict().compareAndSet("read", Cases.next(record), record));
    ask("dict.compareAndSet(get)", () -> dict().compareAndSet("read", get("read"), Cases.next(get("read"))));
    ask("dict.removeIf", () -> dict().removeIf("remove", get("remove")));
    ask("dict.set", () -> dict().set("set", Cases.next(get("set"))));
    ask("batch", () -> objects.batch(dict(), d -> d.compareAndSet("batch", get("batch"), Cases.next(get("batch")))));
    ask("must", () -> objects.together(calls -> calls.must(calls.of(dict()).get("must"), "==", get("must"))));
    ask("view.compute", () -> view().compute("k", (key, old) -> Cases.next(old)));
    ask("key", () -> byRecord().get(record));
    ask("list.contains", () -> list().contains(record));
    ask("list.get", () -> list().get(0));
    ask("list.count", () -> list().append(record).compose(done -> list().count(record)));
    ask("list.index", () -> list().index(record));
    ask("list.compareAndSet", () -> list().compareAndSet(0, record, Cases.next(record)));
    ask("list.remove", () -> list().remove(record).compose(done -> list().remove(record)));
    ask("nested", () -> nested().get(0).compose(old -> nested().compareAndSet(0, old, Cases.next(old))));
    ask("value", () -> value().get().compose(old -> value().compareAndSet(old, Cases.next(old))));
    ask("queue", () -> queue().getNowait());
    if (await(objects.counter(name + ".planned").get()) > 0) {
      ask("message", () -> queue().get(Wait.forever()).compose(old -> queue().put(Cases.next(old)).map(old)));
      ask("reminder", () -> Keeper.rung(name).future());
    }
    ask("state.change", () -> keeper().change());
  }

  private void readAfterRestart() {
    for (String key : List.of("read", "equal", "batch", "set")) {
      ask("restarted.dict." + key, () -> get(key));
    }
    ask("restarted.view", () -> view().get("k"));
    ask("restarted.list", () -> list().copy());
    ask("restarted.nested", () -> nested().get(0));
    ask("restarted.value", () -> value().get());
    ask("restarted.queue", () -> queue().peek());
    ask("restarted.state", () -> keeper().show());
  }

  private void ask(String step, Supplier<Object> call) {
    Object answer;
    try {
      answer = call.get();
      answer = answer instanceof Future<?> later ? await(later) : answer;
    } catch (RuntimeException failure) {
      System.err.println(name + " " + step + ": " + failure);
      answer = "fails";
    }
    answers.add(name + " " + step + " " + answer);
  }

  private static <T> T await(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
  }

  private Record get(String key) {
    return Objects.requireNonNull(await(dict().get(key)));
  }

  private SharedDict<String, Record> dict() {
    return objects.dict(name + ".dict", String.class, type);
  }

  private Map<String, Record> view() {
    return objects.blocking().map(name + ".view", String.class, type);
  }

  private Map<Record, String> byRecord() {
    return objects.blocking().map(name + ".keys", type, String.class);
  }

  private SharedList<Record> list() {
    return objects.list(name + ".list", type);
  }

  private SharedList<Record> nested() {
    return objects.dict(name + ".nested").at("k").asList(type);
  }

  private SharedValue<Record> value() {
    return objects.value(name + ".value", type, DictValue.of());
  }

  private SharedQueue<Record> queue() {
    return objects.queue(name + ".queue", type, DictValue.of("maxsize", 1));
  }

  private Keeping keeper() {
    return objects.actor(Keeping.class, name);
  }
}
