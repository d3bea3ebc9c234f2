import com.hazelcast.config.FileSystemXmlConfig;
import io.holdfast.host.SharedVerticle;
import io.holdfast.server.HostVerticle;
import io.vertx.core.Vertx;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.nio.file.Path;

/** Runs a voter that stores its objects on disk, and shares an employee until the process is stopped. */
public class FirstNode {
  public static void main(String[] args) throws Exception {
    System.setProperty("hazelcast.logging.type", "slf4j");
    var hazelcast = new HazelcastClusterManager(new FileSystemXmlConfig("cluster.xml"));
    Vertx vertx = Vertx.builder().withClusterManager(hazelcast).buildClustered().await();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await())); // an orderly stop at SIGTERM

    vertx.deployVerticle(HostVerticle.voter(Path.of("target/bob"), 1).bridge("127.0.0.1:7870")).await();
    vertx.deployVerticle(SharedVerticle.durable("bob", Employee.class, Employee::new)
        .listenerRemoval(Employee.class, "removeListener")).await();
    System.out.println("bob is shared");
  }
}
