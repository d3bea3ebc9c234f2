import static org.junit.jupiter.api.Assertions.assertEquals;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.testing.DurableKit;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class EmployeeTest {
  public interface EmployeeView {
    Future<Long> raiseSalary(int percent);
  }

  @Test
  void aRestoredEmployeeBehavesAsALocalOne() {
    DurableKit kit = DurableKit.of(vertx -> SharedVerticle.durable("bob", Employee.class, Employee::new)
        .listenerRemoval(Employee.class, "removeListener"));
    kit.call("raiseSalary", 10).randomCalls(50, 1);
    assertEquals(List.of(), kit.verify());   // no warnings
  }

  @Test
  void bobKeepsHisSalaryThroughARestart(Vertx vertx, @TempDir Path data) {
    vertx.deployVerticle(SharedVerticle.durable("bob", Employee.class, Employee::new)
        .listenerRemoval(Employee.class, "removeListener")).await();

    assertEquals(1100, raiseOnANewHost(vertx, data));
    assertEquals(1210, raiseOnANewHost(vertx, data));   // a new Employee, with the stored fields
  }

  private static long raiseOnANewHost(Vertx vertx, Path data) {
    Host host = Host.start(vertx, new HostOptions().setData(data)).await();
    return SharedObjects.connect(vertx)
        .compose(objects -> objects.existing(EmployeeView.class, "bob").raiseSalary(10))
        .eventually(host::stop)
        .await();
  }
}
