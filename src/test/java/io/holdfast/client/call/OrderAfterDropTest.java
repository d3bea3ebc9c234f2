package io.holdfast.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.CallPath;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.Closing;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.Wait;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The calls of a proxy reach the next object of its name in their order. The test plays the host, on one thread. */
@ParameterizedClass(name = "numbered calls: {0}")
@ValueSource(booleans = {false, true})
class OrderAfterDropTest {
  private static final long DROPPED = 1;
  private static final long NEXT = 2;
  @Closing
  private static final Vertx VERTX = Vertx.vertx();

  @Parameter
  private boolean numbered;
  private final List<Call> sent = new ArrayList<>();
  private Future<RefValue> ofTheName = object(DROPPED);
  private final Reference reference = Reference.byName("jobs", () -> ofTheName);
  private final CallMaker calls = new CallMaker(VERTX, new CallPath() {
    @Override
    public String session() {
      return "session";
    }

    @Override
    public boolean repeats() {
      return numbered;
    }

    @Override
    public long nowMs() {
      return 0;
    }

    @Override
    public void call(Call call) {
      sent.add(call);
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }
  });

  private static Future<RefValue> object(long incarnation) {
    return Future.succeededFuture(new RefValue("jobs", "queue", incarnation));
  }

  private Future<Object> call(String operation) {
    return call(operation, Wait.none());
  }

  private Future<Object> call(String operation, Wait wait) {
    return calls.call(reference, "queue", operation, Arguments.positional(),
        new Caller("session", "", Call.NOT_REPEATED, 0),
        CallTerms.NONE, wait, false, null);
  }

  private Call first(String operation) {
    return sent.stream().filter(call -> call.operation().equals(operation)).findFirst().orElseThrow();
  }

  private void comesBack(String operation) {
    first(operation).fail(new ObjectGone("the object was dropped"));
  }

  private List<String> sentTo(long incarnation) {
    return sent.stream().filter(call -> call.target().incarnation() == incarnation).map(Call::operation).toList();
  }

  @Test
  void aLaterCallWaitsForOneThatIsStillOnItsWayBack() {
    call("a");
    call("b");
    ofTheName = object(NEXT);
    comesBack("a");
    call("c");
    comesBack("b");
    call("d");
    assertThat(sentTo(NEXT)).containsExactly("a", "b", "c", "d");
  }

  @Test
  void callsMayComeBackInAnyOrder() {
    List.of("a", "b", "c").forEach(this::call);
    ofTheName = object(NEXT);
    List.of("c", "a", "b").forEach(this::comesBack);
    assertThat(sentTo(NEXT)).containsExactly("a", "b", "c");
  }

  @Test
  void aSearchThatFailsInBetweenChangesNothing() {
    Future<Object> tooEarly = call("a");
    call("b");
    ofTheName = Future.failedFuture(new NoSuchObject("there is no object 'jobs'"));
    comesBack("a");
    assertThat(tooEarly.cause()).isInstanceOf(NoSuchObject.class);
    ofTheName = object(NEXT);
    call("c");
    comesBack("b");
    assertThat(sentTo(NEXT)).containsExactly("b", "c");
  }

  @Test
  void callsThatEndAtTheDroppedObjectHoldNobodyBack() {
    List.of("ran", "refused", "a").forEach(this::call);
    Future<Object> parked = call("parked", Wait.forever());
    ofTheName = object(NEXT);
    comesBack("a");
    first("ran").succeed(Value.of(1));
    first("refused").fail(new Unavailable("the disk is full"));
    comesBack("parked");
    assertThat(parked.cause()).isInstanceOf(ObjectGone.class);
    assertThat(sentTo(NEXT)).containsExactly("a");
  }

  /** A batch searches again for all of its objects when one of them is gone. */
  @Test
  void aCallThatWaitsInAnObjectThatIsFoundAgainHoldsNobodyBack() {
    call("parked", Wait.forever());
    reference.renew(reference.target());
    call("a");
    assertThat(sentTo(DROPPED)).containsExactly("parked", "a");
  }

  @Test
  void aWatchKeepsItsPlaceAmongTheCalls() {
    call("a");
    call("b");
    ofTheName = object(NEXT);
    comesBack("a");
    List<String> beforeTheWatch = new ArrayList<>();
    reference.await(Reference.LAST, found -> beforeTheWatch.addAll(sentTo(NEXT)));
    call("c");
    comesBack("b");
    assertThat(beforeTheWatch).containsExactly("a", "b");
  }
}
