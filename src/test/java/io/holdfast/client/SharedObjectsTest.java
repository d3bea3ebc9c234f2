package io.holdfast.client;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.kit.HostPerTest;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedCounter;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SharedObjectsTest extends HostPerTest {
  @Test
  void aProxyCallsItsObject() throws Exception {
    SharedCounter hits = objects.counter("hits");
    assertThat(await(hits.add())).isEqualTo(1);
    assertThat(await(hits.add(41))).isEqualTo(42);
    assertThat(await(objects.counter("hits").get())).isEqualTo(42);
    assertThat(await(objects.call("hits", "get"))).isEqualTo(Value.of(42));
  }

  @Test
  void oneOfManyCreatorsMakesTheObject() throws Exception {
    List<Future<io.holdfast.host.HostOperations.Created>> all = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      all.add(host.create("counter", "raced", DictValue.of()));
    }
    await(Future.all(all));
    assertThat(all.stream().filter(f -> f.result().created())).hasSize(1);
    assertThat(all.stream().map(f -> f.result().incarnation()).distinct()).hasSize(1);
  }

  @Test
  void anOptionThatDiffersIsRefused() throws Exception {
    await(host.create("counter", "from-five", DictValue.of("value", 5)));
    assertThat(await(objects.counter("from-five").get())).isEqualTo(5);
    assertThat(failureOf(host.create("counter", "from-five", DictValue.of("value", 6))))
        .isInstanceOf(WrongType.class).hasMessageContaining("value=5, not 6");
    assertThat(failureOf(host.create("counter", "x", DictValue.of("size", 6))))
        .isInstanceOf(BadArguments.class).hasMessageContaining("no parameter 'size'").hasMessageContaining("[value]");
    assertThat(failureOf(host.create("cuonter", "x", DictValue.of())))
        .isInstanceOf(BadArguments.class).hasMessageContaining("counter");
  }

  @Test
  void callsThatDoNotFitAreRefusedWithWhatIsAllowed() throws Exception {
    SharedCounter hits = objects.counter("hits");
    await(hits.add());
    assertThat(failureOf(objects.call("hits", "ad"))).isInstanceOf(NoSuchOperation.class)
        .hasMessageContaining("compare_and_set");
    assertThat(failureOf(objects.call("hits", "add", "one"))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("'amount' takes a whole number of 64 bits, not str 'one'");
    assertThat(failureOf(objects.call("hits", "add", 1, 2))).isInstanceOf(BadArguments.class);
    assertThat(failureOf(objects.call("nobody", "add"))).isInstanceOf(NoSuchObject.class);
    assertThat(failureOf(hits.add(Long.MAX_VALUE))).isInstanceOfSatisfying(Failed.class,
        failed -> assertThat(failed.type()).isEqualTo("OverflowError"));
  }

  @Test
  void aNullWhereSomethingIsNeededIsRefusedWithTheNameOfTheArgument() throws Exception {
    assertThat(failureOf(objects.queue("jobs", String.class).get((Wait) null))).isInstanceOf(BadArguments.class)
        .hasMessage("queue.get: 'wait' is null; to wait for ever, pass Wait.forever()");
    assertThatThrownBy(() -> objects.counter(null)).hasMessageContaining("'name' is null");
    assertThatThrownBy(() -> objects.existing(EmployeeView.class, null)).hasMessageContaining("'name' is null");
  }

  @Test
  void whatIsInAnotherJvmIsMissedWithTheWayThere() throws Exception {
    assertThat(failureOf(objects.call("apples", "size"))).isInstanceOf(NoSuchObject.class)
        .hasMessageContaining("this JVM, which is not connected to any other")
        .hasMessageContaining("SharedObjects.connect(vertx, \"host:7870\", key)");
  }

  @Test
  void aDroppedObjectIsGoneForPinnedProxiesAndItsNameIsFree() throws Exception {
    SharedCounter old = objects.counter("short-lived");
    await(old.add(7));
    SharedCounter pinned = objects.pinned(old);
    assertThat(await(pinned.get())).isEqualTo(7);
    await(objects.drop("short-lived"));
    assertThat(failureOf(pinned.get())).isInstanceOf(ObjectGone.class);
    assertThat(await(objects.counter("short-lived").add())).isEqualTo(1);
    assertThat(failureOf(pinned.get())).isInstanceOf(ObjectGone.class);
    assertThat(await(old.get())).isEqualTo(1);
  }

  @Test
  void describeSaysWhatTheObjectIs() throws Exception {
    await(objects.counter("hits").add(3));
    Map<Value, Value> description = await(objects.describe("hits")).entries();
    assertThat(description).containsEntry(Value.of("type"), Value.of("counter"))
        .containsEntry(Value.of("value"), Value.of(3))
        .containsEntry(Value.of("facts"), Value.of(1)).containsEntry(Value.of("durability"), Value.of("memory"));
  }

  public static class Employee {
    private double salary = 1000;
    private boolean raising;

    public double raise(int percent) {
      salary += salary * percent / 100;
      return salary;
    }

    public Future<Boolean> slowly(boolean fail) {
      if (raising) {
        return Future.failedFuture("interleaved");
      }
      raising = true;
      Promise<Boolean> later = Promise.promise();
      Vertx.currentContext().owner().setTimer(5, fired -> {
        raising = false;
        if (fail) {
          later.fail(new IllegalStateException("no budget"));
        } else {
          later.complete(true);
        }
      });
      return later.future();
    }
  }

  interface EmployeeView {
    Future<Double> raise(int percent);

    Future<Boolean> slowly(boolean fail);
  }

  @Test
  void aPlainClassIsSharedAndItsOperationsNeverInterleave() throws Exception {
    await(host.deployPlain("bob", new Employee()));
    EmployeeView bob = objects.existing(EmployeeView.class, "bob");
    assertThat(await(bob.raise(10))).isEqualTo(1100.0);
    List<Future<Boolean>> all = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      all.add(bob.slowly(false));
    }
    await(Future.all(all));
    assertThat(failureOf(bob.slowly(true))).isInstanceOfSatisfying(Failed.class, failed -> {
      assertThat(failed.type()).isEqualTo("java.lang.IllegalStateException");
      assertThat(failed.remoteStack()).contains("slowly");
    });
    assertThat(failureOf(host.deployPlain("bob", new Employee()))).isInstanceOf(WrongType.class);
  }

  @Test
  void aProxyWhoseObjectWasNotThereFindsItWhenItIs() throws Exception {
    EmployeeView late = objects.existing(EmployeeView.class, "late");
    assertThat(failureOf(late.raise(10))).isInstanceOf(NoSuchObject.class);
    await(host.deployPlain("late", new Employee()));
    assertThat(await(late.raise(10))).isEqualTo(1100.0);
  }

  @Test
  void aListingHasPages() throws Exception {
    for (int i = 0; i < 25; i++) {
      await(objects.counter("page-" + (char) ('a' + i)).add());
    }
    await(objects.counter("other").add());
    List<String> names = new ArrayList<>();
    String after = "";
    int pages = 0;
    do {
      var page = await(objects.host().list("page-", "counter", after, 10));
      page.objects().forEach(listed -> names.add(listed.name()));
      after = page.next().orElse(null);
      pages++;
    } while (after != null);
    assertThat(pages).isEqualTo(3);
    assertThat(names).hasSize(25).isSorted().doesNotContain("other");
  }
}
