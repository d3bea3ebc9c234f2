import io.holdfast.client.SharedObjects;
import io.holdfast.host.Cluster;
import io.holdfast.host.ClusterOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;

/** Shares an ordinary class between two Hazelcast nodes: one node has the object, and the other calls it. */
public class ThermometerNode {
  public static class Thermometer {
    public double measure() {
      return 21.5;
    }
  }

  /** The methods of the object, which return Futures here. */
  public interface ThermometerView {
    Future<Double> measure();
  }

  public static void main(String[] args) throws Exception {
    byte[] secret = Files.readString(Path.of(args[1])).strip().getBytes();
    Vertx vertx = Cluster.join(new ClusterOptions("127.0.0.1", 0, secret).addSeed(args[0])).await();
    System.out.println(args.length > 2 && args[2].equals("read") ? read(vertx) : share(vertx));
  }

  public static String share(Vertx vertx) {
    Host host = Host.start(vertx, new HostOptions()).await();
    host.deployPlain("hall", new Thermometer()).await();                          // lives in this program
    SharedObjects objects = SharedObjects.connect(vertx).await();
    return "node " + objects.counter("nodes").add(1).await() + " shares hall";    // the counter lives in the cluster
  }

  public static String read(Vertx vertx) {
    SharedObjects objects = SharedObjects.connect(vertx).await();
    return "hall has " + objects.existing(ThermometerView.class, "hall").measure().await();
  }
}
