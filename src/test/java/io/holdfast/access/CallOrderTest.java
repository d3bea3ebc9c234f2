package io.holdfast.access;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LocalManagers;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** The check of a user's permissions keeps the order of that user's calls. */
@LongTest
class CallOrderTest {
  @Closing
  private final LocalManagers cluster = new LocalManagers();

  @Test
  void noCallOvertakesOneWhosePermissionDependsOnTheTypeOfARemoteObject() {
    Vertx leader = cluster.join("a");
    await(Host.start(leader, new HostOptions().setJournal(new MemoryJournal())));
    await(await(SharedObjects.connect(leader)).counter("far").get());
    Host follower = await(Host.start(cluster.join("b"), new HostOptions().setJournal(new MemoryJournal())));
    List<NamePattern> far = List.of(new NamePattern("far"));
    UserEntry ann = UserEntry.of("ann", new UserKey("k".repeat(UserKey.LEAST)), Optional.empty()).withPermissions(
        List.of(new Permission(far, List.of("counter"), List.of("add")), new Permission(far, List.of(), List.of("get")),
            new Permission(far, List.of("dict"), List.of("set"))));
    Principal user = new Principal(new User(ann), null, new DenialLog(), "test", () -> { });
    BiFunction<String, Arguments, Future<Value>> calls = (operation, arguments) -> {
      PromisedCall call = new PromisedCall(CallTarget.of("far"), operation, arguments, Caller.anonymous());
      follower.router().call(call, user);
      return call.answer();
    };
    for (int round = 1; round <= 20; round++) {
      calls.apply("add", Arguments.positional(Value.of(1)));
      Future<Value> denied = calls.apply("set", Arguments.positional(Value.of(0)));
      assertThat(await(calls.apply("get", Arguments.none()))).isEqualTo(Value.of(round));
      assertThatThrownBy(() -> await(denied)).isInstanceOf(Denied.class);
    }
  }
}
