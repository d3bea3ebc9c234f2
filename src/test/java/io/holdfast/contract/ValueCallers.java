package io.holdfast.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.cli.HoldfastCommand;
import io.holdfast.client.SharedObjects;
import io.holdfast.model.Arguments;
import io.holdfast.server.HostVerticle;
import io.holdfast.server.settings.Terminal;
import io.holdfast.value.StringValue;
import io.holdfast.value.ValueJson;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import javax.tools.ToolProvider;

/**
 * Compiles the generated classes of {@link ValueContractIT}, runs a host with them, and calls its bridge through the
 * Java client and the shell. It is a process of its own, so that it can also run on the jar of a release.
 */
public final class ValueCallers {
  private final ClassLoader classes;
  private SharedObjects connected;

  private ValueCallers(ClassLoader classes) {
    this.classes = classes;
  }

  public static void main(String[] arguments) throws IOException {
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, "-parameters", "-proc:none", "-d", "classes",
        "Cases.java") != 0) {
      System.exit(1);
    }
    ValueCallers callers = new ValueCallers(new URLClassLoader(new URL[] {Path.of("classes").toUri().toURL()}));
    try (ServerSocket server = listening()) {
      System.out.println("READY " + JsonObject.of("callers", "127.0.0.1:" + server.getLocalPort()));
      while (true) {
        Socket socket = server.accept();
        new Thread(() -> callers.serve(socket)).start();
      }
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      for (byte[] length = in.readNBytes(4); length.length == 4; length = in.readNBytes(4)) {
        byte[] request = in.readNBytes(Buffer.buffer(length).getInt(0));
        Buffer answer = answer(new JsonObject(Buffer.buffer(request))).toBuffer();
        socket.getOutputStream().write(Buffer.buffer().appendInt(answer.length()).appendBuffer(answer).getBytes());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private JsonObject answer(JsonObject request) {
    try {
      if (request.containsKey("host")) {
        return host(request.getJsonArray("host"));
      }
      return request.containsKey("shell") ? shell(request.getJsonArray("shell").stream().toArray(String[]::new))
          : JsonObject.of("value", request.getBoolean("hasClasses") ? callProxy(request) : callByName(request));
    } catch (IOException | ReflectiveOperationException | RuntimeException e) {
      Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
      return JsonObject.of("error", cause.getClass().getSimpleName() + ": " + cause.getMessage());
    }
  }

  /** Returns the addresses of its listeners. */
  @SuppressWarnings("unchecked")
  private JsonObject host(JsonArray types) throws ClassNotFoundException, IOException {
    Actors actors = Actors.of();
    for (Object type : types) {
      actors = actors.and((Class<? extends Actor<?>>) classes.loadClass("Cases$" + type + "$Code"));
    }
    Vertx vertx = Vertx.vertx();
    vertx.deployVerticle(actors).await();
    JsonObject at;
    try (ServerSocket bridge = listening(); ServerSocket http = listening()) {
      at = JsonObject.of("bridge", "127.0.0.1:" + bridge.getLocalPort(), "http", "127.0.0.1:" + http.getLocalPort());
    }
    vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(at.copy().put("python", "off")
        .put("http", JsonObject.of("address", at.getString("http"))))).await();
    return at;
  }

  private static ServerSocket listening() throws IOException {
    return new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
  }

  private static JsonObject shell(String[] words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int code = HoldfastCommand.run(new Terminal(InputStream.nullInputStream(), new PrintStream(out, true, UTF_8),
        new PrintStream(err, true, UTF_8), System.getenv(), Path.of("").toAbsolutePath(), false), words).await();
    return code == 0 ? JsonObject.of("value", out.toString(UTF_8).strip())
        : JsonObject.of("error", err.toString(UTF_8).strip() + " (exit code " + code + ")");
  }

  private synchronized SharedObjects objects(JsonObject request) {
    if (connected == null) {
      connected = SharedObjects.connect(Vertx.vertx(), request.getString("at"), System.getenv("HOLDFAST_AUTHKEY"))
          .await();
    }
    return connected;
  }

  private String callByName(JsonObject request) {
    return ((StringValue) objects(request).idempotentCall(request.getString("key"),
        request.getString("type") + "/" + request.getString("actor"), request.getString("operation"),
        Arguments.of(ValueJson.fromText(request.getJsonObject("arguments").encode())), null).await()).value();
  }

  private String callProxy(JsonObject request) throws ReflectiveOperationException {
    Class<?> type = classes.loadClass("Cases$" + request.getString("type"));
    Object samples = type.getMethod("values", boolean.class).invoke(null, request.getBoolean("other"));
    Map<String, Object> values = SeenValues.fields(samples);
    Method method = Arrays.stream(type.getMethods())
        .filter(each -> each.getName().equals(request.getString("operation"))).findAny().orElseThrow();
    Object[] arguments = Arrays.stream(method.getParameters())
        .map(each -> request.getJsonObject("arguments").containsKey(each.getName()) ? values.get(each.getName()) : null)
        .map(value -> value instanceof Optional ? value : Optional.ofNullable(value)).toArray();
    SharedObjects objects = objects(request);
    Object proxy = objects.idempotent(objects.actor(type, request.getString("actor")), request.getString("key"));
    Object result = ((Future<?>) method.invoke(proxy, arguments)).await();
    return result instanceof String text ? text : SeenValues.compared(result, samples);
  }
}
