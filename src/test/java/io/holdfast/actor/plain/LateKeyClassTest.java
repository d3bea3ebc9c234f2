package io.holdfast.actor.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.KeptHost;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.SharedType;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program deploys its classes a moment after its host has started. */
class LateKeyClassTest {
  @TempDir
  Path data;
  @Closing
  KeptHost kept;

  public static class Meter {
    private long total;

    public long add(long more) {
      return total += more;
    }
  }

  @SharedType("meter")
  public interface MeterView {
    Future<Long> add(long more);
  }

  public static final class MeterActor extends Actor<MeterActor.Reading> implements MeterView {
    record Reading(long total) {
    }

    @Override
    protected Reading initial() {
      return new Reading(0);
    }

    @Override
    public Future<Long> add(long more) {
      setState(new Reading(state().total() + more));
      return Future.succeededFuture(state().total());
    }
  }

  @SharedType("reader")
  public interface Reader {
    Future<Void> report(long more);
  }

  public static final class ReaderActor extends Actor<MeterActor.Reading> implements Reader {
    @Override
    protected MeterActor.Reading initial() {
      return new MeterActor.Reading(0);
    }

    @Override
    public Future<Void> report(long more) {
      send(MeterView.class, "a", MeterView::add, more);
      return Future.succeededFuture();
    }
  }

  private Vertx vertx() {
    return kept.host().vertx();
  }

  private String deploy(boolean asActors) {
    return await(vertx().deployVerticle(asActors ? Actors.of(MeterActor.class)
        : SharedVerticle.perKey("meter", Meter.class, key -> new Meter())));
  }

  private void restartWithoutClass(boolean asActors, long stored) {
    kept = KeptHost.start(data);
    deploy(asActors);
    if (stored > 0) {
      kept.call("meter/a", "add", stored);
    }
    until("the log has the type", () -> {
      boolean[] lacks = {false};
      ActorClasses.of(vertx()).schemas().forEachUnstored((type, schema) -> lacks[0] = true);
      return !lacks[0];
    });
    kept.close();
    kept = KeptHost.start(data);
  }

  private Future<Value> add(long more, long deadlineMs) {
    PromisedCall call = new PromisedCall(new CallData(CallTarget.of("meter/a"), "add",
        Arguments.positional(Value.of(more)), Caller.anonymous(), deadlineMs, null, null));
    kept.host().router().call(call);
    return call.answer();
  }

  @ParameterizedTest
  @CsvSource({"false, 100", "true, 100", "false, 0", "true, 0"})
  void callsWaitForTheClassAndKeepTheirOrder(boolean asActors, long stored) {
    restartWithoutClass(asActors, stored);
    List<Future<Value>> calls = Stream.of(1, 2, 3).map(more -> add(more, Call.NO_DEADLINE)).toList();
    failureOf(add(50, kept.host().clock().nowMs() + 20)); // so the others have arrived

    deploy(asActors);

    assertThat(calls.stream().map(each -> await(each)))
        .containsExactly(Value.of(stored + 1), Value.of(stored + 3), Value.of(stored + 6));
    assertThat(kept.call("meter/a", "add", 0)).isEqualTo(Value.of(stored + 6));
  }

  @Test
  void aCallThatGivesUpSaysHowToDeployKeys() {
    restartWithoutClass(false, 1);
    assertThat(failureOf(add(1, kept.host().clock().nowMs() + 20))).isInstanceOf(Unavailable.class)
        .hasMessageContaining("SharedVerticle.perKey").hasMessageNotContaining("actor");
  }

  @Test
  void anActorMaySendToAKeyWhoseClassIsAboutToCome() {
    restartWithoutClass(false, 100);
    await(vertx().deployVerticle(Actors.of(ReaderActor.class)));
    kept.call("reader/1", "report", 5);

    deploy(false);

    until("the message has arrived", () -> kept.call("meter/a", "add", 0).equals(Value.of(105)));
  }

  @Test
  void aTypeThatWasNeverDeployedIsRefusedAtOnce() {
    kept = KeptHost.start(data);
    assertThat(failureOf(await(SharedObjects.connect(vertx())).call("meter/a", "add", 1)))
        .isInstanceOf(NoSuchObject.class).hasMessageContaining("perKey");
  }
}
