package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.cli.NodeProgram;
import io.holdfast.client.SharedObjects;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.kit.Closing;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.Value;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import io.vertx.tracing.opentelemetry.OpenTelemetryTracingFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The span and the baggage of a caller reach the method that it calls. */
class CallersContextTest {
  private static final String KEY = "the key of traced clients";
  private static final String PARENT = "00-0123456789abcdef0123456789abcdef-00000000000000aa-01";

  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
  private final OpenTelemetrySdk sdk = OpenTelemetrySdk.builder()
      .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(exporter)).build())
      .setPropagators(ContextPropagators.create(TextMapPropagator.composite(W3CTraceContextPropagator.getInstance(),
          W3CBaggagePropagator.getInstance()))).build();
  @Closing
  private final Vertx traced = Vertx.builder().withTracer(new OpenTelemetryTracingFactory(sdk)).build();
  @Closing
  private final Vertx untraced = Vertx.vertx();
  private final Span span = sdk.getTracer("shop").spanBuilder("request").startSpan();
  private final Context request = Context.root().with(span).with(Baggage.builder().put("tenant", "acme").build());
  private Host host;
  private String bridge;

  public static class TenantDesk {
    public String tenant() {
      return Baggage.current().getEntryValue("tenant");
    }

    public void refuse() {
      throw new ReplyException(ReplyFailure.RECIPIENT_FAILURE, 42, "no room for " + tenant());
    }
  }

  @BeforeEach
  void start() {
    host = await(Host.start(traced, new HostOptions()));
    await(host.deployPlain("desk", new TenantDesk()));
    bridge = "127.0.0.1:" + await(Bridge.start(host, new BridgeOptions(KEY.getBytes(StandardCharsets.UTF_8))
        .setAddress("127.0.0.1", 0))).port();
  }

  private void checkThread(Vertx client, SpanKind ofChild) {
    SharedObjects objects = await(SharedObjects.connect(client, bridge, KEY));
    assertThat(await(request.wrapSupplier(() -> objects.call("desk", "tenant")).get())).isEqualTo(Value.of("acme"));
    until("a child of the span", () -> exporter.getFinishedSpanItems().stream().anyMatch(each ->
        each.getKind() == ofChild && each.getParentSpanId().equals(span.getSpanContext().getSpanId())));
    assertThat(await(objects.call("desk", "tenant"))).isEqualTo(Value.none());
  }

  @Test
  void anOrdinaryThreadSendsItsSpanAndBaggageWithOrWithoutATracer() {
    checkThread(traced, SpanKind.CLIENT);
    checkThread(untraced, SpanKind.SERVER);
  }

  @Test
  void aQueueKeepsNoBaggage() {
    SharedQueue<String> jobs = await(SharedObjects.connect(traced)).queue("jobs", String.class);
    await(request.wrapSupplier(() -> jobs.putNowait("red")).get());
    assertThat(await(jobs.traceOf(await(jobs.lease(60_000, Wait.none())).id()))).containsOnlyKeys("traceparent");
  }

  @Test
  void theEventBusCarriesBaggageUpToItsLimit() {
    assertThat(Stream.of("tenant=acme", "tenant=acme,more=" + "x".repeat(8_192)).map(baggage -> await(traced.eventBus()
        .<JsonObject>request("holdfast.object.desk", JsonObject.of("op", "tenant"), new DeliveryOptions()
            .addHeader("traceparent", PARENT).addHeader("baggage", baggage))).body().getString("result")))
        .containsExactly("acme", null);
  }

  @Test
  void httpCarriesBaggageAndShowsNoFieldsOfAnException() throws Exception {
    HttpEntrance http = await(HttpEntrance.start(host, new HttpOptions(KEY.getBytes(StandardCharsets.UTF_8))
        .setAddress("127.0.0.1", 0)));
    String cookie = post(http, "session", JsonObject.of("op", "once", "token", http.newLink()), "Accept", "*/*")
        .headers().firstValue("set-cookie").orElseThrow().split(";")[0];
    assertThat(post(http, "objects/desk/refuse", JsonObject.of(), "Cookie", cookie, "traceparent", PARENT, "baggage",
        "tenant=acme").body()).contains("no room for acme").doesNotContain("failure_code");
  }

  private static HttpResponse<String> post(HttpEntrance http, String path, JsonObject body, String... headers)
      throws Exception {
    return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build().send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + http.port() + "/api/" + path)).headers(headers)
            .header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body.encode()))
            .build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void nodeSendsBaggage() throws Exception {
    assertThat(NodeProgram.run("--input-type=module", "-e", """
        const { connect } = await import('./clients/node/index.js');
        const [at, key, traceparent] = process.argv.slice(1);
        const trace = headers => Object.assign(headers, { traceparent, baggage: 'tenant=acme' });
        const holdfast = await connect(at, { key, trace });
        console.log(await (await holdfast.find('desk')).tenant());
        await holdfast.close();
        """, bridge, KEY, PARENT)).containsExactly("acme");
  }
}
