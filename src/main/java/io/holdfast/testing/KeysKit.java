package io.holdfast.testing;

import io.holdfast.actor.Actors;
import io.holdfast.actor.KitTable;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.ObjectCall;
import io.holdfast.testing.DurableKit.Deployment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Tests several keys together, with their messages, reminders, tasks and entries. It needs no host.
 *
 * <pre>{@code
 * DurableKit.ofKeys(vertx -> SharedVerticle.perKey("account", Account.class, (key, self) -> new Account(self)))
 *     .call("account", "ann", "open", 100)
 *     .invariant("no money is lost", keys -> keys.of("account").stream()
 *         .mapToLong(key -> keys.read(Long.class, "account", key, "cents")).sum() == 100)
 *     .randomCalls(200, 1, List.of("ann", "bob"), Duration.ZERO, "account.transfer")
 *     .verify();
 * }</pre>
 *
 * <p>The kit collects steps, and {@link #verify} takes them with and without restarts. A restart follows each call,
 * each message and each moment at which reminders come, so it also falls between a commit and its messages. Answers,
 * stored data and messages to other objects must be the same with and without restarts.
 *
 * <p>All code runs on the test's thread, and tasks have no rates. The kit waits for the {@code Future} of a call or a
 * message, but that of a reminder or a task must not take real time. Not thread-safe.
 */
public final class KeysKit {
  private static final int STEPS_SHOWN = 20;

  private final List<Deployment> deployments;
  private final List<Consumer<KitTable>> additions = new ArrayList<>();
  private final List<Function<KeysRun, List<Step>>> parts = new ArrayList<>();
  private final Set<Long> seeds = new LinkedHashSet<>();

  /** What a rule can see. All messages are delivered by then, but a task may wait for its next attempt. */
  public interface Keys {
    /** The keys of this type that have stored something, sorted. */
    List<String> of(String type);

    /** Calls a method that changes nothing, by its Java name, and converts its result. */
    <R> R read(Class<R> result, String type, String key, String method, Object... arguments);

    /** The messages and requests to objects outside the kit, the earliest first. */
    List<ObjectCall> sent();

    /** The implementation that a deployment of {@code perKey} has given to {@code withTasks} for this type. */
    <T> T tasks(Class<T> type);

    /** The time on the kit's clock. It begins at midnight, UTC, on 1 January 2025. */
    Instant now();
  }

  private record Step(String text, Consumer<KeysRun> action) {
  }

  KeysKit(List<Deployment> deployments) {
    this.deployments = deployments;
  }

  /** Runs these actors beside the keys. The kit asks for them three times. */
  public KeysKit withActors(Supplier<Actors> actors) {
    additions.add(kit -> kit.add(actors.get()));
    return this;
  }

  /**
   * Plays an object outside the kit. Without a stub, it takes every message and refuses requests for a result.
   *
   * @param answer returns the result, or throws to refuse the call. It gets each call three times
   */
  public KeysKit stub(String object, Function<ObjectCall, ?> answer) {
    additions.add(kit -> kit.stub(object, answer));
    return this;
  }

  /**
   * Adds a call, and the delivery of all messages that follow from it. The method may throw.
   *
   * @param type the name of a deployment, or the type of an actor
   * @param method its Java name
   */
  public KeysKit call(String type, String key, String method, Object... arguments) {
    ScriptedCall call = KitScript.callOf(method, arguments, null, null);
    parts.add(run -> List.of(calling(run, type, key, call)));
    return this;
  }

  private static Step calling(KeysRun any, String type, String key, ScriptedCall call) {
    call.in(any.model(type)).check(call.arguments());
    return new Step(type + "/" + key + "." + call, run -> run.call(type, key, call));
  }

  /** Lets time pass. Each reminder and each retry of a task comes at its own time, after at least a millisecond. */
  public KeysKit advance(Duration time) {
    return add(advancing(time));
  }

  private static Step advancing(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("time cannot pass by " + time + "; give a duration that is not negative");
    }
    return new Step("advance(" + time + ")", run -> run.advance(time.toMillis()));
  }

  /**
   * Adds from 1 to 10,000 calls, with arguments as in {@link DurableKit#randomCalls}.
   *
   * @param keys the keys to call. They are also the values of all text arguments
   * @param longestPause about half of the calls are followed by a random pause of up to this time
   * @param methods each is a type and a Java name, such as {@code account.transfer}, or a type for all its methods
   */
  public KeysKit randomCalls(int count, long seed, List<String> keys, Duration longestPause, String... methods) {
    KitScript.requireCount(count);
    if (keys.isEmpty() || methods.length == 0 || longestPause.isNegative()) {
      throw new IllegalArgumentException("randomCalls needs a key, a method, and a pause that is not negative");
    }
    seeds.add(seed);
    parts.add(run -> {
      Random random = new Random(seed);
      RandomCalls calls = new RandomCalls(random, keys);
      List<Step> steps = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        List<String> name = List.of(calls.any(List.of(methods)).split("\\.", 2));
        steps.add(calling(run, name.getFirst(), calls.any(keys),
            calls.of(run.model(name.getFirst()), name.subList(1, name.size()), 1).getFirst()));
        if (longestPause.isPositive() && random.nextBoolean()) {
          steps.add(advancing(Duration.ofMillis(random.nextLong(longestPause.toMillis() + 1))));
        }
      }
      return steps;
    });
    return this;
  }

  /**
   * Adds a rule that must hold from here on: now, after each later step, and whenever reminders have come.
   *
   * @param rule returns false or throws if it is broken
   */
  public KeysKit invariant(String name, Predicate<Keys> rule) {
    return add(new Step("invariant(" + name + ")", run -> run.addInvariant(name, rule)));
  }

  /** As {@link #invariant}, for a rule that must hold only here. */
  public KeysKit check(String name, Predicate<Keys> rule) {
    return add(new Step("check(" + name + ")", run -> run.require(name, rule)));
  }

  private KeysKit add(Step step) {
    parts.add(run -> List.of(step));
    return this;
  }

  /**
   * Takes the steps.
   *
   * @return warnings, which are also logged: what differs even without restarts, methods that have only thrown, and
   *     messages and tasks that have failed
   * @throws AssertionError with the step, the steps before it and the seeds, if a rule is broken, a restart changes
   *     something, a host would refuse a call, or a reminder throws
   * @throws IllegalArgumentException if a host would refuse a class, or a call does not fit it
   */
  public List<String> verify() {
    List<KeysRun> runs;
    List<Step> steps;
    try {
      runs = Stream.of(false, true, false).map(restarts -> new KeysRun(deployments, additions, restarts)).toList();
      steps = parts.stream().flatMap(part -> part.apply(runs.getFirst()).stream()).toList();
    } catch (HoldfastException unfit) {
      throw new IllegalArgumentException(unfit.getMessage(), unfit);
    }
    for (int i = 0; i < steps.size(); i++) {
      KeysRun current = null;
      try {
        for (KeysRun run : runs) {
          current = run;
          steps.get(i).action.accept(run);
        }
        current = runs.get(1);
        current.requireSameAs(runs.getFirst(), runs.getLast());
      } catch (KitFailure failure) {
        throw new AssertionError("step " + (i + 1) + ", " + steps.get(i).text + ", fails " + current + ": "
            + failure.getMessage() + (i == 0 ? "" : "\n  the steps before: " + (i > STEPS_SHOWN ? "…, " : "")
                + steps.subList(Math.max(0, i - STEPS_SHOWN), i).stream().map(Step::text)
                    .collect(Collectors.joining(", "))) + (seeds.isEmpty() ? "" : "\n  seeds: " + seeds),
            failure.getCause());
      }
    }
    List<String> warnings = runs.get(1).warnings();
    warnings.forEach(LoggerFactory.getLogger(DurableKit.class)::warn);
    return warnings;
  }
}
