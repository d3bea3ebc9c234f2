package io.holdfast.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.holdfast.archive.DirectoryStore;
import io.holdfast.archive.Store;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Reads an archive's directory as {@code s3://bucket}, on the loopback address. It is its own STS. */
final class MockBucket implements AutoCloseable {
  static final String KEY_OF_ROLE = "the-key-of-the-role";
  static final String TOKEN_OF_ACCOUNT = "the-token-of-the-service-account";

  /** The XML of the bucket's settings, by their names. Others are denied. */
  final Map<String, String> settings = new ConcurrentHashMap<>();
  /** A status and a code with which all requests are refused; null for none. */
  volatile String refusal;
  volatile boolean breaksDownloads;
  volatile String version = "null";
  volatile String key = S3Server.KEY_ID;
  private final HttpServer server;
  private final Store files;

  MockBucket(Path archive) throws IOException {
    files = new DirectoryStore(archive);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", request -> {
      request.getResponseHeaders().set("Connection", "close");
      answer(request);
      request.close();
    });
    server.start();
  }

  Map<String, String> environment() {
    return S3Server.environment("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private void answer(HttpExchange request) throws IOException {
    String query = request.getRequestURI().getQuery();
    String refused = refusal;
    if (request.getRequestMethod().equals("POST")) {
      assumeRole(request);
    } else if (refused != null) {
      refuse(request, refused);
    } else if (!request.getRequestHeaders().getFirst("Authorization").contains(key)) {
      refuse(request, "403 InvalidAccessKeyId");
    } else if (query == null) {
      String name = request.getRequestURI().getPath().substring("/bucket/".length());
      byte[] bytes = files.get(name);
      request.getResponseHeaders().set("x-amz-version-id", version);
      request.sendResponseHeaders(200, bytes.length);
      boolean breaks = breaksDownloads && name.startsWith("data");
      request.getResponseBody().write(bytes, 0, bytes.length / (breaks ? 2 : 1));
      request.getResponseBody().flush();
      if (breaks) {
        throw new IOException("the server drops the connection");
      }
    } else if (query.contains("prefix=")) {
      send(request, 200, files.list(query.replaceAll(".*prefix=|&.*", ""), "").stream()
          .map(item -> "<Contents><Key>" + item.name() + "</Key><Size>" + item.bytes() + "</Size></Contents>")
          .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>")));
    } else if (settings.containsKey(query)) {
      send(request, 200, "<Configuration>" + settings.get(query) + "</Configuration>");
    } else {
      refuse(request, "403 AccessDenied");
    }
  }

  private static void assumeRole(HttpExchange request) throws IOException {
    if (!new String(request.getRequestBody().readAllBytes(), UTF_8).contains("WebIdentityToken=" + TOKEN_OF_ACCOUNT)) {
      refuse(request, "400 InvalidIdentityToken");
      return;
    }
    send(request, 200, """
        <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials><AccessKeyId>%s</AccessKeyId>
        <SecretAccessKey>secret</SecretAccessKey><SessionToken>token</SessionToken><Expiration>%s</Expiration>
        </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>"""
        .formatted(KEY_OF_ROLE, Instant.now().plusSeconds(3_600)));
  }

  /** Quotes the request, as real servers do. */
  private static void refuse(HttpExchange request, String why) throws IOException {
    send(request, Integer.parseInt(why.split(" ")[0]), "<Error><Code>" + why.split(" ")[1] + "</Code><Message>"
        + request.getRequestHeaders().get("Authorization") + "</Message></Error>");
  }

  private static void send(HttpExchange request, int status, String xml) throws IOException {
    byte[] bytes = xml.getBytes(UTF_8);
    request.sendResponseHeaders(status, bytes.length);
    request.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
