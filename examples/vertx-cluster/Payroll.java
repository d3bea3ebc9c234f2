import io.holdfast.host.SharedVerticle;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/** Runs on the first node, and shares an employee. */
public class Payroll extends VerticleBase {
  /** Needs no locks: its verticle runs one operation at a time. */
  public static class Employee {
    private double salary = 1000;

    public double raise(int percent) {
      return salary += salary * percent / 100;
    }
  }

  @Override
  public Future<?> start() {
    return vertx.deployVerticle(SharedVerticle.ofPlain("bob", new Employee()))
        .onSuccess(id -> System.out.println("node 1 has bob"));
  }
}
