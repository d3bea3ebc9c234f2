import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.types.SharedList;
import io.vertx.core.Vertx;

/** Keeps objects of an ordinary immutable class in a shared list. */
public class EmployeeExample {
  public static final class Employee {
    private final String name;
    private final double salary;

    public Employee(String name, double salary) {
      this.name = name;
      this.salary = salary;
    }

    public String getName() {
      return name;
    }

    public double getSalary() {
      return salary;
    }

    public Employee raised(int percent) {
      return new Employee(name, salary + salary * percent / 100);
    }
  }

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    try {
      System.out.println(run(vertx));
    } finally {
      vertx.close();
    }
  }

  public static String run(Vertx vertx) {
    Host.start(vertx, new HostOptions()).await();
    SharedList<Employee> staff = SharedObjects.connect(vertx).await().list("staff", Employee.class);
    staff.append(new Employee("ann", 2000)).await();
    staff.append(new Employee("bob", 1000)).await();

    Employee bob;
    do {
      bob = staff.get(1).await();                                      // a copy
    } while (!staff.compareAndSet(1, bob, bob.raised(10)).await());    // again if another client was faster

    bob = staff.get(1).await();
    return bob.getName() + " earns " + bob.getSalary();
  }
}
