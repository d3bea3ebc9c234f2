import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Sends the requests of a file to a book, which is stored in ./order-book-journal, and prints what comes of them. */
public class Exchange {
  private static final int IN_FLIGHT = 256;
  private static final int MOST_ORDERS = 10_000_000; // each is a key, and a host takes a million by default

  public static void main(String[] args) throws IOException {
    Vertx vertx = Vertx.vertx();
    try (Stream<String> requests = Files.lines(Path.of(args[0]))) {
      Host.start(vertx, new HostOptions().setData(Path.of("order-book-journal")).setMaxObjects(MOST_ORDERS)).await();
      SharedObjects objects = SharedObjects.connect(vertx).await().throwing(Rejected.class);
      vertx.deployVerticle(SharedVerticle.perKey("order", Order.class, _ -> new Order()).reading("status")).await();
      vertx.deployVerticle(SharedVerticle.perKey("book", Book.class,
              (symbol, self) -> new Book(self, id -> objects.actor(Order.View.class, symbol + ":" + id)))
          .reading("status"), new DeploymentOptions().setThreadingModel(ThreadingModel.VIRTUAL_THREAD)).await();

      Book.View book = objects.actor(Book.View.class, "ACME");
      Deque<Future<List<String>>> answers = new ArrayDeque<>();
      requests.forEach(request -> { // the book runs one client's calls in their order
        answers.add(send(book, request.split(" ")).recover(why -> why instanceof Rejected
            ? Future.succeededFuture(List.of(request + ": " + why.getMessage())) : Future.failedFuture(why)));
        if (answers.size() == IN_FLIGHT) {
          answers.remove().await().forEach(System.out::println);
        }
      });
      answers.forEach(answer -> answer.await().forEach(System.out::println));
    } finally {
      vertx.close().await();
    }
  }

  private static Future<List<String>> send(Book.View book, String[] words) {
    String id = words[1];
    return switch (words[0]) {
      case "cancel" -> book.cancel(id).map(List.of());
      case "show" -> book.status(id).map(order -> List.of(
          id + " has " + order.open() + " open, and " + order.filled() + " filled for " + order.cents()));
      default -> trade(book, words).map(trades -> trades.stream()
          .map(trade -> id + " trades " + trade.shares() + " at " + trade.price() + " with " + trade.with()).toList());
    };
  }

  private static Future<List<Book.Trade>> trade(Book.View book, String[] words) {
    long shares = Long.parseLong(words[2]);
    long price = Long.parseLong(words[4]);
    if (words[0].equals("amend")) {
      return book.amend(words[1], shares, price);
    }
    Order.Side side = Order.Side.valueOf(words[0].toUpperCase(Locale.ROOT));
    return words[words.length - 1].equals("fill-or-kill") ? book.fillOrKill(words[1], side, shares, price)
        : book.place(words[1], side, shares, price);
  }
}
