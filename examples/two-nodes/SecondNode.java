import com.hazelcast.config.FileSystemXmlConfig;
import io.holdfast.client.SharedObjects;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;

/** Joins the cluster without a host, calls the employee on the first node, and leaves. */
public class SecondNode {
  public interface EmployeeView {
    Future<Long> raiseSalary(int percent);
  }

  public static void main(String[] args) throws Exception {
    System.setProperty("hazelcast.logging.type", "slf4j");
    var hazelcast = new HazelcastClusterManager(new FileSystemXmlConfig("cluster.xml"));
    Vertx vertx = Vertx.builder().withClusterManager(hazelcast).buildClustered().await();

    SharedObjects.connect(vertx)
        .compose(objects -> objects.existing(EmployeeView.class, "bob").raiseSalary(10))
        .onSuccess(System.out::println)
        .onFailure(Throwable::printStackTrace)
        .onComplete(done -> vertx.close());
  }
}
