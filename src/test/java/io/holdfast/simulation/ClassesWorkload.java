package io.holdfast.simulation;

import io.holdfast.host.SharedVerticle;
import io.holdfast.host.cluster.Role;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.model.JavaValues;
import io.holdfast.object.ObjectType;
import io.holdfast.object.instance.DescribedInstance.StateEdited;
import io.holdfast.object.instance.DescribedInstance.StateFact;
import io.holdfast.object.instance.KeptState;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Objects of users' own classes, which each host registers or deploys late and in any order, and which take time to
 * restore. Each call takes effect once, no failover is noticed, and only a leader has an instance for long. The durable
 * object is large enough to be logged as edits, and each start of a host draws one of two versions of its class.
 */
final class ClassesWorkload extends Workload {
  private static final String REGISTERED = "{1}registered";
  private static final String DURABLE = "{2}durable";
  private static final String SINGLETON = "{3}singleton";
  private static final int LATEST_MS = 1_500;
  private static final int PAGES = 100;

  private final Goal added = new Goal("a change is acknowledged");
  private final Goal outlasted = new Goal("a call outlasts its leader");
  private final Goal early = new Goal("a host is elected before it has the classes");
  private final Goal edited = new Goal("a state is logged as an edit");
  private final Goal overSnapshot = new Goal("an instance that was made after a snapshot edits its state");
  private final Goal otherVersion = new Goal("the earlier class edits a state of the later one");
  /** The first call of a type reads its class files, so a seed would not replay with one that runs share. */
  private final ObjectType tallies = ObjectType.ofPlainClass("tally", Tally.class, Set.of());
  private final Map<String, KeptState> states = Map.of(REGISTERED, new KeptState(), DURABLE, new KeptState());
  private final Map<Long, String> names = new HashMap<>(); // by incarnation
  private final Map<String, List<String>> stored = new HashMap<>(Map.of(REGISTERED, List.of(), DURABLE, List.of()));
  private final Set<String> sent = new HashSet<>();
  private final List<SimulatedHost> withSingleton = new ArrayList<>();
  private boolean hasMadeAfterSnapshot;
  private Value additions; // of the latest state; null if it has no such field

  /** Has no state form. */
  public static class Diary {
    private final List<String> ids = new ArrayList<>();
    private final Map<String, String> pages = pagesOf(List.of());

    Diary() {
      World.takeSomeTime();
    }

    public boolean add(String id) {
      pages.put(pageOf(id), id);
      return ids.add(id);
    }

    public List<String> all() {
      return ids;
    }
  }

  /** The next version. */
  public static final class CountedDiary extends Diary {
    private long additions;

    @Override
    public boolean add(String id) {
      additions++;
      return super.add(id);
    }
  }

  private static String pageOf(String id) {
    return "page " + Math.floorMod(id.hashCode(), PAGES);
  }

  private static Map<String, String> pagesOf(List<String> ids) {
    Map<String, String> pages = new HashMap<>();
    IntStream.range(0, PAGES).forEach(page -> pages.put("page " + page, "empty"));
    ids.forEach(id -> pages.put(pageOf(id), id));
    return pages;
  }

  /** Its effects are outside the log. */
  public final class Sender implements AutoCloseable {
    private final SimulatedHost at;

    Sender(SimulatedHost at) {
      this.at = at;
      withSingleton.add(at);
      world.note(at + " makes the singleton");
    }

    public boolean send(String id) {
      world.require(sent.add(id), () -> id + " was sent twice");
      return true;
    }

    @Override
    public void close() {
      withSingleton.remove(at);
      world.note(at + " closes the singleton");
    }
  }

  ClassesWorkload(Scene scene) {
    super(scene);
  }

  @Override
  void start() {
    promises.watch(this::committed);
    // A pause can use up the time for which calls wait for a class (docs/durable-objects.md).
    scene.refusals.add(call -> scene.hasHadSilentHost() && call.error().getMessage().contains("cannot be used now"));
    scene.refusals.add(call -> call.operation().equals("send") && call.error().getMessage().contains("may have run"));
    cluster.onStart = host -> host.ready().onSuccess(ready -> deployLate(host));
    cluster.hosts().forEach(this::deployLate);
    world.until("the objects exist", Scene.HEALING_MS, () -> names.size() == 3);
  }

  private void deployLate(SimulatedHost at) {
    if (at.log == null) {
      return;
    }
    later(at, () -> at.host().register(tallies).create("tally", REGISTERED, DictValue.of()));
    Supplier<Diary> version = world.random.nextBoolean() ? Diary::new : CountedDiary::new;
    later(at, () -> at.host().vertx().deployVerticle(SharedVerticle.durable(DURABLE, Diary.class, () -> {
      hasMadeAfterSnapshot = logOf(DURABLE).snapshot.entries() > 0;
      return version.get();
    }).reading("all")));
    later(at, () -> at.host().vertx().deployVerticle(SharedVerticle.singleton(SINGLETON, Sender.class,
        () -> new Sender(at), "send")));
  }

  private void later(SimulatedHost at, Runnable step) {
    world.after(world.random.nextInt(LATEST_MS), () -> at.entrance.execute(() -> {
      if (cluster.hosts().contains(at) && at.role(0) instanceof Role.Leader && names.size() == 3) {
        early.reach(DURABLE);
      }
      step.run();
    }));
  }

  private void committed(StoredRecord record) {
    if (record instanceof JournalRecord.Made made && Set.of(REGISTERED, DURABLE, SINGLETON).contains(made.object())) {
      world.require(!names.containsValue(made.object()), () -> made.object() + " was made twice");
      names.put(made.incarnation(), made.object());
    } else if (record instanceof StoredRecord.Turn turn && names.containsKey(turn.incarnation())) {
      String name = names.get(turn.incarnation());
      for (byte[] fact : turn.facts()) {
        StateFact change = (StateFact) ObjectType.ofStanding(name).facts().decode(fact);
        states.get(name).apply(change);
        DictValue state = states.get(name).whole().state();
        List<String> ids = List.of(JavaValues.toJava(state.get("ids"), String[].class));
        if (name.equals(DURABLE)) {
          diaryBecame(state, ids, change instanceof StateEdited);
        }
        List<String> before = stored.put(name, ids);
        world.require(ids.size() >= before.size() && ids.subList(0, before.size()).equals(before),
            () -> name + " had " + before + ", and now has " + ids);
        ids.stream().skip(before.size()).forEach(promises::ran);
      }
    }
  }

  private void diaryBecame(DictValue state, List<String> ids, boolean isEdit) {
    world.require(state.get("pages").equals(Value.from(pagesOf(ids))), () -> "the diary has become " + state);
    world.require(additions == null || state.get("additions") != null, () -> "the diary has lost a field");
    if (isEdit) {
      edited.reach(DURABLE);
      if (hasMadeAfterSnapshot) {
        overSnapshot.reach(DURABLE);
      }
      if (additions != null && additions.equals(state.get("additions"))) {
        otherVersion.reach(DURABLE);
      }
    }
    additions = state.get("additions");
  }

  private Consensus logOf(String name) {
    return cluster.consensus(promises.layout().partitionOf(name));
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    String name = world.any(List.of(REGISTERED, DURABLE, DURABLE, SINGLETON));
    Consensus log = logOf(name);
    long term = log.term();
    Future<?> call = name.equals(SINGLETON) ? client.call(name, "send", SimulatedClient.values(id))
        .onSuccess(done -> world.require(sent.contains(id), () -> id + " was acknowledged, but not sent"))
        : world.random.nextInt(4) == 0 ? read(client, name)
        : change(client, id, name, "add", id).onSuccess(done -> added.reach(name));
    return call.onSuccess(done -> {
      if (log.term() != term) {
        outlasted.reach(name);
      }
    });
  }

  private Future<?> read(SimulatedClient client, String name) {
    int before = stored.get(name).size();
    return client.call(name, "all").map(all -> List.of(JavaValues.toJava(all, String[].class))).onSuccess(all ->
        world.require(before <= all.size() && all.size() <= stored.get(name).size()
            && stored.get(name).subList(0, all.size()).equals(all), () -> "a read of " + name + " gave " + all));
  }

  @Override
  void check(SimulatedClient client) {
    List.of(REGISTERED, DURABLE).forEach(name -> world.await("a read of " + name, read(client, name)));
    world.until("only the leader has the singleton", Scene.HEALING_MS, () -> withSingleton.stream()
        .filter(SimulatedHost::runs).toList()
        .equals(List.of(cluster.leader(promises.layout().partitionOf(SINGLETON)))));
  }
}
