package odd;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.holdfast.actor.Entries;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Actors that are odd but correct on version 0.4. */
public class Of04 {
  @SharedType("widened")
  public interface Widened extends Odd.Steps {}

  /** Relies on an Integer in an Object becoming a Long at once. */
  public static class WidenedActor extends OddActor<WidenedActor.State> implements Widened {
    public record State(Object last) {}

    protected State initial() { return new State(0L); }

    public Future<Object> step(int n) {
      Long before = (Long) state().last();
      setState(new State(n));
      return answer(before);
    }
  }

  @SharedType("natural")
  public interface Natural extends Odd.Steps {}

  /** Relies on a TreeSet in a Set to go on sorting after a restart. */
  public static class NaturalActor extends OddActor<NaturalActor.State> implements Natural {
    public record State(Set<Integer> items) {}

    protected State initial() { return new State(new TreeSet<>()); }

    public Future<Object> step(int n) {
      state().items().add(n % 2 * 10 + n);
      return answer(state().items().toString());
    }
  }

  @SharedType("rebuilt")
  public interface Rebuilt extends Odd.Steps {}

  /** Relies on a set that had a comparator to find its members by equals. */
  public static class RebuiltActor extends OddActor<RebuiltActor.State> implements Rebuilt {
    public record State(Set<String> items) {}

    protected State initial() { return new State(Set.of()); }

    public Future<Object> step(int n) {
      boolean has = state().items().contains("x");
      Set<String> items = new TreeSet<>(Comparator.comparing(String::length));
      items.add("" + n);
      setState(new State(items));
      return answer(has);
    }
  }

  @SharedType("constant")
  public interface Constant extends Odd.Steps {}

  /** Changes a first state that is a constant. */
  public static class ConstantActor extends OddActor<ConstantActor.State> implements Constant {
    public record State(List<Integer> items) {}

    private static final List<Integer> FIRST = new ArrayList<>();

    protected State initial() { return new State(FIRST); }

    public Future<Object> step(int n) {
      state().items().add(n);
      return answer(FIRST.size());
    }
  }

  @SharedType("locked")
  public interface Locked extends Odd.Steps {}

  /** Has an ignored component that cannot be converted. */
  public static class LockedActor extends OddActor<LockedActor.State> implements Locked {
    public record State(int count, @JsonIgnore Object lock) {
      public State { lock = new Object(); }
    }

    protected State initial() { return new State(0, null); }

    public Future<Object> step(int n) {
      setState(new State(state().count() + n, null));
      return answer(state().count());
    }
  }

  @SharedType("pooled")
  public interface Pooled extends Odd.Steps {}

  /** Has an ignored component whose getter must not be called. */
  public static class PooledActor extends OddActor<PooledActor.State> implements Pooled {
    public static class Pool {
      private int opened;

      public int getConnection() { return ++opened; }
    }

    public record State(int count, @JsonIgnore Pool pool) {
      public State { pool = POOL; }
    }

    private static final Pool POOL = new Pool();

    protected State initial() { return new State(0, null); }

    public Future<Object> step(int n) {
      setState(new State(n, null));
      return answer(state().pool().getConnection());
    }
  }

  @SharedType("given_up")
  public interface GivenUp extends Odd.Steps {}

  /** Relies on the refusal of a callback that an earlier operation has given up. */
  public static class GivenUpActor extends Odd.Counting implements GivenUp {
    private final Odd.Callbacks waiting = new Odd.Callbacks();
    private transient int calls;

    public Future<Object> step(int n) {
      calls++;
      Future.future(caught -> waiting.run());
      waiting.add(() -> add(100));
      return vertx.timer(1).map(timeout -> add(1));
    }
  }

  @SharedType("continued")
  public interface Continued extends Odd.Steps {
    Future<Object> note(int id);
  }

  /** Changes its state inside the function of a continuation that runs once. */
  public static class ContinuedActor extends Odd.Counting implements Continued {
    public Future<Object> note(int id) { return answer(id); }

    public Future<Object> step(int n) {
      request(Continued.class, "other", other -> other.note(n)).then((Continued own) -> own.note(add(1)));
      return answer(state().count());
    }
  }

  @SharedType("journalled")
  public interface Journalled extends Odd.Steps {
    Future<Object> note(int id);
  }

  /** Writes an entry inside the function of a message. */
  public static class JournalledActor extends Odd.Counting implements Journalled {
    private final Entries<Long, String> sent = entries("sent", Long.class, String.class);

    public Future<Object> note(int id) { return answer(id); }

    public Future<Object> step(int n) {
      send(Journalled.class, "other", other -> {
        sent.put((long) n, "sent");
        other.note(n);
      });
      return sent.size().map(size -> size);
    }
  }
}
