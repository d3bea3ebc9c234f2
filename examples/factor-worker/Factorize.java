import io.holdfast.client.SharedObjects;
import io.holdfast.client.worker.Workers;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Factorize.java HOST:PORT KEYFILE [NUMBER...] factorizes the numbers in all workers. Without numbers, it is one. */
public class Factorize {
  public record Factors(long number, List<Long> primes) {}

  static Factors factorize(long number) {
    List<Long> primes = new ArrayList<>();
    long rest = number;
    for (long divisor = 2; divisor <= rest / divisor; divisor++) {
      while (rest % divisor == 0) {
        primes.add(divisor);
        rest /= divisor;
      }
    }
    if (rest > 1) {
      primes.add(rest);
    }
    return new Factors(number, primes);
  }

  public static void main(String[] args) throws Exception {
    List<Long> numbers = Arrays.stream(args).skip(2).map(Long::valueOf).toList();
    Vertx vertx = Vertx.vertx();
    try {
      SharedObjects objects = SharedObjects.connect(vertx, args[0], Path.of(args[1])).await();
      if (numbers.isEmpty()) {
        Workers.attach(objects, "factoring").offer("factorize", Factorize::factorize).await();
        System.out.println("ATTACHED");
        Thread.currentThread().join(); // works until it is stopped
      } else {
        List<Factors> results = objects.pool("factoring").map("factorize", Factors.class, numbers).await();
        results.forEach(factors -> System.out.println(factors.number() + " = " + factors.primes()));
      }
    } finally {
      vertx.close();
    }
  }
}
