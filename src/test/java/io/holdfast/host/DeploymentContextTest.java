package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.object.SharedObject;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** What the code of shared verticles and actors finds around itself. */
class DeploymentContextTest {
  private static final ClassLoader LOADER = new ClassLoader(DeploymentContextTest.class.getClassLoader()) { };

  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final SharedObjects objects = await(Host.start(vertx, new HostOptions().setJournal(new MemoryJournal()))
      .compose(host -> SharedObjects.connect(vertx)));
  private final Queue<Long> timers = new ConcurrentLinkedQueue<>();
  private final Promise<String> aside = Promise.promise(); // what a factory, close() or refused() has found

  @SharedType("probe")
  public interface Probe {
    @Operation
    Future<String> look();
  }

  public class PlainProbe implements AutoCloseable {
    public String look() {
      return around();
    }

    @Override
    public void close() {
      aside.complete(Thread.currentThread().getName());
    }
  }

  static final class ProbeObject extends SharedObject<ProbeObject.Fact> implements Probe {
    sealed interface Fact permits Looked {
    }

    record Looked() implements Fact {
    }

    private Supplier<String> step; // no parameter of the constructor, where it would be an option

    @Override
    public Future<String> look() {
      return Future.succeededFuture(step.get());
    }

    @Override
    protected void apply(Fact fact) {
      // it has no state
    }

    @Override
    protected Stream<Fact> snapshot() {
      return Stream.empty();
    }
  }

  static class ProbeActor extends Actor<ProbeActor.State> implements Probe {
    record State() {
    }

    private final Function<ProbeActor, Future<String>> step;

    ProbeActor(Function<ProbeActor, Future<String>> step) {
      this.step = step;
    }

    Vertx itsVertx() {
      return vertx;
    }

    @Override
    protected State initial() {
      return new State();
    }

    @Override
    public Future<String> look() {
      return step.apply(this);
    }
  }

  /** Sets a timer, too. */
  private String around() {
    Context context = Vertx.currentContext();
    timers.add(vertx.setPeriodic(3_600_000, fired -> { }));
    return context.deploymentID() + " " + context.config() + " "
        + (Thread.currentThread().getContextClassLoader() == LOADER) + " "
        + (Context.isOnEventLoopThread() ? ThreadingModel.EVENT_LOOP : ThreadingModel.WORKER);
  }

  private static String expected(String deployment, ThreadingModel model) {
    return deployment + " {\"unit\":\"K\"} true " + model;
  }

  private String deploy(Deployable verticle, ThreadingModel model) {
    return await(vertx.deployVerticle(() -> verticle, new DeploymentOptions().setConfig(JsonObject.of("unit", "K"))
        .setThreadingModel(model).setClassLoader(LOADER).setWorkerPoolName("own" + timers.size())));
  }

  private String look(String name) {
    return await(vertx.eventBus().<JsonObject>request("holdfast.object." + name, JsonObject.of("op", "look"))).body()
        .getString("result");
  }

  private void assertThatTheTimersHaveEnded() {
    assertThat(timers).isNotEmpty().noneMatch(vertx::cancelTimer);
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aPlainObjectRunsInItsDeploymentUntilTheLastOneEnds(ThreadingModel model) {
    SharedVerticle verticle = SharedVerticle.ofPlain("hall", new PlainProbe(), "look");
    String first = deploy(verticle, model);
    assertThat(List.of(look("hall"), look("hall"))).containsOnly(expected(first, model));
    String second = deploy(verticle, model);
    await(vertx.undeploy(first));
    assertThat(vertx.cancelTimer(timers.remove())).as("its timer goes on").isTrue();
    long earlier = timers.element();
    assertThat(look("hall")).isEqualTo(expected(first, model));
    timers.retainAll(List.of(earlier)); // Vert.x ends no timer that is set after its deployment
    await(vertx.undeploy(second));
    assertThatTheTimersHaveEnded();
    assertThat(await(aside.future())).as("the thread that closes it").startsWith("own0");
  }

  @Test
  void aDeclaredTypeAndItsFactoryDoSoOnAnEventLoop() {
    String id = deploy(SharedVerticle.of("hall", ProbeObject.class, () -> {
      aside.complete(around());
      ProbeObject probe = new ProbeObject();
      probe.step = this::around;
      return probe;
    }), ThreadingModel.WORKER);
    assertThat(await(aside.future())).startsWith(expected(id, ThreadingModel.WORKER).replace("WORKER", ""));
    assertThat(look("hall")).isEqualTo(expected(id, ThreadingModel.EVENT_LOOP));
    await(vertx.undeploy(id));
    assertThatTheTimersHaveEnded();
  }

  @Test
  void actorsDoSoInOperationsCallbacksAndRefusals() {
    String id = deploy(Actors.of(ProbeActor.class, () -> new ProbeActor(actor -> actor.itsVertx()
        .executeBlocking(this::around, false).map(blocking -> blocking + ", " + around())) {
      @Override
      public Future<String> look() {
        send(ObjectCall.of("nobody", "put", 1));
        return super.look();
      }

      @Override
      protected void refused(ObjectCall call, HoldfastException error) {
        aside.complete(around());
      }
    }), ThreadingModel.WORKER);
    String onLoop = expected(id, ThreadingModel.EVENT_LOOP);
    assertThat(look("probe/1")).isEqualTo(expected(id, ThreadingModel.WORKER) + ", " + onLoop);
    assertThat(await(aside.future())).isEqualTo(onLoop);
    await(vertx.undeploy(id));
    assertThatTheTimersHaveEnded();
  }

  @Test
  void anOperationThatRunsKeepsItsTimersThroughTheUndeployment() {
    Promise<Void> undeployed = Promise.promise();
    String id = deploy(Actors.of(ProbeActor.class, () -> new ProbeActor(actor -> {
      aside.complete(around());
      return undeployed.future().map(now -> "" + vertx.cancelTimer(timers.remove()));
    })), ThreadingModel.EVENT_LOOP);
    Future<String> answer = objects.actor(Probe.class, "1").look();
    await(aside.future());
    await(vertx.undeploy(id));
    undeployed.complete();
    assertThat(await(answer)).isEqualTo("true");
  }

  @Test
  void logLinesOfAnOperationAndOfItsCallbacksNameIt() {
    Queue<String> lines = new ConcurrentLinkedQueue<>();
    AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
      @Override
      protected void append(ILoggingEvent line) {
        lines.add(line.getMessage() + " " + line.getMDCPropertyMap().get("holdfast.object") + " "
            + line.getMDCPropertyMap().get("holdfast.operation"));
      }
    };
    Logger log = (Logger) LoggerFactory.getLogger(ProbeActor.class);
    appender.start();
    log.addAppender(appender);
    log.setAdditive(false);
    log.setLevel(Level.INFO);
    Promise<Context> ofActor = Promise.promise();
    deploy(Actors.of(ProbeActor.class, () -> new ProbeActor(actor -> {
      log.info("begins");
      ofActor.complete(((ContextInternal) Vertx.currentContext()).unwrap());
      return vertx.executeBlocking(() -> {
        log.info("blocks");
        return "";
      }, false).andThen(done -> log.info("goes on"));
    })), ThreadingModel.EVENT_LOOP);
    log.getLoggerContext().resetTurboFilterList(); // as a second start of a Spring application does
    look("probe/1");
    await(Future.future(done -> ofActor.future().result().runOnContext(later -> {
      log.info("other code on its thread");
      done.complete();
    })));
    log.detachAppender(appender);
    assertThat(lines).containsExactlyElementsOf(List.of("begins probe/1 look", "blocks probe/1 look",
        "goes on probe/1 look", "other code on its thread null null"));
  }
}
