package io.holdfast.host.routing;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.Principal;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.FakeClock;
import io.holdfast.kit.LogLines;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuditLogTest {
  private static final String WHO = "a client with the shared key ";

  @Closing
  private final LogLines logged = new LogLines(AuditLog.LOGGER).withInfo().quiet();
  private final FakeClock clock = new FakeClock();
  private final List<String> asked = new ArrayList<>();
  private final AuditLog audit = new AuditLog(clock, id -> null, name -> {
    asked.add(name);
    return Future.succeededFuture(name.equals("go") ? "event" : "dict");
  });

  private Call watched(String object, String operation, Value... arguments) {
    Call call = new PromisedCall(CallTarget.of(object), operation, Arguments.positional(arguments),
        Caller.anonymous()) {
      @Override
      public Source source() {
        return new Source("bridge", null);
      }
    };
    audit.watch(call, Principal.TRUSTED);
    return call;
  }

  private void done(String object, String operation, Value... arguments) {
    watched(object, operation, arguments).succeed(Value.none());
  }

  private List<String> lines() {
    return logged.messages();
  }

  @Test
  void onlyWhatMayHaveRemovedSomethingWithANameIsLogged() {
    done("orders", "put");
    done("~temporary", "drop");
    done("go", "clear");
    watched("orders", "drop").fail(new Denied("no"));
    watched("orders", "shutdown").fail(new Unknown("the leader is lost"));
    done("", "cluster_remove", Value.of("two\u2028lines"));
    assertThat(lines()).containsExactly(WHO + "may have called shutdown on 'orders' through bridge",
        WHO + "called cluster_remove on 'two?lines' through bridge");
  }

  @Test
  void whatIsDoneToTheMessagesAndOperationsOfActorsIsLogged() {
    List<String> acts = List.of("retry_messages", "discard_messages", "abort_operation", "mend_state");
    acts.forEach(act -> done("", act, Value.of("order/42")));
    assertThat(lines()).isEqualTo(acts.stream().map(act -> WHO + "called " + act + " on 'order/42' through bridge")
        .toList());
  }

  /** The host has these names as texts, because it does not know the package of actors. */
  @ParameterizedTest
  @ValueSource(strings = {StateCalls.MEND, StateCalls.MEND_ENTRY, StateCalls.REVERT, StateCalls.UNDO, StateCalls.HOLD,
      StateCalls.FREE_KEYS})
  void anEditThatIsSentToTheActorItselfIsLogged(String operation) {
    done("order/42", operation);
    assertThat(lines()).containsExactly(WHO + "called " + operation + " on 'order/42' through bridge");
  }

  @Test
  void codeInTheHostIsLoggedAtEachOfItsEntrances() {
    Vertx vertx = Vertx.vertx();
    try {
      Host host = await(Host.start(vertx, new HostOptions()));
      for (String name : List.of("a", "b", "c")) {
        await(host.create("list", name, DictValue.of()));
      }
      await(await(SharedObjects.connect(vertx)).drop("a"));
      JsonObject drop = new JsonObject().put("op", "drop");
      await(vertx.eventBus().request("holdfast.object.b", drop));
      await(vertx.eventBus().request("holdfast.objects", drop, new DeliveryOptions().addHeader("object", "c")));
      assertThat(lines()).hasSize(3).allMatch(line -> line.startsWith("code in the cluster"))
          .map(line -> line.replaceAll(".* called ", "")).containsExactly("drop on 'a' through java",
              "drop on 'b' through event bus", "drop on 'c' through event bus");
    } finally {
      await(vertx.close());
    }
  }

  @Test
  void aBatchHidesNothing() {
    Value none = Value.list();
    done("orders", "batch", Value.list(DictValue.of("op", "put", "args", none),
        DictValue.of("op", "clear", "args", none)));
    done("jobs", "batch", Value.list(Value.tuple(Value.of("shutdown"), none)));
    done("", "batch", Value.tuple(DictValue.of("object", "~temporary", "op", "clear", "args", none),
        DictValue.of("object", "stock", "op", "clear", "args", none)));
    done("orders", "batch", Value.of("malformed"));
    assertThat(lines()).containsExactly(WHO + "called clear on 'orders' through bridge",
        WHO + "called shutdown on 'jobs' through bridge", WHO + "called clear on 'stock' through bridge");
  }

  @Test
  void aLoopGetsSomeLinesAndACount() {
    for (int i = 0; i < AuditLog.MOST_REPEATS + 5; i++) {
      done("cache", "clear");
      done("go", "clear");
    }
    assertThat(lines()).hasSize(AuditLog.MOST_REPEATS);
    assertThat(asked).containsExactly("cache", "go");
    clock.pass(AuditLog.PERIOD_MS, () -> { });
    done("cache", "clear");
    assertThat(lines().subList(AuditLog.MOST_REPEATS, lines().size())).containsExactly(
        WHO + "called clear on 'cache' through bridge 5 more times within a minute",
        WHO + "called clear on 'cache' through bridge");
  }

  @Test
  void tooManyDifferentActsAreCounted() {
    for (int i = 0; i < AuditLog.MOST_ACTS + 3; i++) {
      done("cart/" + i, "drop");
    }
    audit.endPeriod();
    assertThat(lines()).hasSize(AuditLog.MOST_ACTS + 1).last().asString().contains("other acts", " 3 more times");
  }
}
