package odd;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.IntFunction;

/** Actors that are odd but correct on version 0.3. */
public class Of03 {
  @SharedType("calls")
  public interface Calls extends Odd.Steps {}

  /** Counts calls beside a setState that happens to change nothing. */
  public static class CallsActor extends Odd.Counting implements Calls {
    private int calls;

    public Future<Object> step(int n) {
      calls++;
      setState(new Odd.Count(1));
      return answer(null);
    }
  }

  @SharedType("warm")
  public interface Warm extends Odd.Steps {}

  /** Warms a cache. */
  public static class WarmActor extends Odd.Counting implements Warm {
    private final Map<Integer, Integer> cache = new HashMap<>();

    public Future<Object> step(int n) {
      cache.put(n, n * n);
      return answer(null);
    }
  }

  @SharedType("reset")
  public interface Reset extends Odd.Steps {}

  /** Resets a cache. */
  public static class ResetActor extends Odd.Counting implements Reset {
    private String cached = "stale";

    public Future<Object> step(int n) {
      cached = null;
      return answer(null);
    }
  }

  @SharedType("throttle")
  public interface Throttle extends Odd.Steps {}

  /** Stores only every second call. */
  public static class ThrottleActor extends Odd.Counting implements Throttle {
    private int seen;

    public Future<Object> step(int n) {
      return answer(++seen % 2 == 0 ? add(n) : null);
    }
  }

  @SharedType("recent")
  public interface Recent extends Odd.Steps {}

  /** Tells whether it has seen a number lately. */
  public static class RecentActor extends Odd.Counting implements Recent {
    private final Set<Integer> recent = new HashSet<>();

    public Future<Object> step(int n) {
      return answer(recent.add(n % 2));
    }
  }

  @SharedType("handler")
  public interface Handler extends Odd.Steps {}

  /** Has a throttle beside a lambda that refers to the actor. */
  public static class HandlerActor extends Odd.Counting implements Handler {
    private final IntFunction<Object> handler = this::add;
    private transient int seen;

    public Future<Object> step(int n) {
      return answer(++seen % 2 == 0 ? handler.apply(n) : "skipped");
    }
  }

  @SharedType("background")
  public interface Background extends Odd.Steps {}

  /** Fills a field in a callback that no operation waits for. */
  public static class BackgroundActor extends Odd.Counting implements Background {
    private final Odd.Callbacks waiting = new Odd.Callbacks();
    private transient boolean isLoading;
    private transient String rate = "default";

    public Future<Object> step(int n) {
      if (!isLoading) {
        isLoading = true;
        waiting.add(() -> rate = "loaded");
      } else {
        waiting.run();
      }
      return answer(n == 2 || n == 5 ? "loading" : rate);
    }
  }

  @SharedType("subscribed")
  public interface Subscribed extends Odd.Steps {}

  /** Fills a field in a callback of its constructor. */
  public static class SubscribedActor extends Odd.Counting implements Subscribed {
    private final Odd.Callbacks waiting = new Odd.Callbacks();
    private transient String rate = "default";

    public SubscribedActor() { waiting.add(() -> rate = "loaded"); }

    public Future<Object> step(int n) {
      String before = rate;
      waiting.run();
      return answer(before);
    }
  }

  @SharedType("ready")
  public interface Ready extends Odd.Steps {}

  /** Waits for a Future of its constructor, whose callback fills a field. */
  public static class ReadyActor extends Odd.Counting implements Ready {
    private transient String rate = "default";
    private final Promise<String> loading = Promise.promise();
    private final Future<String> ready = loading.future().onSuccess(loaded -> rate = loaded);

    public Future<Object> step(int n) {
      Vertx.currentContext().runOnContext(later -> loading.tryComplete("loaded"));
      return ready.map(done -> rate);
    }
  }

  @SharedType("any_enum")
  public interface AnyEnum extends Odd.Steps {}

  /** Keeps an enum in an Object. */
  public static class AnyEnumActor extends OddActor<AnyEnumActor.State> implements AnyEnum {
    public record State(Map<String, Object> parts) {}

    protected State initial() { return new State(new HashMap<>()); }

    public Future<Object> step(int n) {
      Object before = state().parts().put("last", DayOfWeek.of(n));
      return answer(before == null ? "none" : before.getClass().getSimpleName());
    }
  }

  @SharedType("any_array")
  public interface AnyArray extends Odd.Steps {}

  /** Keeps an array in an Object. */
  public static class AnyArrayActor extends OddActor<AnyArrayActor.State> implements AnyArray {
    public record State(Map<String, Object> parts) {}

    protected State initial() { return new State(new HashMap<>()); }

    public Future<Object> step(int n) {
      Object before = state().parts().put("last", new int[] {n});
      return answer(before == null ? "none" : before.getClass().getSimpleName());
    }
  }

  @SharedType("any_record")
  public interface AnyRecord extends Odd.Steps {}

  /** Keeps a record in an Object. */
  public static class AnyRecordActor extends OddActor<AnyRecordActor.State> implements AnyRecord {
    public record State(Map<String, Object> parts) {}

    protected State initial() { return new State(new HashMap<>()); }

    public Future<Object> step(int n) {
      Object before = state().parts().put("last", new Odd.Count(n));
      return answer(before == null ? "none" : before.getClass().getSimpleName());
    }
  }

  @SharedType("any_char")
  public interface AnyChar extends Odd.Steps {}

  /** Keeps a character in an Object. */
  public static class AnyCharActor extends OddActor<AnyCharActor.State> implements AnyChar {
    public record State(Map<String, Object> parts) {}

    protected State initial() { return new State(new HashMap<>()); }

    public Future<Object> step(int n) {
      Object before = state().parts().put("last", (char) ('a' + n));
      return answer(before == null ? "none" : before.getClass().getSimpleName());
    }
  }

  @SharedType("any_keys")
  public interface AnyKeys extends Odd.Steps {}

  /** Keeps a map with Integer keys in an Object. */
  public static class AnyKeysActor extends OddActor<AnyKeysActor.State> implements AnyKeys {
    public record State(Map<String, Object> parts) {}

    protected State initial() { return new State(new HashMap<>()); }

    public Future<Object> step(int n) {
      Object before = state().parts().put("last", new HashMap<>(Map.of(n, "a")));
      return answer(before == null ? "none" : before.getClass().getSimpleName());
    }
  }

  @SharedType("key_set")
  public interface KeySet extends Odd.Steps {}

  /** Keeps a keySet() in a Collection. */
  public static class KeySetActor extends OddActor<KeySetActor.State> implements KeySet {
    public record State(Collection<Integer> items) {}

    protected State initial() { return new State(List.of()); }

    public Future<Object> step(int n) {
      setState(new State(new HashMap<>(Map.of(n, "a")).keySet()));
      return answer(state().items().toString());
    }
  }

  @SharedType("resorted")
  public interface Resorted extends Odd.Steps {}

  /** Gives the comparator again with each change. */
  public static class ResortedActor extends OddActor<ResortedActor.State> implements Resorted {
    public record State(TreeSet<Integer> items) {}

    protected State initial() { return new State(new TreeSet<>()); }

    public Future<Object> step(int n) {
      TreeSet<Integer> items = new TreeSet<>(Comparator.reverseOrder());
      items.addAll(state().items());
      items.add(n);
      setState(new State(items));
      return answer(state().items().toString());
    }
  }

  @SharedType("ranking")
  public interface Ranking extends Odd.Steps {}

  /** Adds to a set with a comparator in place. */
  public static class RankingActor extends OddActor<RankingActor.State> implements Ranking {
    public record State(Set<Integer> items) {}

    protected State initial() { return new State(new TreeSet<>(Comparator.reverseOrder())); }

    public Future<Object> step(int n) {
      state().items().add(n % 2 * 10 + n);
      return answer(state().items().toString());
    }
  }

  @SharedType("ranked_map")
  public interface RankedMap extends Odd.Steps {}

  /** Adds to a map with a comparator in place. */
  public static class RankedMapActor extends OddActor<RankedMapActor.State> implements RankedMap {
    public record State(Map<Integer, Integer> items) {}

    protected State initial() { return new State(new TreeMap<>(Comparator.reverseOrder())); }

    public Future<Object> step(int n) {
      state().items().put(n, n);
      return answer(state().items().toString());
    }
  }

  @SharedType("sorting_read")
  public interface SortingRead extends Odd.Steps {
    Future<Object> smallest();
  }

  /** Makes its set a sorted one while another actor asks it. */
  public static class SortingReadActor extends OddActor<SortingReadActor.State> implements SortingRead {
    public record State(Set<Integer> items) {}

    protected State initial() { return new State(Set.of()); }

    public Future<Object> smallest() {
      setState(new State(new TreeSet<>(state().items())));
      return answer(state().items().iterator().next());
    }

    public Future<Object> step(int n) {
      setState(new State(Set.of(n)));
      return key().equals("1") ? ask(SortingRead.class, "other", SortingRead::smallest) : answer(null);
    }
  }

  @SharedType("any_case")
  public interface AnyCase extends Odd.Steps {}

  /** Ignores the case of its members. */
  public static class AnyCaseActor extends OddActor<AnyCaseActor.State> implements AnyCase {
    public record State(Set<String> items) {}

    protected State initial() { return new State(new TreeSet<>(String.CASE_INSENSITIVE_ORDER)); }

    public Future<Object> step(int n) {
      state().items().add(n % 2 == 0 ? "a" : "A");
      return answer(state().items().toString());
    }
  }

  @SharedType("urgent")
  public interface Urgent extends Odd.Steps {}

  /** Keeps a PriorityQueue in a Queue. */
  public static class UrgentActor extends OddActor<UrgentActor.State> implements Urgent {
    public record State(Queue<Integer> items) {}

    protected State initial() { return new State(new PriorityQueue<>()); }

    public Future<Object> step(int n) {
      state().items().add(n % 2 * 10 + n);
      return answer(state().items().toString());
    }
  }

  @SharedType("bounded")
  public interface Bounded extends Odd.Steps {}

  /** Has a queue with a capacity. */
  public static class BoundedActor extends OddActor<BoundedActor.State> implements Bounded {
    public record State(Queue<Integer> items) {}

    protected State initial() { return new State(new LinkedBlockingQueue<>(9)); }

    public Future<Object> step(int n) {
      state().items().add(n % 2 * 10 + n);
      return answer(state().items().toString());
    }
  }

  @SharedType("last_used")
  public interface LastUsed extends Odd.Steps {}

  /** Has a map in access order. */
  public static class LastUsedActor extends OddActor<LastUsedActor.State> implements LastUsed {
    public record State(Map<Integer, Integer> items) {}

    protected State initial() { return new State(new LinkedHashMap<>(4, 1, true)); }

    public Future<Object> step(int n) {
      state().items().put(n % 2, n);
      return answer(state().items().toString());
    }
  }

  @SharedType("flag")
  public interface Flag extends Odd.Steps {}

  /** Sets a transient flag in its state. */
  public static class FlagActor extends OddActor<FlagActor.State> implements Flag {
    public record State(Odd.Note note) {}

    protected State initial() { return new State(new Odd.Note()); }

    public Future<Object> step(int n) {
      boolean was = state().note().isDirty;
      state().note().isDirty = true;
      state().note().number = n / 2;
      return answer(was);
    }
  }

  @SharedType("hits")
  public interface Hits extends Odd.Steps {}

  /** Counts in a private field of its state. */
  public static class HitsActor extends OddActor<HitsActor.State> implements Hits {
    public record State(Odd.Note note) {}

    protected State initial() { return new State(new Odd.Note()); }

    public Future<Object> step(int n) {
      state().note().number = n;
      return answer(state().note().hit());
    }
  }

  @SharedType("subclass")
  public interface Subclass extends Odd.Steps {}

  /** Keeps a subclass in a component of its base class. */
  public static class SubclassActor extends OddActor<SubclassActor.State> implements Subclass {
    public record State(Odd.Note note) {}

    protected State initial() { return new State(new Odd.Note()); }

    public Future<Object> step(int n) {
      int before = state().note().number;
      setState(new State(new Odd.Note() {{ number = n; }}));
      return answer(before);
    }
  }

  @SharedType("ignored")
  public interface Ignored extends Odd.Steps {}

  /** Sets a component that Jackson ignores. */
  public static class IgnoredActor extends OddActor<IgnoredActor.State> implements Ignored {
    public record State(int logins, @JsonIgnore String hash) {}

    protected State initial() { return new State(0, null); }

    public Future<Object> step(int n) {
      String before = state().hash();
      setState(new State(n, "hash " + n));
      return answer(before);
    }
  }

  @SharedType("argument")
  public interface Argument extends Odd.Steps {
    Future<Object> take(SortedSet<Integer> numbers);
  }

  /** Sends a set whose order the receiver does not need. */
  public static class ArgumentActor extends Odd.Counting implements Argument {
    public Future<Object> take(SortedSet<Integer> numbers) { return answer(numbers.size()); }

    public Future<Object> step(int n) {
      send(Argument.class, "other", other -> other.take(Odd.descending(n)));
      return answer(add(n));
    }
  }

  @SharedType("result")
  public interface Result extends Odd.Steps {
    Future<SortedSet<Integer>> give(int n);
  }

  /** Returns a set whose order the caller does not need. */
  public static class ResultActor extends Odd.Counting implements Result {
    public Future<SortedSet<Integer>> give(int n) { return Future.succeededFuture(Odd.descending(n)); }

    public Future<Object> step(int n) {
      return ask(Result.class, "other", other -> other.give(n)).map(numbers -> add(numbers.size()));
    }
  }

  @SharedType("numbered")
  public interface Numbered extends Odd.Steps {}

  /** Changes its state inside the function of a reminder. */
  public static class NumberedActor extends Odd.Counting implements Numbered {
    public Future<Object> step(int n) {
      remind("next", Duration.ofDays(36_500), (Numbered own) -> own.step(add(1)));
      return answer(state().count());
    }
  }

  @SharedType("own_names")
  public interface OwnNames extends Odd.Steps {}

  /** Has members with the names that Actor got later. */
  public static class OwnNamesActor extends Odd.Counting implements OwnNames {
    private final String vertx = "own";

    String cancelTask(String name) { return name + add(1); }

    public Future<Object> step(int n) {
      return answer(cancelTask(vertx));
    }
  }
}
