package io.holdfast.simulation;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.call.CallMaker;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.Arguments;
import io.holdfast.model.BatchedCall;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Operation;
import io.holdfast.model.Origin;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.simulation.NestedCall.Act;
import io.holdfast.simulation.NestedCall.Order;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.internal.ContextInternal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients make random trees of calls among a few keys, actors, a durable object and a queue, so that transactions
 * collide and deadlock all the time. The {@link SerialModel} checks the log and each answer, with and without faults.
 */
final class TransactionRun {
  static final String QUEUE = "notes";
  private static final String DURABLE = "vault";
  private static final List<String> OBJECTS = List.of("till/a", "till/b", "till/c", "till/d", "till/e", "teller/x",
      "teller/y", DURABLE);
  private static final List<Fault> FAULTS = List.of(Fault.KILL, Fault.KILL_ALL, Fault.STOP, Fault.HAND_OVER,
      Fault.PAUSE, Fault.ISOLATE);
  private static final int CLIENTS = 5;
  private static final int DEEPEST = 3;
  private static final int ROUNDS = 3;
  private static final int CALM_MS = 400;
  private static final ThreadLocal<TransactionRun> OF_THREAD = new ThreadLocal<>();

  /** What the seeds must meet. */
  enum Situation { DEADLOCK, CAUGHT_FAILURE, FAILURE, SUM, BATCH, SNAPSHOT_DURING_A_CALL, FAILOVER_DURING_A_CALL }

  private final SimulatedCluster cluster;
  private final World world;
  private final Scene scene;
  private final Map<String, NestedCall> calls = new HashMap<>(); // by their ids
  private final SerialModel model;
  private final Set<Situation> met = EnumSet.noneOf(Situation.class);
  private final Set<String> begun = new HashSet<>();
  private final List<NestedCall> refused = new ArrayList<>();
  private final DeploymentOptions options;
  private int made;
  private int answered;

  /** The class of the keys and of the durable object. */
  public static class Till {
    private String mark = "";

    public Future<Long> change(String id) {
      return OF_THREAD.get().runAt(id, new OnHost() {
        @Override
        public String mark() {
          return mark;
        }

        @Override
        public void setMark(String next) {
          mark = next;
        }
      });
    }

    public Future<Long> look(String id) {
      return change(id);
    }
  }

  @SharedType("teller")
  public interface Teller {
    Future<Long> change(String id);

    @Operation(value = "Changes nothing.", reads = true)
    Future<Long> look(String id);
  }

  public static final class TellerActor extends Actor<TellerActor.Marked> implements Teller {
    record Marked(String mark) {
    }

    @Override
    protected Marked initial() {
      return new Marked("");
    }

    @Override
    public Future<Long> change(String id) {
      return OF_THREAD.get().runAt(id, new OnHost() {
        @Override
        public String mark() {
          return state().mark();
        }

        @Override
        public void setMark(String next) {
          setState(new Marked(next));
        }

        @Override
        public Future<Long> call(NestedCall inner) {
          // A question has no place in the order of the other calls.
          boolean asks = inner.act() == Act.READ && OF_THREAD.get().calls.get(id).order() == Order.ONE_BY_ONE;
          return asks ? ask(inner.toCall()).map(inner::resultOf) : super.call(inner);
        }
      });
    }

    @Override
    public Future<Long> look(String id) {
      return change(id);
    }
  }

  private abstract static class OnHost implements NestedCall.Stage {
    /** As a proxy does. */
    @Override
    public Future<Long> call(NestedCall inner) {
      ContextInternal context = ContextInternal.current();
      Promise<Object> answer = context.promise();
      Origin origin = Origin.current();
      Origin.Expected expected = origin.scope().expect(answer, context);
      origin = expected == null ? origin : origin.in(expected);
      ObjectCall asked = inner.toCall();
      PromisedCall call = new PromisedCall(new CallData(CallTarget.of(asked.object()), asked.op(),
          Arguments.of(asked.args()), Caller.anonymous(), Call.NO_DEADLINE, null, origin));
      call.answer().<Object>map(inner::resultOf).onComplete(CallMaker.promiseIn(origin, answer));
      OF_THREAD.get().cluster.hosts().stream().filter(at -> at.vertx == context.owner())
          .forEach(at -> at.host().router().call(call));
      return answer.future().map(Long.class::cast);
    }

    @Override
    public Future<Void> pause(int ms) {
      Promise<Void> over = ContextInternal.current().promise();
      if (ms == 0) {
        return Future.succeededFuture();
      }
      OF_THREAD.get().world.after(ms, over::complete);
      return over.future();
    }

    @Override
    public void caught(Throwable failure) {
      OF_THREAD.get().world.note("a method catches " + failure);
      if (isPlanned(failure)) {
        OF_THREAD.get().met.add(Situation.CAUGHT_FAILURE);
      }
    }
  }

  private TransactionRun(SimulatedCluster cluster) {
    this.cluster = cluster;
    world = cluster.world;
    scene = new Scene(cluster);
    model = new SerialModel(world, calls);
    options = new DeploymentOptions()
        .setThreadingModel(world.any(List.of(ThreadingModel.EVENT_LOOP, ThreadingModel.WORKER)));
    cluster.letsCallsGoOn = world.random.nextBoolean();
    cluster.onWrite = (log, record) -> model.written(log.host + " " + cluster.consensus.term(), record);
    cluster.promises.watch(model::committed);
    scene.refusals.add(call -> true); // a class is deployed only after its host has started
    OF_THREAD.set(this);
  }

  /**
   * With every third seed, the actors leave the heap as soon as they can.
   *
   * @throws AssertionError if a promise was broken
   */
  static Set<Situation> of(long seed, Path directory) {
    Set<Situation> met = EnumSet.noneOf(Situation.class);
    SimulatedCluster.run(seed, 1,
        new SimulatedHost.Deployment(() -> Actors.of(TellerActor.class), List.of(Ledger.TYPE)),
        seed % 3 == 0 ? new SimulatedDisk(directory.resolve("transactions" + seed), 0) : null,
        cluster -> met.addAll(new TransactionRun(cluster).run()));
    return met;
  }

  private Set<Situation> run() {
    cluster.create("queue", QUEUE);
    cluster.hosts().forEach(host -> world.await("the deployments", deploy(host)));
    cluster.onStart = host -> host.ready().onSuccess(ready -> deploy(host));
    IntStream.range(0, CLIENTS).forEach(i -> scene.client("client" + i, 60_000, cluster.anyReadyHost()));
    scene.hasRecovered = true;
    callWhile(() -> world.run(CALM_MS));
    scene.hasRecovered = false;
    callWhile(() -> IntStream.range(0, ROUNDS).forEach(round -> strike()));
    world.until("all hosts are ready", Scene.HEALING_MS,
        () -> cluster.hosts().stream().allMatch(host -> host.ready().succeeded()));
    cluster.settle();
    world.run(CALM_MS);
    scene.hasRecovered = true;
    check();
    return met;
  }

  private Future<?> deploy(SimulatedHost at) {
    return at.log == null ? Future.succeededFuture() : at.ask(host -> Future.all(Stream.of(
        SharedVerticle.perKey("till", Till.class, key -> new Till()),
        SharedVerticle.durable(DURABLE, Till.class, Till::new))
        .map(each -> host.vertx().deployVerticle(each.reading("look"), options)).toList()));
  }

  private void callWhile(Runnable time) {
    scene.isResting = false;
    scene.clients.forEach(this::next);
    time.run();
    scene.isResting = true;
    world.until("every call is answered", Scene.HEALING_MS, () -> answered == made);
  }

  /** A wrong snapshot shows only if another fault follows. */
  private void strike() {
    world.run(world.random.nextInt(CALM_MS));
    if (world.random.nextBoolean()) {
      Fault.SNAPSHOT.strike(scene);
      if (answered < made) {
        met.add(Situation.SNAPSHOT_DURING_A_CALL);
      }
      world.run(world.random.nextInt(CALM_MS / 4));
    }
    world.any(FAULTS).strike(scene);
    world.run(world.random.nextInt(1_200));
    scene.heal();
  }

  /** No object is left held, and each has what the log says. */
  private void check() {
    SimulatedClient client = scene.clients.getFirst();
    for (String object : OBJECTS) {
      world.await("a read of " + object, call(client, noted(new NestedCall("t" + ++made, object, Act.READ, 0,
          Order.ONE_BY_ONE, List.of(), false))));
    }
    long items = model.markOf(QUEUE).chars().filter(character -> character == ';').count();
    Value size = world.await("the size of the queue", client.call(QUEUE, "size"));
    world.require(size.equals(Value.of(items)), () -> "the queue has " + size + " items, but the log " + items);
    refused.forEach(call -> world.require(!model.has(call), () -> call.id() + " ran, though it was refused"));
  }

  // ---------------------------------------------------------------- the calls

  private void next(SimulatedClient client) {
    if (!scene.isResting) {
      String id = "t" + ++made;
      int kind = world.random.nextInt(8);
      NestedCall call = kind == 0 ? batch(id) : draw(id, List.of(), kind == 1, false);
      world.pause(world.random.nextInt(60)).compose(over -> call(client, call)).onComplete(done -> {
        answered++;
        next(client);
      });
    }
  }

  private NestedCall noted(NestedCall call) {
    calls.put(call.id(), call);
    return call;
  }

  /** To the model, a batch is a call of an object without a state. */
  private NestedCall batch(String id) {
    return noted(new NestedCall(id, "", Act.READ, 0, Order.ONE_BY_ONE, IntStream.range(0, 2 + world.random.nextInt(2))
        .mapToObj(i -> draw(id + "." + i, List.of(""), false, false)).toList(), false));
  }

  /** @param callers it calls none of them, because each waits for it */
  private NestedCall draw(String id, List<String> callers, boolean reads, boolean isCaught) {
    if (!reads && !callers.isEmpty() && world.random.nextInt(8) == 0) {
      return noted(new NestedCall(id, QUEUE, Act.PUT, 0, Order.ONE_BY_ONE, List.of(), isCaught));
    }
    String object = world.any(OBJECTS.stream().filter(name -> !callers.contains(name)).toList());
    // As the outermost caller, a durable object keeps its changes when it throws.
    boolean mustSucceed = callers.isEmpty() && object.equals(DURABLE);
    Act act = reads ? Act.READ : !mustSucceed && world.random.nextInt(8) == 0 ? Act.CHANGE_AND_THROW : Act.CHANGE;
    Order order = world.random.nextInt(8) == 0 ? Order.WITHOUT_WAITING
        : world.any(List.of(Order.ONE_BY_ONE, Order.ALL_AT_ONCE));
    List<String> chain = Stream.concat(callers.stream(), Stream.of(object)).toList();
    List<NestedCall> inner = IntStream.range(0, world.random.nextInt(DEEPEST + 1 - callers.size()))
        .mapToObj(i -> draw(id + "." + i, chain, reads || world.random.nextInt(6) == 0,
            mustSucceed || world.random.nextInt(3) > 0))
        .filter(call -> order != Order.WITHOUT_WAITING || !call.fails()).toList(); // else timing decides who fails
    return noted(new NestedCall(id, object, act, world.random.nextInt(6) == 0 ? 1 + world.random.nextInt(10) : 0, order,
        inner, isCaught));
  }

  private Future<?> call(SimulatedClient client, NestedCall call) {
    int version = model.version();
    long term = cluster.consensus.term();
    world.note("the plan: " + call);
    return send(client, call).transform(done -> {
      if (done.succeeded() || isPlanned(done.cause())) {
        model.answered(call, version, done.result());
        note(call, done.succeeded(), term);
      } else {
        world.require(scene.excuses(done.cause()), () -> call.id() + " has failed with " + done.cause().getMessage());
        if (!(done.cause() instanceof Unknown)) {
          refused.add(call);
        }
      }
      return Future.succeededFuture();
    });
  }

  private Future<Long> send(SimulatedClient client, NestedCall call) {
    IdempotencyKey key = world.random.nextInt(4) == 0 ? new IdempotencyKey(call.id()) : null;
    if (!call.object().isEmpty()) {
      return client.call(call.act() == Act.READ ? null : key, call.object(), call.toCall().op(), Value.of(call.id()))
          .map(call::resultOf);
    }
    return client.call(key, "", "batch", JavaValues.toValue(call.calls().stream().map(NestedCall::toCall).map(each ->
        new BatchedCall(each.object(), each.op(), each.args(), Optional.empty(), Optional.empty(), Optional.empty()))
        .toList())).map(all -> IntStream.range(0, call.calls().size())
            .mapToLong(i -> call.calls().get(i).resultOf(((ListValue) all).items().get(i)))
            .reduce(0, NestedCall::hash));
  }

  private static boolean isPlanned(Throwable failure) {
    return String.valueOf(failure.getMessage()).contains(NestedCall.REFUSAL);
  }

  private void note(NestedCall call, boolean hasSucceeded, long termAtBeginning) {
    if (!hasSucceeded) {
      met.add(Situation.FAILURE);
    } else if (cluster.consensus.term() != termAtBeginning) {
      met.add(Situation.FAILOVER_DURING_A_CALL);
    } else if (call.act() == Act.READ && call.calls().size() > 1) {
      met.add(call.object().isEmpty() ? Situation.BATCH : Situation.SUM);
    }
  }

  private Future<Long> runAt(String id, NestedCall.Stage stage) {
    NestedCall call = calls.get(id);
    world.note(call.object() + " begins " + id + " with " + stage.mark());
    if (!begun.add(id) && scene.hasRecovered) {
      met.add(Situation.DEADLOCK);
    }
    return call.runAt(stage);
  }
}
