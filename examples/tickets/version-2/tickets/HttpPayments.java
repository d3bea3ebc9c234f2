package tickets;

import io.holdfast.actor.DoNotRetry;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

/** Calls the {@link Bank} whose URL is in the system property {@code tickets.bank}. Its methods block. */
public class HttpPayments implements Payments {
  private final HttpClient client = HttpClient.newHttpClient();

  @Override
  public Receipt charge(String order, BigDecimal fee, BigDecimal amount) {
    return new Receipt(post("/charge", order, amount.add(fee).toPlainString()));
  }

  @Override
  public void refund(String order) {
    post("/refund", order, "");
  }

  private String post(String path, String order, String body) {
    URI uri = URI.create(System.getProperty("tickets.bank") + path + "?"
        + URLEncoder.encode(order, StandardCharsets.UTF_8));
    HttpResponse<String> response;
    try {
      response = client.send(HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
          HttpResponse.BodyHandlers.ofString());
    } catch (IOException | InterruptedException e) { // the host interrupts an attempt at its time limit
      throw new IllegalStateException("the bank has not answered", e);
    }
    return switch (response.statusCode()) {
      case 200 -> response.body();
      case 402 -> throw new DoNotRetry(response.body());
      default -> throw new IllegalStateException("the bank says " + response.statusCode());
    };
  }
}
