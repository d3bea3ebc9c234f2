package io.holdfast.bench.peers;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Sends JSON to a port on loopback over HTTP/1.1, and parses the answers. It keeps its connection and its cookie. */
public final class HttpCaller {
  private static final long LEASE_MS = 600_000;

  private final HttpClient client;
  private final int port;
  private final MultiMap headers = HttpHeaders.headers();

  public HttpCaller(Vertx vertx, int port) {
    client = vertx.createHttpClient();
    this.port = port;
  }

  /** Signs in at a host, with a session, which locks need. It blocks. */
  public HttpCaller signIn(String key) throws GeneralSecurityException {
    String challenge = post("/api/session", JsonObject.of("op", "hello")).await().getString("challenge");
    byte[] nonce = new byte[32];
    new SecureRandom().nextBytes(nonce);
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
    mac.update("holdfast client 1".getBytes(StandardCharsets.UTF_8));
    mac.update(Base64.getDecoder().decode(challenge));
    Base64.Encoder base64 = Base64.getEncoder();
    headers.set("Holdfast-Session", post("/api/session", JsonObject.of("op", "prove", "challenge", challenge,
        "nonce", base64.encodeToString(nonce), "proof", base64.encodeToString(mac.doFinal(nonce)), "lease", LEASE_MS))
        .await().getString("session"));
    return this;
  }

  public Future<JsonObject> post(String path, Object body) {
    return send(HttpMethod.POST, path, Json.encodeToBuffer(body));
  }

  public Future<JsonObject> get(String path) {
    return send(HttpMethod.GET, path, Buffer.buffer());
  }

  private Future<JsonObject> send(HttpMethod method, String path, Buffer body) {
    return client.request(method, port, "127.0.0.1", path).compose(request -> {
      request.headers().addAll(headers);
      return request.send(body).compose(response -> response.body().map(answer -> {
        if (response.statusCode() != 200) {
          throw new IllegalStateException(path + " answered " + response.statusCode() + ": " + answer);
        }
        response.cookies().forEach(cookie -> headers.set(HttpHeaders.COOKIE, cookie.split(";")[0]));
        return answer.toJsonObject();
      }));
    });
  }
}
