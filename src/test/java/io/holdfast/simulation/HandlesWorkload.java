package io.holdfast.simulation;

import io.holdfast.actor.Entries;
import io.holdfast.actor.Self;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.plain.PerKeyClass;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.RecipeDeployment;
import io.holdfast.host.SharedVerticle;
import io.holdfast.host.objects.PerKeyDeployment;
import io.holdfast.model.JavaValues;
import io.holdfast.model.TypeModel;
import io.holdfast.object.instance.CallRules;
import io.holdfast.object.instance.Recipe;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keys that use their {@link Self}. A payment notes its id in the payer's entries, and goes on as a reminder, a request
 * to the payee, and a task. Each of those steps takes effect once, or none does if the payer's method has thrown. A
 * key that deletes itself loses its reminder.
 */
final class HandlesWorkload extends Workload {
  private static final String TYPE = "wallet";
  private static final List<String> KEYS = List.of("ann", "bob", "cy");
  private static final List<String> NAMES = KEYS.stream().map(key -> TYPE + "/" + key).toList();
  private static final String DOOMED = "wallet/doomed";

  private final Goal paid = new Goal("a payment is acknowledged");
  private final Goal thrown = new Goal("a method throws after it has used its handle");
  private final Goal ended = new Goal("a key with a reminder deletes itself");
  private final Goal outlasted = new Goal("a payment's task runs under a later leader");
  private final Map<String, Long> terms = new HashMap<>(); // by id: of the payer's log when the call was made
  private final Map<String, String> payers = new HashMap<>();
  private final Set<String> acknowledged = new TreeSet<>();
  private final Set<String> refused = new TreeSet<>();
  private final Set<String> mailed = new TreeSet<>();

  /** The tasks. */
  public interface Receipts {
    Future<Void> mail(String id);
  }

  /** Notes each step of a payment as its name and the id. */
  public static class Wallet {
    private final Self<Wallet> self;
    private final Entries<String, String> payees;
    private final List<String> steps = new ArrayList<>();

    Wallet(Self<Wallet> self) {
      this.self = self;
      payees = self.entries("payees", String.class, String.class);
    }

    public boolean pay(String id, String payee, long delayMs, boolean fails) {
      steps.add("paid " + id);
      payees.put(id, payee);
      self.remind(id, Duration.ofMillis(delayMs), Wallet::pass, id);
      if (fails) {
        self.send(Wallet.class, payee, Wallet::receive, id);
        throw new IllegalArgumentException("it has changed its mind");
      }
      return true;
    }

    Future<Void> pass(String id) {
      steps.add("passed " + id);
      return payees.get(id).map(payee -> self.request(Wallet.class, payee, Wallet::receive, id).then(Wallet::confirm))
          .mapEmpty();
    }

    String receive(String id) {
      steps.add("received " + id);
      return id;
    }

    void confirm(String id) {
      steps.add("confirmed " + id);
      payees.remove(id);
      self.task(Receipts.class, Receipts::mail, id).attempts(1_000).then(Wallet::note, "mailed " + id);
    }

    void note(String step) {
      steps.add(step);
    }

    public void doom() {
      steps.add("doomed");
      self.remind("late", Duration.ofHours(1), Wallet::note, "outlived");
    }

    public void end() {
      self.delete();
    }

    public Future<List<String>> steps() {
      return payees.size().map(open -> open == 0 ? steps : List.of(open + " are open"));
    }
  }

  HandlesWorkload(Scene scene) {
    super(scene);
  }

  @Override
  void start() {
    books.keepFactsOf(NAMES);
    books.keepFactsOf(List.of(DOOMED));
    Recipe recipe = SharedVerticle.perKey(TYPE, Wallet.class, (key, self) -> new Wallet(self)).reading("steps")
        .withTasks(Receipts.class, this::mail).recipe().orElseThrow();
    TypeModel model = RecipeDeployment.typeOf(recipe).model();
    Consumer<SimulatedHost> deploy = at -> {
      PerKeyClass type = new PerKeyClass(new PerKeyDeployment(recipe, CallRules.DEFAULT, model, null, null));
      at.entrance.execute(() -> ActorClasses.of(at.vertx).add(this, List.of(type), type.tasks()));
    };
    cluster.onStart = cluster.onStart.andThen(deploy);
    cluster.hosts().forEach(deploy);
    world.until("each host has the class", Scene.HEALING_MS,
        () -> cluster.hosts().stream().allMatch(host -> ActorClasses.of(host.vertx).find(TYPE) != null));
  }

  private Future<Void> mail(String id) {
    mailed.add(id);
    if (termOf(payers.get(id)) != terms.get(id)) {
      outlasted.reach(payers.get(id));
    }
    return Future.succeededFuture();
  }

  private long termOf(String name) {
    return cluster.consensus(promises.layout().partitionOf(name)).term();
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    int choice = world.random.nextInt(6);
    if (choice == 0) {
      return endDoomed(client).onSuccess(done -> ended.reach(DOOMED));
    }
    String payer = world.any(NAMES);
    payers.put(id, payer);
    terms.put(id, termOf(payer));
    boolean fails = choice == 1;
    return client.call(payer, "pay", SimulatedClient.values(id, world.any(KEYS), world.any(List.of(0, 50, 3_000)),
        fails)).onSuccess(done -> {
          acknowledged.add(id);
          paid.reach(payer);
        }).onFailure(why -> {
          if (fails || !(why instanceof Unknown)) {
            refused.add(id);
          }
        }).recover(tolerate(why -> {
          boolean isOwn = why instanceof Failed && why.getMessage().contains("changed its mind");
          if (isOwn) {
            thrown.reach(payer);
          }
          return isOwn;
        }));
  }

  @Override
  void beforeRest(SimulatedClient client) {
    world.until("each payment has ended", Scene.HEALING_MS, () -> NAMES.stream().allMatch(books::isAtRest));
  }

  @Override
  void check(SimulatedClient client) {
    beforeRest(client);
    world.await("the last deletion", endDoomed(client));
    checkAfterDays(client);
  }

  private Future<?> endDoomed(SimulatedClient client) {
    return client.call(DOOMED, "doom").compose(doomed -> client.call(DOOMED, "end"));
  }

  @Override
  void checkAfterDays(SimulatedClient client) {
    List<String> steps = NAMES.stream().flatMap(name -> stepsOf(client, name).stream()).sorted().toList();
    Set<String> ids = steps.stream().map(step -> step.substring(step.indexOf(' ') + 1))
        .collect(Collectors.toCollection(TreeSet::new));
    List<String> expected = Stream.of("confirmed", "mailed", "paid", "passed", "received")
        .flatMap(step -> ids.stream().map(id -> step + " " + id)).toList();
    world.require(steps.equals(expected), () -> "a step of a payment is missing or double: " + steps);
    world.require(ids.containsAll(acknowledged), () -> "of " + acknowledged + ", the keys have only " + ids);
    world.require(Collections.disjoint(ids, refused), () -> "some of " + refused + " have taken effect: " + ids);
    world.require(mailed.equals(ids), () -> "the tasks have run for " + mailed + ", but the keys have " + ids);
    List<String> left = stepsOf(client, DOOMED);
    world.require(left.isEmpty(), () -> "a key has deleted itself, and still has " + left);
  }

  private List<String> stepsOf(SimulatedClient client, String name) {
    return List.of(JavaValues.toJava(world.await("a read of " + name, client.call(name, "steps")), String[].class));
  }
}
