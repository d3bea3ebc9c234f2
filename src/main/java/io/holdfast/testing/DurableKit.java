package io.holdfast.testing;

import io.holdfast.host.SharedVerticle;
import io.vertx.core.Vertx;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/**
 * Tests that a class works as a {@linkplain SharedVerticle#durable durable object}. It needs no host, no port and no
 * particular test framework.
 *
 * <pre>{@code
 * DurableKit kit = DurableKit.of(vertx -> SharedVerticle.durable("bob", Employee.class, Employee::new));
 * kit.call("raiseSalary", 10).randomCalls(50, 1);
 * assertEquals(List.of(), kit.verify());
 * }</pre>
 *
 * <p>The kit collects calls, and {@link #verify} makes them: on a local instance, and on one that is stored and
 * restored after every call. It then restores each of those states in a new JVM, where hash codes and static fields
 * differ. The answers and the stored fields must be the same everywhere.
 *
 * <p>Arguments and results are converted as on a host. Listeners and proxies cannot be arguments. Not thread-safe.
 */
public final class DurableKit {
  private final KitScript script;

  /**
   * Makes the deployment, in each JVM. A lambda may use only serializable values of the test, and none of its fields.
   */
  @FunctionalInterface
  public interface Deployment extends Serializable {
    /** @param vertx belongs to the kit, and is for classes that have timers */
    SharedVerticle on(Vertx vertx);
  }

  private DurableKit(KitScript script) {
    this.script = script;
  }

  /**
   * A kit for a durable object, for a singleton with a {@code StateForm}, or for the key "1" of
   * {@link SharedVerticle#perKey}. There a method that throws changes nothing, so the local instance is then made anew
   * and gets the earlier calls again. A class with a {@code Self} needs {@link #ofKeys}.
   */
  public static DurableKit of(Deployment deployment) {
    return new DurableKit(new KitScript(Objects.requireNonNull(deployment, "deployment")));
  }

  /**
   * A kit for all keys of these deployments of {@link SharedVerticle#perKey}, with their messages, reminders and tasks.
   * It makes each deployment three times, so each lambda should make its own implementations of tasks.
   */
  public static KeysKit ofKeys(Deployment... deployments) {
    return new KeysKit(List.of(deployments));
  }

  /**
   * Adds a call. It may throw, if it does so on both instances.
   *
   * @param method its Java name
   */
  public DurableKit call(String method, Object... arguments) {
    script.addCall(method, arguments);
    return this;
  }

  /**
   * Adds calls with random arguments. Those come from a few small numbers, texts and constants, so that keys repeat.
   *
   * @param seed the same seed gives the same calls
   * @param methods their Java names; a name that is given twice is called twice as often. If none are given, all
   *     methods whose arguments the kit can make, except {@code close}
   * @throws IllegalArgumentException unless the count is between 1 and 10,000
   */
  public DurableKit randomCalls(int count, long seed, String... methods) {
    script.addRandomCalls(count, seed, List.of(methods));
    return this;
  }

  /**
   * Waits for a timer or a thread of the class, by repeating a call until it returns the expected result. The durable
   * instance was restored before, so its {@code afterRestore} hook must have started that work again.
   *
   * @param limit how long each instance may take
   * @param method the Java name of a method that changes nothing
   */
  public DurableKit until(Duration limit, Object expected, String method, Object... arguments) {
    script.addWait(limit, expected, method, arguments);
    return this;
  }

  /**
   * Makes the calls, and blocks until they are compared. The new JVM takes a second or two.
   *
   * @return what the kit could not compare, such as answers that depend on the time. It is also logged
   * @throws AssertionError with the call or the path of the field that differs, or with the reason why a host would
   *     refuse the class or a call. That lists all fields that need a declaration by then
   * @throws IllegalArgumentException if a call does not fit the class, or the deployment cannot be sent to a new JVM
   */
  public List<String> verify() {
    return verifyAll(List.of(this));
  }

  /** As {@link #verify}, with one new JVM for all kits. The error lists each kit that has failed. */
  public static List<String> verifyAll(List<DurableKit> kits) {
    return RestoreCheck.verify(kits.stream().map(DurableKit::script).toList());
  }

  /**
   * For tests that make the same calls on a host.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public KitScript script() {
    return script;
  }
}
