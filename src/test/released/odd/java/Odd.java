package odd;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.model.SharedType;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Calls the odd actors on a host of whichever version is on the class path. It also has what they share. */
public class Odd {
  public interface Steps {
    Future<Object> step(int n);
  }

  public record Count(int count) {}

  public abstract static class Counting extends OddActor<Count> {
    protected Count initial() { return new Count(0); }

    int add(int more) {
      setState(new Count(state().count() + more));
      return state().count();
    }
  }

  public static class Note {
    public int number;
    transient boolean isDirty;
    private int hits;

    int hit() { return ++hits; }
  }

  /** Plays a client that calls back later. */
  static class Callbacks {
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    void add(Runnable callback) { waiting.add(callback); }

    void run() {
      while (!waiting.isEmpty()) {
        waiting.remove().run();
      }
    }
  }

  static SortedSet<Integer> descending(int n) {
    SortedSet<Integer> numbers = new TreeSet<>(Comparator.reverseOrder());
    numbers.addAll(List.of(0, n));
    return numbers;
  }

  /** Arguments: the file to write, the data directory, the first step, and the names of tables such as Of03. */
  public static void main(String[] args) throws Exception {
    Files.write(Path.of(args[0]), run(Path.of(args[1]), Integer.parseInt(args[2]),
        List.of(args).subList(3, args.length)));
  }

  /** Returns a line for each actor: its type, its stored state, the answers of three steps, and its state again. */
  @SuppressWarnings("unchecked")
  public static List<String> run(Path data, int first, List<String> tables) throws Exception {
    Actors actors = Actors.of();
    Set<String> types = new TreeSet<>();
    for (String table : tables) {
      for (Class<?> each : Class.forName("odd." + table).getClasses()) {
        if (each.isInterface()) {
          types.add(each.getAnnotation(SharedType.class).value());
        } else {
          actors = actors.and((Class<? extends Actor<?>>) each);
        }
      }
    }
    Vertx vertx = Vertx.vertx();
    try {
      vertx.deployVerticle(actors).await();
      Host host = Host.start(vertx, new HostOptions().setData(data)).await();
      SharedObjects objects = SharedObjects.connect(vertx).await();
      objects.call("sorting_read/other", "step", first).await(); // it needs a stored state before it is asked
      List<String> lines = new ArrayList<>();
      for (String type : types) {
        List<String> cells = new ArrayList<>(List.of(type, stored(objects, type)));
        for (int n = first; n < first + 3; n++) {
          cells.add(objects.call(type + "/1", "step", n).map(String::valueOf)
              .otherwise(error -> "refused: " + error.getClass().getSimpleName()).await(1, TimeUnit.MINUTES));
        }
        cells.add(stored(objects, type));
        lines.add(String.join(" | ", cells));
      }
      objects.close().await();
      host.stop().await();
      return lines;
    } finally {
      vertx.close().await();
    }
  }

  private static String stored(SharedObjects objects, String type) {
    DictValue gap = (DictValue) ((DictValue) objects.call(type + "/1", "facts").await()).get("gap");
    return ((ListValue) gap.get("state")).items().stream().map(DictValue.class::cast)
        .filter(fact -> fact.get("fact").equals(Value.of("state_set")))
        .map(fact -> ((DictValue) fact.get("parts")).get("state").toString()).findAny().orElse("nothing");
  }
}
