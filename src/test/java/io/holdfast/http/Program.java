package io.holdfast.http;

import static io.holdfast.kit.Await.await;

import io.holdfast.wire.AuthProof;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * A program that asks an HTTP entrance as browsers and {@code curl} do, with the cookie that it was given. It has one
 * connection.
 */
public final class Program implements AutoCloseable {
  static final String KEY = "the key of these tests";

  /** What came back. */
  public record Answer(int status, Map<String, String> headers, Buffer body) {
    public JsonObject json() {
      return new JsonObject(body);
    }

    /** The name of the error that it has. */
    public String error() {
      return json().getJsonObject("error").getString("code");
    }

    public String message() {
      return json().getJsonObject("error").getString("message");
    }

    @Override
    public String toString() {
      return status + " " + body;
    }
  }

  private final HttpClient client;
  private final int port;
  private final Map<String, String> headers = new LinkedHashMap<>();
  private String host = "127.0.0.1";

  public Program(Vertx vertx, int port) {
    this(vertx, port, new HttpClientOptions());
  }

  Program(Vertx vertx, int port, HttpClientOptions options) {
    this.port = port;
    client = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(1));
  }

  /** Sends the header from now on. */
  public Program with(String header, String value) {
    headers.put(header, value);
    return this;
  }

  Program without(String header) {
    headers.remove(header);
    return this;
  }

  /** What shows that it is signed in. */
  String cookie() {
    return headers.get("Cookie");
  }

  /** Calls the host by that name from now on. */
  Program calling(String name) {
    host = name;
    return this;
  }

  Future<HttpClientRequest> request(HttpMethod method, String path) {
    RequestOptions options = new RequestOptions().setMethod(method).setServer(SocketAddress.inetSocketAddress(port,
        "127.0.0.1")).setHost(host).setPort(port).setURI(path);
    headers.forEach(options::putHeader);
    return client.request(options);
  }

  Answer ask(HttpMethod method, String path) {
    return ask(method, path, Buffer.buffer());
  }

  private Answer ask(HttpMethod method, String path, Buffer body) {
    // one chain on the event loop: the body of an answer is lost if nobody waits for it when it comes
    return await(request(method, path).compose(request -> request.send(body).compose(response -> response.body()
        .map(answer -> {
      Map<String, String> received = new LinkedHashMap<>();
      response.headers().forEach((name, value) -> received.put(name.toLowerCase(Locale.ROOT), value));
      String cookie = received.get("set-cookie");
      if (cookie != null) {
        headers.put("Cookie", cookie.substring(0, cookie.indexOf(';')));
      }
      return new Answer(response.statusCode(), received, answer);
    }))));
  }

  public Answer get(String path) {
    return ask(HttpMethod.GET, path, Buffer.buffer());
  }

  Answer delete(String path) {
    return ask(HttpMethod.DELETE, path, Buffer.buffer());
  }

  public Answer post(String path, String body) {
    return ask(HttpMethod.POST, path, Buffer.buffer(body));
  }

  Answer post(String path, JsonObject body) {
    return post(path, body.encode());
  }

  /** Calls an operation and returns its result. */
  public Object call(String path, String arguments) {
    Answer answer = post(path, arguments);
    if (answer.status() != 200) {
      throw new AssertionError(path + ": " + answer);
    }
    return answer.json().getValue("result");
  }

  // ---------------------------------------------------------------- signing in

  String challenge() {
    return post("/api/session", "{\"op\":\"hello\"}").json().getString("challenge");
  }

  /** What proves the key with this challenge. */
  static JsonObject proof(String key, String challenge) {
    byte[] nonce = new byte[AuthProof.CHALLENGE_BYTES];
    return new JsonObject().put("op", "prove").put("challenge", challenge)
        .put("nonce", Base64.getEncoder().encodeToString(nonce)).put("proof", Base64.getEncoder()
            .encodeToString(AuthProof.client(key.getBytes(), Base64.getDecoder().decode(challenge), nonce)));
  }

  /** @param more fields, such as the user */
  public Answer prove(String key, JsonObject more) {
    return post("/api/session", proof(key, challenge()).mergeIn(more));
  }

  /** Signs in with the shared key. */
  public Program signedIn() {
    Answer answer = prove(KEY, new JsonObject());
    if (answer.status() != 200) {
      throw new AssertionError(answer);
    }
    return this;
  }

  @Override
  public void close() {
    await(client.close());
  }
}
