package tickets;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A payment service on a bad day. It declines every order whose key ends with 7. Of all other requests it fails some,
 * and does some without ever answering. {@code GET /books} says what has become of each order. It prints its URL.
 */
public class Bank {
  private static final String REFUNDED = "refunded";

  private final Map<String, Object> books = new TreeMap<>();
  private final Random luck = new Random(1);

  public static void main(String[] args) {
    int port = Vertx.vertx().createHttpServer().requestHandler(new Bank()::handle).listen(0, "127.0.0.1").await()
        .actualPort();
    System.out.println("http://127.0.0.1:" + port);
  }

  private void handle(HttpServerRequest request) {
    if (request.path().equals("/books")) {
      request.response().end(new JsonObject(books).encode());
      return;
    }
    String order = URLDecoder.decode(request.query(), StandardCharsets.UTF_8);
    boolean isRefund = request.path().equals("/refund");
    int dice = luck.nextInt(10);
    if (dice < 2) {
      request.response().setStatusCode(503).end();
    } else if (!isRefund && (order.endsWith("7") || REFUNDED.equals(books.get(order)))) {
      request.response().setStatusCode(402).end("the card was declined");
    } else {
      books.put(order, isRefund ? REFUNDED : "charged");
      if (dice > 3) {
        request.response().end("receipt-" + order);
      }
    }
  }
}
