package io.holdfast.bench.matrix;

import io.holdfast.bench.matrix.Subjects.Order;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the rounds that matrix.py asks for, one step at a time. The check of an answer is not part of the time. */
final class Driver {
  /** Makes the calls of the step with this number, and gives what is to be checked. */
  interface Step {
    Future<?> run(int number) throws Exception;
  }

  /** The steps of one interface. Making one may block. */
  interface Cells {
    Step ours(String feature, Input input) throws Exception;

    Step theirs(String feature, Input input) throws Exception;

    /** Where the steps run; null for the thread that reads the requests. */
    Context loop();

    /** The answers of the feature's steps, in the form in which this interface gets them. */
    default List<?> expected(String feature, Input input) {
      return switch (feature) {
        case "lock" -> List.of(true);
        case "search" -> input.pages();
        default -> input.values();
      };
    }
  }

  private final Step step;
  private final List<?> expected;
  private final Context loop;
  private int number;
  private long nanos;

  private Driver(Step step, List<?> expected, Context loop) {
    this.step = step;
    this.expected = expected;
    this.loop = loop;
  }

  /** Otherwise the threads of Vert.x and RMI would run on. */
  static void exitOnFailure() {
    Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
      failure.printStackTrace();
      System.exit(1);
    });
  }

  /** Ends the process with its input. A request without a cell gets the report. */
  static void serve(Map<String, Input> inputs, Map<String, Cells> interfaces, Supplier<JsonObject> report)
      throws Exception {
    Map<String, Driver> drivers = new HashMap<>();
    for (Scanner lines = new Scanner(System.in); lines.hasNextLine();) {
      String[] words = lines.nextLine().split(" "); // feature, interface, size, side, seconds
      if (words.length == 1) {
        System.out.println(report.get());
        continue;
      }
      String name = String.join(" ", List.of(words).subList(0, 4));
      if (!drivers.containsKey(name)) {
        Cells cells = interfaces.get(words[1]);
        Input input = inputs.get(words[2]);
        Step step = words[3].equals("ours") ? cells.ours(words[0], input) : cells.theirs(words[0], input);
        drivers.put(name, new Driver(step, cells.expected(words[0], input), cells.loop()));
      }
      System.out.println(drivers.get(name).round(Double.parseDouble(words[4])));
    }
    System.exit(0);
  }

  /** Runs the action on the loop, to which the listeners and consumers that it registers then belong, and waits. */
  static <T> T on(Context loop, Supplier<Future<T>> action) {
    return Future.<T>future(done -> loop.runOnContext(_ -> action.get().onComplete(done))).await();
  }

  private JsonObject round(double seconds) throws Exception {
    long end = System.nanoTime() + (long) (seconds * 1e9);
    int first = number;
    nanos = 0;
    if (loop == null) {
      do {
        long start = System.nanoTime();
        count(start, step.run(number).await());
      } while (System.nanoTime() < end);
    } else {
      on(loop, () -> Future.<Void>future(done -> next(end, done)));
    }
    return JsonObject.of("steps", number - first, "seconds", nanos / 1e9);
  }

  private void next(long end, Promise<Void> done) {
    long start = System.nanoTime();
    try {
      step.run(number).map(answer -> count(start, answer) < end).onComplete(goesOn -> {
        if (goesOn) {
          next(end, done);
        } else {
          done.complete();
        }
      }, done::fail);
    } catch (Exception failure) {
      done.fail(failure);
    }
  }

  /** Returns the time at which the answer came. */
  private long count(long start, Object answer) {
    long now = System.nanoTime();
    nanos += now - start;
    Object wanted = Input.at(expected, number++);
    if (!(wanted instanceof Order order && answer instanceof Order other ? order.hasContentsOf(other)
        : wanted.equals(answer))) {
      throw new IllegalStateException("a wrong answer: %.300s, and not %.300s".formatted(answer, wanted));
    }
    return now;
  }

  /** A listener for steps that run on one loop. */
  static final class Ear {
    private Promise<Object> heard;

    void hear(Object event) {
      heard.complete(event);
    }

    /** Gives the event that the call causes, once the call has been answered too. */
    Future<Object> after(Function<Object, Future<?>> call, Object argument) {
      Promise<Object> next = heard = Promise.promise();
      return call.apply(argument).compose(_ -> next.future());
    }
  }
}
