import io.holdfast.client.SharedObjects;
import io.vertx.core.Vertx;
import java.nio.file.Path;

public class Put {
  public record Job(int number) {}

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    SharedObjects.connect(vertx, args[0], Path.of("data/authkey"))
        .compose(objects -> objects.queue("jobs", Job.class).put(new Job(7)))
        .onFailure(Throwable::printStackTrace)
        .onComplete(done -> vertx.close());
  }
}
