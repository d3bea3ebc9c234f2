package io.holdfast.simulation;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.plain.PerKeyClass;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.FactObject;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.host.HostInside;
import io.holdfast.host.RecipeDeployment;
import io.holdfast.host.SharedVerticle;
import io.holdfast.host.objects.PerKeyDeployment;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.model.JavaValues;
import io.holdfast.model.TypeModel;
import io.holdfast.object.instance.CallRules;
import io.holdfast.object.instance.Recipe;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * A plain class with an object for each key. Each call takes effect once and at its own key, a method that throws
 * changes nothing, and the hook rebuilds what is not stored. Each start of a host draws one of two versions of the
 * class, and the earlier one keeps the field that it does not know.
 */
final class PerKeyWorkload extends Workload {
  private static final String TYPE = "purse";
  private static final List<String> NAMES = List.of("purse/ann", "purse/bob", "purse/cy");
  private static final TypeModel MODEL = RecipeDeployment.typeOf(recipeOf(Purse::new)).model();

  private final Goal added = new Goal("a change is acknowledged");
  private final Goal afterThrow = new Goal("a key changes after a method has thrown");
  private final Goal outlasted = new Goal("a call outlasts its leader");
  private final Goal overSnapshot = new Goal("a key is restored after a snapshot");
  private final Goal fromDisk = new Goal("a key comes from disk");
  private final Goal upgraded = new Goal("the later class changes a state of the earlier one");
  private final Goal rolledBack = new Goal("the earlier class changes a state of the later one");
  private final Map<Long, String> names = new HashMap<>(); // by incarnation
  private final Map<String, DictValue> states = new HashMap<>();
  private final Map<String, String> addressees = new HashMap<>(); // by id
  private final Set<String> haveThrown = new HashSet<>();

  /** Has no state form. */
  public static class Purse {
    private final String owner;
    private final List<String> ids = new ArrayList<>();
    private transient Set<String> index;

    Purse(String owner) {
      this.owner = owner;
    }

    public boolean add(String id) {
      index.add(id);
      ids.add(id);
      if (index.size() != ids.size()) {
        throw new IllegalStateException(owner + " has " + ids + " and an index of " + index.size());
      }
      return true;
    }

    public boolean addAndThrow(String id) {
      add(id);
      throw new IllegalArgumentException("it has changed its mind");
    }

    public List<String> all() {
      return ids;
    }

    void rebuild() {
      index = new HashSet<>(ids);
    }
  }

  /** The next version. */
  public static final class NotingPurse extends Purse {
    private final List<String> noted = new ArrayList<>();

    NotingPurse(String owner) {
      super(owner);
    }

    @Override
    public boolean add(String id) {
      noted.add(id);
      return super.add(id);
    }
  }

  PerKeyWorkload(Scene scene) {
    super(scene);
  }

  private static Recipe recipeOf(Function<String, Purse> factory) {
    return SharedVerticle.perKey(TYPE, Purse.class, factory).reading("all").afterRestore(Purse.class, Purse::rebuild)
        .rebuilding("index").recipe().orElseThrow();
  }

  @Override
  void start() {
    books.keepFactsOf(NAMES);
    promises.watch(this::committed);
    cluster.onStart = cluster.onStart.andThen(this::deploy);
    cluster.hosts().forEach(this::deploy);
    world.until("each host has the class", Scene.HEALING_MS,
        () -> cluster.hosts().stream().allMatch(host -> ActorClasses.of(host.vertx).find(TYPE) != null));
  }

  private void deploy(SimulatedHost at) {
    Function<String, Purse> version = world.random.nextBoolean() ? Purse::new : NotingPurse::new;
    Recipe recipe = recipeOf(key -> {
      String name = TYPE + "/" + key;
      if (states.containsKey(name) && logOf(name).snapshot.entries() > 0) {
        overSnapshot.reach(name);
      }
      return version.apply(key);
    });
    PerKeyClass type = new PerKeyClass(new PerKeyDeployment(recipe, CallRules.DEFAULT, MODEL, null, null));
    at.entrance.execute(() -> ActorClasses.of(at.vertx).add(this, List.of(type), List.of()));
  }

  private Consensus logOf(String name) {
    return cluster.consensus(promises.layout().partitionOf(name));
  }

  /** Empty if the state lacks the field, or is null. */
  private static List<String> listIn(DictValue state, String field) {
    return state == null || state.get(field) == null ? List.of()
        : List.of(JavaValues.toJava(state.get(field), String[].class));
  }

  private void committed(StoredRecord record) {
    if (record instanceof JournalRecord.Made made && NAMES.contains(made.object())) {
      names.put(made.incarnation(), made.object());
    } else if (record instanceof StoredRecord.Turn turn && names.containsKey(turn.incarnation())) {
      for (byte[] bytes : turn.facts()) {
        if (FactObject.STORED.facts().decode(bytes) instanceof ActorFact fact && StateSet.in(fact) != null) {
          became(names.get(turn.incarnation()), StateSet.in(fact).state());
        }
      }
    }
  }

  private void became(String name, DictValue state) {
    DictValue before = states.put(name, state);
    world.note("the log has " + name + ": " + state);
    world.require(Value.of(name.substring(TYPE.length() + 1)).equals(state.get("owner")) && state.get("index") == null,
        () -> name + " has become " + state);
    List<String> ids = additionsTo("ids", before, state);
    List<String> noted = additionsTo("noted", before, state);
    world.require(ids.size() <= 1 && (noted.isEmpty() || noted.equals(ids)),
        () -> "one call has turned " + before + " into " + state);
    for (String id : ids) {
      promises.ran(id);
      world.require(name.equals(addressees.get(id)), () -> id + " has reached " + name);
      if (haveThrown.remove(name)) {
        afterThrow.reach(name);
      }
      if (noted.isEmpty() && state.get("noted") != null) {
        rolledBack.reach(name);
      } else if (!noted.isEmpty() && listIn(before, "noted").isEmpty() && !listIn(before, "ids").isEmpty()) {
        upgraded.reach(name);
      }
    }
  }

  private List<String> additionsTo(String field, DictValue before, DictValue after) {
    List<String> had = listIn(before, field);
    List<String> has = listIn(after, field);
    world.require(has.size() >= had.size() && has.subList(0, had.size()).equals(had),
        () -> "a key has lost data: " + before + " has become " + after);
    return has.stream().skip(had.size()).toList();
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    String name = world.any(NAMES);
    addressees.put(id, name);
    Consensus log = logOf(name);
    long term = log.term();
    boolean isOnDisk = states.containsKey(name) && areAllOnDisk(log.leader());
    Future<?> call = switch (world.random.nextInt(4)) {
      case 0 -> read(client, name);
      case 1 -> addAndThrow(client, id, name);
      default -> change(client, id, name, "add", id).onSuccess(done -> added.reach(name));
    };
    return call.onSuccess(done -> {
      if (log.term() != term) {
        outlasted.reach(name);
      } else if (isOnDisk) {
        fromDisk.reach(name);
      }
    });
  }

  private static boolean areAllOnDisk(SimulatedLog leader) {
    return leader != null && leader.host.ready().succeeded() && HostInside.extension(leader.host.host()).use().stream()
        .anyMatch(use -> use.type().equals(TYPE) && use.onDisk() > 0 && use.onDisk() == use.actors());
  }

  private Future<?> addAndThrow(SimulatedClient client, String id, String name) {
    promises.neverRuns(id, "its method has thrown");
    return client.call(name, "add_and_throw", SimulatedClient.values(id))
        .onSuccess(answer -> world.require(false, () -> id + " has returned " + answer))
        .recover(tolerate(e -> e instanceof Failed && e.getMessage().contains("changed its mind")))
        .onSuccess(thrown -> haveThrown.add(name));
  }

  private Future<?> read(SimulatedClient client, String name) {
    int before = listIn(states.get(name), "ids").size();
    return client.call(name, "all").map(all -> List.of(JavaValues.toJava(all, String[].class))).onSuccess(all -> {
      List<String> stored = listIn(states.get(name), "ids");
      world.require(before <= all.size() && all.size() <= stored.size() && stored.subList(0, all.size()).equals(all),
          () -> "a read of " + name + " gave " + all + ", but the log has " + stored);
    });
  }

  @Override
  void check(SimulatedClient client) {
    NAMES.forEach(name -> world.await("a read of " + name, read(client, name)));
  }

  @Override
  void checkAfterDays(SimulatedClient client) {
    check(client);
  }
}
