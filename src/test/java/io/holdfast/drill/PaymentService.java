package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.HostJvm;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The example's bank, which declines, fails and hangs. */
final class PaymentService {
  private final Operator operator;
  private Set<String> formerCharges = Set.of();
  private String url;

  PaymentService(Operator operator) {
    this.operator = operator;
  }

  /** Starts a bank with empty books, and returns its URL. */
  String start() throws Exception {
    List<String> java = HostJvm.java("-Xmx64m");
    java.set(java.indexOf("-cp") + 1, HostJvm.CLASS_PATH + File.pathSeparator + "tickets-1");
    url = operator.start(java, "tickets.Bank").awaitLine("http://");
    return url;
  }

  /** A restored service gets a new bank, because this one knows what happened after the backup. */
  void keepChargesForRestores() {
    formerCharges = charges(books());
  }

  void assertUnused() {
    assertThat(books()).as("the books of the bank").isEmpty();
  }

  /** Checks that exactly these orders are charged and not refunded. */
  void assertCharged(Set<String> confirmed) {
    Map<String, Object> books = books();
    confirmed.stream().filter(formerCharges::contains).forEach(order -> books.putIfAbsent(order, "charged"));
    assertThat(charges(books)).as("the charges without a refund").containsExactlyInAnyOrderElementsOf(confirmed);
  }

  private static Set<String> charges(Map<String, Object> books) {
    return books.keySet().stream().filter(order -> books.get(order).equals("charged")).collect(Collectors.toSet());
  }

  private Map<String, Object> books() {
    try (InputStream books = URI.create(url + "/books").toURL().openStream()) {
      return new JsonObject(new String(books.readAllBytes(), StandardCharsets.UTF_8)).getMap();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
