package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.UsersFile;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reference grants nothing. */
class ReferenceAccessTest extends BridgeUsers {
  private static final String KEY = "the-key-of-ana-in-these-tests";

  public interface Safe {
    Future<Integer> open();
  }

  public static class Clerk {
    private int opened;

    public int open() {
      return ++opened;
    }

    public Future<Integer> use(List<Safe> safes) {
      return safes.get(0).open();
    }

    public Object echo(Object any) {
      return any;
    }

    public Safe drawer() {
      return () -> Future.succeededFuture(open());
    }

    public void greet(Handler<String> listener) {
      listener.handle("hello");
    }
  }

  public interface ClerkView {
    Future<Void> greet(Handler<String> listener);

    Future<Safe> drawer();
  }

  private SharedObjects trusted;
  private RefValue safe;

  @BeforeAll
  void deploy() {
    await(host().deployPlain("clerk", new Clerk()));
    safe = new RefValue("safe", "clerk", await(host().deployPlain("safe", new Clerk())).incarnation());
    trusted = await(SharedObjects.connect(vertx()));
  }

  private SharedObjects ana(Permission... permissions) {
    users.replace(UsersFile.EMPTY.with(UserEntry.of("ana", new UserKey(KEY), Optional.empty())
        .withPermissions(List.of(permissions))));
    return await(SharedObjects.connect(vertx(), BridgeAddress.of("127.0.0.1:" + bridge().port(), KEY).withUser("ana")));
  }

  @ParameterizedTest
  @CsvSource({"echo,false", "reads,false", "open:x,false", "open,true", "own-operations,true", "*,true"})
  void whoPassesAProxyMustBeAllowedToCallItsMethods(String operation, boolean isAllowed) {
    SharedObjects ana = ana(permission("clerk", "", "*"), permission("safe", "", operation));
    for (Value passed : List.of(safe, await(trusted.call("safe", "drawer")))) {
      Future<Value> used = ana.call("clerk", "use", List.of(passed));
      if (isAllowed) {
        assertThat(await(used).truth()).isTrue();
      } else {
        assertThat(failureOf(used)).isInstanceOf(Denied.class).hasMessageContaining("may not pass 'safe");
      }
      assertThat(await(ana.call("clerk", "echo", passed))).as("a reference as mere data").isEqualTo(passed);
    }
    await(ana.close());
  }

  @Test
  void aListenerNeedsNoFurtherPermissionButAQueueDoes() {
    SharedObjects ana = ana(permission("clerk", "", "find", "greet"), permission("hers", "", "put"));
    Promise<String> heard = Promise.promise();
    await(ana.existing(ClerkView.class, "clerk").greet(heard::complete));
    assertThat(await(heard.future())).isEqualTo("hello");
    assertThat(failureOf(ana.call("clerk", "greet", trusted.queue("his")))).isInstanceOf(Denied.class);
    await(ana.call("clerk", "greet", trusted.queue("hers")));
    assertThat(await(trusted.queue("hers").get()).toString()).contains("hello");
    assertThat(failureOf(ana.call("safe", "$events", "", 0))).isInstanceOf(Denied.class);
    await(ana.close());
  }

  @ParameterizedTest
  @CsvSource({"reads,false", "open,true", "own-operations,true"})
  void aChildHasThePermissionsOfItsParent(String operation, boolean isAllowed) {
    SharedObjects ana = ana(permission("clerk", "clerk", "find", "drawer", operation));
    Future<Integer> opened = await(ana.existing(ClerkView.class, "clerk").drawer()).open();
    assertThat(await(opened.map(true).otherwise(failure -> !(failure instanceof Denied)))).isEqualTo(isAllowed);
    assertThat(failureOf(ana.at(Safe.class, (RefValue) await(trusted.call("safe", "drawer"))).open()))
        .isInstanceOf(Denied.class);
    await(ana.close());
  }
}
