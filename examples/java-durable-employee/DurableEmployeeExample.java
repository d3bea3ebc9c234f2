import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.object.ObjectType;
import io.holdfast.value.DictValue;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Set;

/** Shares a plain class that describes its state. The host stores the state, so the next run continues with it. */
public class DurableEmployeeExample {
  @StateVersion(1)
  public static class Employee implements StateForm<Employee.State> {
    record State(double salary) {
    }

    private double salary = 1000;

    public double raise(int percent) {
      return salary += salary * percent / 100;
    }

    @Override
    public State state() {
      return new State(salary);
    }

    @Override
    public void restore(State state) {
      salary = state.salary();
    }
  }

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    Host.start(vertx, new HostOptions().setData(Path.of("employee-journal"))
            .addType(ObjectType.ofPlainClass("employee", Employee.class, Set.of())))
        .compose(host -> host.create("employee", "bob", DictValue.of()) // creates it in the first run only
            .compose(there -> SharedObjects.connect(vertx))
            .compose(objects -> objects.call("bob", "raise", 10))
            .eventually(host::stop)) // closes the journal
        .onSuccess(salary -> System.out.println("bob earns " + salary))
        .onFailure(Throwable::printStackTrace)
        .onComplete(done -> vertx.close());
  }
}
