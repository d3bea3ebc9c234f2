package io.holdfast.actor;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.holdfast.actor.Keeper.Counter;
import io.holdfast.actor.Keeper.KeeperActor;
import io.holdfast.actor.Keeper.Point;
import io.holdfast.actor.Keeper.State;
import io.holdfast.actor.Keeper.Things;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.host.KeptHost;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** States, arguments and results are the same after a restart, or the call that made them fails. */
class StatesComeBackTest {
  private static final int DRAWS = 60;

  private final List<Function<KeeperActor, Object>> steps = new CopyOnWriteArrayList<>();
  private final Actors actors = Actors.of(KeeperActor.class, () -> new KeeperActor(steps));
  private final ActorKit<Keeper> kit = ActorKit.of(actors, Keeper.class, "1");

  private Future<Object> run(Function<KeeperActor, Object> step) {
    steps.add(step);
    return kit.actor().run();
  }

  private Things stored() {
    Things[] seen = new Things[1];
    assertThat(run(actor -> (seen[0] = actor.state().shelf().things) == null).cause()).isNull();
    return seen[0];
  }

  // ---------------------------------------------------------------- properties

  /** Draws things, and knows whether it has put anything into them that cannot come back. */
  private static final class Draw {
    private final Random random;
    private final boolean isState;
    private boolean isLossy;
    private final Things things;

    Draw(Random random, boolean isState) {
      this.random = random;
      this.isState = isState;
      things = things(2);
    }

    private boolean slips() {
      boolean slips = random.nextInt(12) == 0;
      isLossy |= slips;
      return slips;
    }

    private Object oneOf(Object... choices) {
      return choices[random.nextInt(choices.length)];
    }

    private String text() {
      return random.ints(random.nextInt(4), 0, random.nextBoolean() ? 128 : 0x10000)
          .mapToObj(code -> String.valueOf((char) code)).collect(Collectors.joining());
    }

    /** An operation takes no null. */
    private String textOrNull() {
      return isState && random.nextBoolean() ? null : text();
    }

    private Things things(int depth) {
      Counter counter = new Counter();
      counter.name = text();
      counter.n = slips() ? 1 : 0;
      SortedSet<String> sorted = new TreeSet<>(slips() ? Comparator.<String>reverseOrder() : null);
      sorted.addAll(List.of("a" + text(), "b" + text()));
      Queue<Integer> jobs = slips() ? new PriorityQueue<>() : new ArrayDeque<>();
      random.ints(random.nextInt(5)).forEach(jobs::add);
      Map<Point, Set<Long>> places = new HashMap<>();
      random.ints(random.nextInt(4)).forEach(x -> places.put(new Point(x, textOrNull()),
          random.longs(random.nextInt(3)).boxed().collect(Collectors.toSet())));
      Object any = isState && slips() ? oneOf(new Point(1, ""), DayOfWeek.MONDAY, 'c', Map.of(1, "a"))
          : oneOf(textOrNull(), random.nextLong(), List.of(true, 0.5), Map.of(text(), LocalDate.EPOCH), Set.of(1L));
      return new Things(textOrNull(),
          (Double) oneOf(Double.longBitsToDouble(random.nextLong()), -0.0, Double.NaN, Double.NEGATIVE_INFINITY),
          BigDecimal.valueOf(random.nextLong(), random.nextInt(40) - 20),
          Optional.ofNullable((Instant) oneOf(Instant.ofEpochSecond(random.nextInt(), random.nextInt()), Instant.MAX,
              null)), counter, sorted, jobs, places, any,
          Stream.generate(() -> things(depth - 1)).limit(depth == 0 ? 0 : random.nextInt(2)).toList());
    }
  }

  /** What a program can observe, without the comparison that is being tested. */
  private static List<Object> observed(Things things) {
    return things == null ? null : Arrays.asList(things.text(), things.real(), things.cost(), things.at(),
        things.counter(), new ArrayList<>(things.sorted()), things.sorted().comparator(),
        things.jobs() instanceof PriorityQueue, new ArrayList<>(things.jobs()), things.places(), things.any(),
        things.more().stream().map(StatesComeBackTest::observed).toList());
  }

  private void isTheSameAfterARestartOrRefused(long seed, boolean isState, Function<Things, Future<?>> keep) {
    Random random = Seeds.random(seed);
    Things expected = null;
    int refused = 0;
    for (int i = 0; i < DRAWS; i++) {
      Draw draw = new Draw(random, isState);
      Throwable failure = Future.succeededFuture(draw.things).compose(keep::apply).cause();
      assertThat(failure != null).as("draw %d: %s", i, failure).isEqualTo(draw.isLossy);
      refused += draw.isLossy ? 1 : 0;
      expected = draw.isLossy ? expected : draw.things;
      kit.restart().advance(Duration.ofSeconds(1)).restart();
      assertThat(observed(stored())).as("draw %d", i).isEqualTo(observed(expected));
    }
    assertThat(refused).isBetween(DRAWS / 10, DRAWS - DRAWS / 10);
  }

  @Test
  void aStateIsTheSameAfterARestartOrRefused() {
    isTheSameAfterARestartOrRefused(1, true, things -> run(actor -> actor.put(things).result()));
  }

  @Test
  void anArgumentIsTheSameAfterARestartOrRefused() {
    isTheSameAfterARestartOrRefused(2, false, things -> kit.actor().put(things));
  }

  @Test
  void theArgumentOfAReminderIsTheSameAfterARestartOrRefused() {
    isTheSameAfterARestartOrRefused(3, false, things -> run(actor -> actor.putLater(things)));
  }

  @Test
  void aResultIsTheSameAfterARestartOrRefused() {
    isTheSameAfterARestartOrRefused(4, false, things -> {
      steps.add(actor -> things);
      return kit.actor().give().compose(kit.actor()::put);
    });
  }

  // ---------------------------------------------------------------- single cases

  @Test
  void aChangeInPlaceThatIsNotWrittenFailsItsCallWhichSendsNothing() {
    assertThat(run(actor -> {
      actor.send(Keeper.class, "2", Keeper::put, Things.of(new TreeSet<>()));
      return ++actor.state().counter().n;
    }).cause()).isInstanceOf(Failed.class).hasMessageContaining("Counter.n would not come back");
    assertThat(kit.sent()).isEmpty();
    assertThat(run(actor -> actor.state().counter().n).result()).isEqualTo(0L);
  }

  @Test
  void aMessageThatWouldArriveChangedFailsTheCallThatSendsIt() {
    assertThat(run(actor -> {
      actor.send(Keeper.class, "2", Keeper::put, Things.of(new TreeSet<>(Comparator.reverseOrder())));
      return null;
    }).cause()).isInstanceOf(BadArguments.class).hasMessageContaining("Things.sorted would come back without");
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  static class Pet {
    public String name = "rex";
  }

  static class Dog extends Pet {
    public int tricks = 2;
  }

  @SharedType("kennel")
  interface Kennel {
    Future<List<Pet>> swap(Pet pet);

    Future<Pet> first();
  }

  static final class KennelActor extends Actor<ActorTest.Count> implements Kennel {
    @Override
    protected ActorTest.Count initial() {
      return new ActorTest.Count(0);
    }

    @Override
    public Future<List<Pet>> swap(Pet pet) {
      return Future.succeededFuture(List.of(new Dog()));
    }

    @Override
    public Future<Pet> first() {
      return Future.succeededFuture(new Dog());
    }
  }

  @Test
  void aResultOfASubclassArrivesAsItsDeclaredClassAndAnArgumentIsRefused() {
    Kennel kennel = ActorKit.<Kennel>of(KennelActor.class, "1").actor();
    assertThatThrownBy(() -> kennel.swap(new Dog())).hasMessageContaining("Dog.tricks");
    assertThat(kennel.swap(new Pet()).result()).extracting(pet -> pet.name).containsExactly("rex");
    assertThat(kennel.first().result()).isExactlyInstanceOf(Pet.class);
  }

  @Test
  void aNumberInAnObjectHasOneClassBeforeAndAfterUnloading() {
    run(actor -> {
      actor.setState(new State(null, 1, null));
      return null;
    });
    assertThat(run(actor -> actor.state().stamp().getClass().getSimpleName()).result()).isEqualTo("Long");
  }

  @Test
  void aChangeThatIsKeptInAFieldOfTheActorIsRefused() {
    assertThat(run(actor -> ++actor.count).cause()).isInstanceOf(Failed.class)
        .hasMessageContaining("KeeperActor.count, which is lost when the actor is unloaded");
    assertThat(run(actor -> actor.members.add("ann")).cause()).hasMessageContaining("KeeperActor.members");
    assertThat(run(actor -> actor.prices.put("tea", 2)).cause()).hasMessageContaining("KeeperActor.prices");
  }

  @Test
  void soIsOneBesideOtherWork() {
    assertThat(run(actor -> actor.put(Things.of(new TreeSet<>())).map(++actor.count).result()).cause())
        .hasMessageContaining("KeeperActor.count");
    assertThat(run(actor -> actor.count++ < 0 ? null : "a result").cause()).hasMessageContaining("KeeperActor.count");
    assertThat(run(actor -> actor.prices.computeIfAbsent("tea", String::length)).cause())
        .hasMessageContaining("mark a cache transient");
  }

  @Test
  void aTransientFieldMayChange() {
    assertThat(run(actor -> ++actor.marked).result()).isEqualTo(1L);
  }

  @Test
  @LongTest
  void aHostDoesAsTheKit(@TempDir Path data) throws Exception {
    Random random = Seeds.random(5);
    List<Draw> draws = Stream.generate(() -> new Draw(random, true)).limit(DRAWS / 2).toList();
    try (KeptHost kept = KeptHost.start(data)) {
      SharedObjects objects = connect(kept);
      for (Draw draw : draws) {
        steps.add(actor -> actor.put(draw.things).result());
        assertThat(await(objects.actor(Keeper.class, "k" + draws.indexOf(draw)).run().map(false).otherwise(true)))
            .isEqualTo(draw.isLossy);
      }
      assertThatThrownBy(() -> await(objects.actor(Keeper.class, "1")
          .put(Things.of(new TreeSet<>(Comparator.reverseOrder()))))).isInstanceOf(BadArguments.class);
    }
    try (KeptHost kept = KeptHost.start(data)) {
      SharedObjects objects = connect(kept);
      for (Draw draw : draws) {
        steps.add(actor -> actor.state().shelf().things);
        assertThat(observed(await(objects.actor(Keeper.class, "k" + draws.indexOf(draw)).give())))
            .isEqualTo(draw.isLossy ? null : observed(draw.things));
      }
    }
  }

  private SharedObjects connect(KeptHost kept) throws Exception {
    await(kept.host().vertx().deployVerticle(actors));
    return await(SharedObjects.connect(kept.host().vertx()));
  }
}
