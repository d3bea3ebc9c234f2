package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Sale;
import io.holdfast.client.SharedObjects;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Each stream flows and ends in each version of HTTP that a proxy may speak. */
class EventStreamTest extends HttpHost {
  private Sale sale;

  @BeforeAll
  void deploy() {
    await(vertx().deployVerticle(Actors.of(Sale.SaleActor.class)));
    sale = await(SharedObjects.connect(vertx())).actor(Sale.class, "1");
  }

  @Test
  void streamsFlowAndEndWhenTheHostStops() throws IOException {
    HttpEntrance http = entrance(options());
    String cookie = stranger(http).signedIn().cookie();
    List<BufferedReader> streams = new ArrayList<>();
    for (String path : List.of("/api/live", "/api/states/sale%2F1/live")) {
      for (String version : List.of("1.0", "1.0\r\nConnection: keep-alive", "1.1\r\nConnection: close")) {
        Socket socket = new Socket("127.0.0.1", http.port());
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(("GET " + path + " HTTP/" + version + "\r\nHost: 127.0.0.1:" + http.port()
            + "\r\nCookie: " + cookie + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        streams.add(new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8)));
      }
    }
    assertThat(streams).allMatch(EventStreamTest::hasEvent);
    await(sale.place(1));
    assertThat(streams).allMatch(EventStreamTest::hasEvent);
    http.beginStop();
    for (BufferedReader stream : streams) {
      try (stream) {
        assertThat(stream.lines().toList()).doesNotContain("event: problem");
      }
    }
  }

  private static boolean hasEvent(BufferedReader stream) {
    return stream.lines().anyMatch("event: message"::equals);
  }
}
