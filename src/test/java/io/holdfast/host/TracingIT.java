package io.holdfast.host;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Buyer;
import io.holdfast.actor.BuyerActor;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.tracing.opentelemetry.OpenTelemetryTracingFactory;
import java.io.File;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@ReleaseTest
@Tag("lane:objects") @Tag("actor") @Tag("host")
class TracingIT {
  private static final String KEY = "the key of traced clients";
  private static final String TRACE = "0123456789abcdef0123456789abcdef";
  private static final String PARENT = "00-" + TRACE + "-00000000000000aa-01";

  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
  private final OpenTelemetrySdk sdk = OpenTelemetrySdk.builder()
      .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(exporter)).build())
      .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance())).build();
  @Closing
  private final Vertx vertx = Vertx.builder().withTracer(new OpenTelemetryTracingFactory(sdk)).build();
  private Host host;
  private String bridge;
  private SharedQueue<String> jobs;

  @BeforeEach
  void start() {
    host = Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())).await();
    bridge = "127.0.0.1:" + Bridge.start(host, new BridgeOptions(KEY.getBytes(StandardCharsets.UTF_8))
        .setAddress("127.0.0.1", 0)).await().port();
    jobs = SharedObjects.connect(vertx, bridge, KEY).await().queue("jobs", String.class);
    jobs.size().await();
  }

  private SpanData span(String name) {
    return span(name, SpanKind.SERVER);
  }

  private SpanData span(String name, SpanKind kind) {
    Supplier<Optional<SpanData>> found = () -> exporter.getFinishedSpanItems().stream()
        .filter(span -> span.getName().equals(name) && span.getKind() == kind).findFirst();
    until("the span " + name, Duration.ofSeconds(30), () -> found.get().isPresent());
    return found.get().get();
  }

  private static HttpResponse<String> post(int port, String path, String body, String... headers) throws Exception {
    HttpResponse<String> answer = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build().send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).headers(headers)
            .POST(HttpRequest.BodyPublishers.ofString(body)).header("Content-Type", "application/json").build(),
        HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer;
  }

  private Future<?> send(String parent, String state, String operation, Object... arguments) {
    return vertx.eventBus().request("holdfast.object.jobs", JsonObject.of("op", operation, "args",
        JsonArray.of(arguments)), new DeliveryOptions().addHeader("traceparent", parent)
        .addHeader("tracestate", state));
  }

  private Map<String, String> traceOfNext() {
    return jobs.lease(60_000, Wait.none()).compose(job -> jobs.traceOf(job.id())).await();
  }

  /** Runs a script of src/test/python with OpenTelemetry, which it installs there. @return what it prints */
  private List<String> runPython(String script, Path packages) throws Exception {
    PythonScript.Interpreter python = PythonScript.assumeForClient();
    assumeTrue(new ProcessBuilder(python.program().toString(), "-m", "pip", "install", "--quiet", "--target",
        packages.toString(), "opentelemetry-sdk").start().waitFor() == 0, "pip cannot install OpenTelemetry");
    return PythonScript.run(python, Map.of("PYTHONPATH", Path.of("clients/python").toAbsolutePath()
        + File.pathSeparator + packages), Path.of("src/test/python", script).toAbsolutePath(), bridge, KEY);
  }

  @SharedType("order")
  public interface Order {
    Future<Void> place();

    @Operation(reads = true)
    Future<Integer> count();

    Future<Void> close();
  }

  final class OrderActor extends Actor<OrderActor.State> implements Order {
    record State() {
    }

    private void spanOfItsOwn(String name) {
      sdk.getTracer("shop").spanBuilder(name).startSpan().end();
    }

    @Override
    protected State initial() {
      return new State();
    }

    @Override
    public Future<Void> place() {
      spanOfItsOwn("begins");
      send(ObjectCall.of("jobs", "made_up"));
      remind("close", Duration.ZERO, Order::close);
      return ask(Order.class, "other", Order::count).compose(count -> vertx.executeBlocking(() -> {
        spanOfItsOwn("blocks");
        return null;
      }));
    }

    @Override
    public Future<Integer> count() {
      return Future.succeededFuture(0);
    }

    @Override
    public Future<Void> close() {
      send(ObjectCall.of("jobs", "put", "closed"));
      return Future.succeededFuture();
    }

    @Override
    protected void refused(ObjectCall call, HoldfastException error) {
      send(ObjectCall.of("jobs", "size"));
    }
  }

  @Test
  void anOrderIsOneTraceThroughQuestionsMessagesRemindersAndRefusals() {
    vertx.deployVerticle(Actors.of(OrderActor.class, OrderActor::new)).await();
    vertx.eventBus().request("holdfast.object.order/1", JsonObject.of("op", "place"),
        new DeliveryOptions().addHeader("traceparent", PARENT)).await();
    assertThat(List.of(span("begins", SpanKind.INTERNAL), span("blocks", SpanKind.INTERNAL), span("order/count"),
        span("holdfast"), span("queue/size"), span("order/close"))).extracting(SpanData::getParentSpanId)
        .containsOnly(span("order/place").getSpanId());
    assertThat(span("queue/put").getParentSpanId()).isEqualTo(span("order/close").getSpanId());
    assertThat(traceOfNext().get("traceparent")).contains(TRACE);
    assertThat(vertx.eventBus().request("holdfast.object.order/1", JsonObject.of("op", "facts", "args",
        JsonArray.of(0))).await().body()).as("what watchers get").asString().doesNotContain(TRACE);
  }

  interface Alarm {
    void ring();
  }

  @Test
  void itGoesOnThroughATaskAndItsContinuation() {
    Queue<Consumer<BuyerActor>> steps = new ConcurrentLinkedQueue<>(List.of(actor ->
        actor.plan(Alarm.class, Alarm::ring).then(Buyer::done)));
    vertx.deployVerticle(Actors.of(BuyerActor.class, () -> new BuyerActor(steps))
        .withTasks(Alarm.class, () -> sdk.getTracer("shop").spanBuilder("rings").startSpan().end())).await();
    vertx.eventBus().request("holdfast.object.buyer/1", JsonObject.of("op", "run"),
        new DeliveryOptions().addHeader("traceparent", PARENT)).await();
    assertThat(List.of(span("alarm/ring"), span("buyer/done"))).extracting(SpanData::getParentSpanId)
        .containsOnly(span("buyer/run").getSpanId());
    assertThat(span("rings", SpanKind.INTERNAL).getParentSpanId()).isEqualTo(span("alarm/ring").getSpanId());
  }

  @Test
  void itGoesOnThroughAnActorInPython(@TempDir Path packages) throws Exception {
    vertx.deployVerticle(Actors.of(OrderActor.class, OrderActor::new)).await();
    host.create("pool", SharedPool.WORKERS, DictValue.of()).await();
    List<String> printed = runPython("traced_actor.py", packages);
    assertThat(List.of(span("order/count"), span("order/close"))).extracting(SpanData::getParentSpanId)
        .containsOnly(span("courier/ship").getSpanId());
    assertThat(printed).containsExactly(span("queue/put").getTraceId());
  }

  @Test
  void fromAWebHandlerThroughAQueueToAPythonWorkerIsOneTrace(@TempDir Path packages) throws Exception {
    Router routes = Router.router(vertx);
    routes.post("/orders").respond(request -> jobs.putNowait("red").map("ordered"));
    post(vertx.createHttpServer().requestHandler(routes).listen(0, "127.0.0.1").await().actualPort(), "/orders",
        "", "Accept", "*/*");
    List<String> worker = runPython("traced_worker.py", packages);

    SpanData client = span("queue/put_nowait", SpanKind.CLIENT);
    assertThat(client.getParentSpanId()).isEqualTo(span("POST").getSpanId());
    assertThat(span("queue/put_nowait").getParentSpanId()).isEqualTo(client.getSpanId());
    assertThat(worker).containsExactly(client.getTraceId(), span("queue/acknowledge").getParentSpanId(),
        client.getSpanId());
    assertThat(exporter.getFinishedSpanItems()).extracting(SpanData::getTraceId).containsOnly(client.getTraceId());
  }

  @Test
  void aSpanSaysWhereTheCallWaitedAndHasNoData() {
    assertThatThrownBy(send(PARENT, "", "get", 50)::await).isNotNull();
    SpanData get = span("queue/get");
    assertThat(get.getTraceId()).isEqualTo(TRACE);
    assertThat(get.getAttributes().asMap().keySet()).extracting(AttributeKey::getKey)
        .contains("holdfast.turn_us", "holdfast.journal_us");
    assertThat(Long.parseLong(get.getAttributes().get(AttributeKey.stringKey("holdfast.object_us"))))
        .isGreaterThan(40_000);
    assertThatThrownBy(send(PARENT, "", "extend", "confidential")::await).isNotNull();
    assertThat(span("queue/extend").toString()).contains("BadArguments").doesNotContain("confidential");
  }

  private static String attribute(SpanData span, String name) {
    return span.getAttributes().get(AttributeKey.stringKey(name));
  }

  @Test
  void theSpansOfAFailedCallHaveItsErrorAndThoseOfAnUnknownOperationOneName() throws Exception {
    SharedObjects objects = SharedObjects.connect(vertx, bridge, KEY).await();
    Router routes = Router.router(vertx);
    routes.post("/").respond(request -> jobs.getNowait().transform(empty -> objects.call("jobs", "made_up"))
        .transform(unknown -> jobs.size()));
    post(vertx.createHttpServer().requestHandler(routes).listen(0, "127.0.0.1").await().actualPort(), "/", "",
        "Accept", "*/*");
    for (SpanKind kind : List.of(SpanKind.CLIENT, SpanKind.SERVER)) {
      SpanData empty = span("queue/get_nowait", kind);
      assertThat(empty.getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
      assertThat(attribute(empty, "error.type")).isEqualTo("Empty");
      assertThat(attribute(empty, "rpc.system.name")).isEqualTo("holdfast");
      assertThat(attribute(empty, "rpc.method")).isEqualTo("queue/get_nowait");
      SpanData unknown = span("holdfast", kind);
      assertThat(attribute(unknown, "error.type")).isEqualTo("NoSuchOperation");
      assertThat(attribute(unknown, "rpc.method")).isEqualTo("_OTHER");
      assertThat(attribute(unknown, "rpc.method_original")).isEqualTo("made_up");
      SpanData good = span("queue/size", kind);
      assertThat(good.getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
      assertThat(attribute(good, "error.type")).isNull();
    }
  }

  @Test
  void aBrokenContextFailsNoCallAndAQueueRemembersOnlySoMany() {
    send("nonsense", "", "put", "a").await();
    assertThat(traceOfNext()).isEmpty();
    send(PARENT, "x".repeat(513), "put", "b").await();
    assertThat(traceOfNext()).isEqualTo(Map.of("traceparent", PARENT));
    send(PARENT, "", "put", "forgotten").await();
    send(PARENT, "shop=1", "put_many", Collections.nCopies(10_000, "c")).await();
    assertThat(traceOfNext()).isEmpty();
    assertThat(traceOfNext()).isEqualTo(Map.of("traceparent", PARENT, "tracestate", "shop=1"));
  }

  @Test
  void callsOverHttpCarryTheirContext() throws Exception {
    HttpEntrance http = HttpEntrance.start(host, new HttpOptions(KEY.getBytes(StandardCharsets.UTF_8))
        .setAddress("127.0.0.1", 0)).await();
    String cookie = post(http.port(), "/api/session", JsonObject.of("op", "once", "token", http.newLink()).encode(),
        "Accept", "*/*").headers().firstValue("set-cookie").orElseThrow().split(";")[0];
    post(http.port(), "/api/objects/jobs/size", "[]", "Cookie", cookie, "traceparent", PARENT);
    assertThat(span("queue/size").getTraceId()).isEqualTo(TRACE);
    post(http.port(), "/api/objects/jobs/put", "[\"a\"]", "Cookie", cookie, "traceparent", PARENT, "tracestate",
        "shop=1", "tracestate", "bank=2");
    assertThat(traceOfNext()).containsEntry("tracestate", "shop=1,bank=2");
  }

  @Test
  void callsOfNodeCarryTheirContext() throws Exception {
    assumeTrue(new ProcessBuilder("sh", "-c", "command -v node").start().waitFor() == 0, "node is not installed");
    assertThat(new ProcessBuilder("node", "--input-type=module", "-e", """
        import { connect } from './clients/node/index.js';
        const [at, key, traceparent] = process.argv.slice(1);
        const holdfast = await connect(at, { key, trace: headers => Object.assign(headers, { traceparent }) });
        await holdfast.queue('jobs').put('blue');
        await holdfast.close();
        """, bridge, KEY, PARENT).redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor()).isZero();
    assertThat(span("queue/put").getTraceId()).isEqualTo(TRACE);
  }
}
