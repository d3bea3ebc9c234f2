import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.ActorSearch;
import io.holdfast.client.ActorState;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.MessagePage;
import io.holdfast.overview.StoredState;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The base of all rows. {@code Past store|change|answer} runs them on a host of the version on the class path. */
public abstract class Past {
  static final Duration HOUR = Duration.ofHours(1);
  private static final List<String> WAITING = List.of("message", "reminder", "task", "outcome", "continuation", "any");
  private static final String HELD_BACK = "held back";
  private static final Map<String, String> HEARD = new ConcurrentHashMap<>();
  private static final Vertx VERTX = Vertx.vertx();
  private static String step;
  private static SharedObjects objects;

  public record Nothing(int unused) {}

  public abstract static class Stateless extends Actor<Nothing> {
    protected Nothing initial() { return new Nothing(0); }

    protected Nothing upgrade(long from, Map<String, Object> old) { return initial(); }
  }

  private final String id = getClass().getName();
  private final String keepers = id + "_state/";
  private final String changes = id + "_changes";
  private final Map<String, String> answers = new ConcurrentHashMap<>();
  private final Class<?> item;
  private final Class<?> change;
  private final String firstOperation;
  private final String path;
  private final Object written;
  private final Object expected;

  Past(Class<?> item, Class<?> change, String firstOperation, String path, Object written, Object expected) {
    this.item = item;
    this.change = change;
    this.firstOperation = firstOperation;
    this.path = path;
    this.written = written;
    this.expected = expected;
  }

  abstract Actors addTo(Actors others);

  /** Until the last step, this makes the call wait. */
  static Future<String> heard(String actor, Object value) {
    if (!step.equals("answer")) {
      throw new Unavailable(HELD_BACK);
    }
    HEARD.put(actor, value.toString());
    return Future.succeededFuture(value.toString());
  }

  public static void main(String[] arguments) throws Exception {
    step = arguments[0];
    ExecutorService threads = Executors.newFixedThreadPool(16);
    try {
      List<Past> rows = new ArrayList<>();
      Actors actors = Actors.of();
      for (String name : Files.readAllLines(Path.of("rows"))) {
        Past row = (Past) Class.forName(name).getConstructor().newInstance();
        rows.add(row);
        actors = row.addTo(actors);
      }
      await(VERTX.deployVerticle(actors));
      Host host = await(Host.start(VERTX, new HostOptions().setData(Path.of("data"))));
      objects = await(SharedObjects.connect(VERTX));
      CompletableFuture.allOf(rows.stream().map(row -> CompletableFuture.runAsync(switch (step) {
        case "store" -> row::store;
        case "change" -> () -> row.keep("new", 2);
        default -> row::answer;
      }, threads)).toArray(CompletableFuture[]::new)).join();
      Files.write(Path.of("answers"), rows.stream().flatMap(row -> row.answers.entrySet().stream()
          .map(each -> row.id + " " + each.getKey() + " " + each.getValue().replace('\n', ' '))).toList());
      await(objects.close());
      await(host.stop());
    } finally {
      threads.shutdown();
      await(VERTX.close());
    }
  }

  private void store() {
    keep("idle", 1);
    await(objects.call(id + "/entry", "write"));
    await(objects.dict("values").set(Value.of(id), await(objects.call(id + "/giver", "give"))));
    WAITING.forEach(place -> await(objects.call(id + "/" + place, "write")));
    until(() -> errors().stream().filter(call -> call.error().contains(HELD_BACK)).count() == WAITING.size());
  }

  private void keep(String key, int changesThen) {
    await(objects.reference(objects.queue(changes)));
    await(objects.call(keepers + key, "write"));
    until(() -> await(objects.queue(changes).size()) == changesThen);
  }

  private void answer() {
    Object[] arguments = await(stored()).entries().values().toArray();
    ask("typed", () -> objects.state(keepers + "idle", item).map(ActorState::state));
    ask("stream", () -> objects.states(keepers, item).toList().map(all -> all.get(0).state()));
    ask("entries", () -> Future.future((Promise<Supplier<?>> first) ->
        objects.entries(id + "/entry", "items", String.class, item).exceptionHandler(first::tryFail)
            .handler(entry -> first.tryComplete(entry::value))).map(Supplier::get));
    search("find", item);
    search("raw", Map.class);
    ask("dict", () -> objects.dict("values", String.class, item).get(id));
    ask("change", () -> objects.queue(changes, StoredState.class).peek().map(old -> ActorState.of(old, item).state()));
    ask("consumer", () -> objects.queue(changes, change).getNowait()
        .map(old -> old.toString().replaceFirst("^Change\\[key=idle, state=(.*)]$", "$1")));
    ask("state", () -> text(objects.call(keepers + "idle", "read")));
    ask("entry", () -> text(objects.call(id + "/entry", "read")));
    ask("call", () -> text(objects.call(id + "/called", firstOperation, arguments)));
    ask("rewritten", () -> objects.call(keepers + "idle", "write").compose(done -> stored()));
    await(objects.call(id + "/new_any", "write"));
    until(this::haveAllCallsEnded);
  }

  private boolean haveAllCallsEnded() {
    for (FailedMessage call : errors()) {
      if (call.error().contains(HELD_BACK)) {
        await(objects.host().retryMessages(call.actor(), "").otherwiseEmpty()); // the next poll retries a busy actor
      } else {
        HEARD.putIfAbsent(call.actor(), "fails: " + call.error());
      }
    }
    List<String> places = new ArrayList<>(WAITING);
    places.add("new_any");
    return places.stream().allMatch(place -> answers.compute(place, (key, old) -> HEARD.get(id + "/" + key)) != null);
  }

  private void search(String name, Class<?> type) {
    ask(name + "=new", () -> keys(objects.states(keepers, type).where(path, written)));
    ask(name + ">=old", () -> keys(objects.states(keepers, type).where(path, ">=", expected)));
    ask(name + "=null", () -> keys(objects.states(keepers, type).where(path + "=null")));
  }

  private static <S> Future<List<String>> keys(ActorSearch<S> search) {
    return search.toList().map(all -> all.stream().map(ActorState::key).toList());
  }

  private Future<DictValue> stored() {
    return objects.state(keepers + "idle", Map.class).map(found -> found.stored().state().orElseThrow());
  }

  private List<FailedMessage> errors() {
    List<FailedMessage> all = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent();) {
      MessagePage page = await(objects.host().failedMessages(id + "/", after.get(), 100));
      page.messages().stream().filter(call -> !call.error().isEmpty()).forEach(all::add);
      after = page.next();
    }
    return all;
  }

  private void ask(String question, Supplier<Future<?>> call) {
    answers.put(question, await(Future.succeededFuture().compose(begun -> call.get().map(answer -> "" + answer))
        .otherwise(error -> "fails: " + error)));
  }

  private void until(BooleanSupplier condition) {
    for (Instant end = Instant.now().plusSeconds(120); !condition.getAsBoolean(); await(VERTX.timer(50))) {
      if (Instant.now().isAfter(end)) {
        throw new AssertionError(id + " is stuck with the answers " + answers.keySet() + " and " + errors());
      }
    }
  }

  private static Future<String> text(Future<Value> result) {
    return result.map(value -> JavaValues.toJava(value, String.class));
  }

  private static <T> T await(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().orTimeout(120, TimeUnit.SECONDS).join();
  }
}
