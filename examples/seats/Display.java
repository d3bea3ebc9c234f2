import io.holdfast.client.SharedObjects;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

public class Display {
  public interface SeatsView {
    Future<List<String>> held();
    Future<Void> onFree(Consumer<String> listener);
  }

  static final Consumer<String> LISTENER = seat -> System.out.println(seat + " is free");

  static void follow(Vertx vertx, SeatsView seats) {
    seats.onFree(LISTENER).compose(added -> seats.held())
        .onSuccess(held -> System.out.println("held: " + held))
        .onFailure(why -> vertx.setTimer(1000, due -> follow(vertx, seats)));
  }

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    SharedObjects objects = SharedObjects.connect(vertx, args[0], Path.of(args[1])).await();
    SeatsView seats = objects.existing(SeatsView.class, "seats");
    objects.onListenerNotice(notice -> follow(vertx, seats));
    follow(vertx, seats);
  }
}
