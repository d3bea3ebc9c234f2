package io.holdfast.http;

import io.holdfast.system.OwnThreads;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Serves the dashboard's files from the class path. A worker thread reads each once, and then it stays in memory: the
 * {@code StaticHandler} of vertx-web would use the disk on the event loop.
 */
final class PageFiles implements Handler<RoutingContext> {
  private static final String PAGE = "io/holdfast/http/page";
  private static final String LIBRARY = "/lib/htm/";
  private static final String LIBRARY_FILES = "META-INF/resources/_static/htm/";
  private static final Map<String, String> TYPES = Map.of("html", "text/html;charset=UTF-8",
      "js", "text/javascript;charset=UTF-8", "css", "text/css;charset=UTF-8", "svg", "image/svg+xml");
  /** No part begins with a dot, so no path leaves its directory. */
  private static final Pattern PATH = Pattern.compile("(?!.*/\\.)/[\\w./-]+\\.(html|js|css|svg)");

  private record Loaded(byte[] bytes, String type, String tag) {
  }

  private final Map<String, Loaded> loaded = new ConcurrentHashMap<>(); // only those that exist

  @Override
  public void handle(RoutingContext request) {
    String mount = Objects.requireNonNullElse(request.mountPoint(), "").replaceFirst("/$", "");
    String below = request.normalizedPath().substring(mount.length());
    String path = below.equals("/") ? "/index.html" : below;
    Matcher name = PATH.matcher(path);
    if (path.isEmpty()) { // the page's links are relative
      request.response().setStatusCode(301).putHeader(HttpHeaders.LOCATION, mount + "/").end();
    } else if (!name.matches()) {
      request.next();
    } else {
      Future<Loaded> file = loaded.containsKey(path) ? Future.succeededFuture(loaded.get(path))
          : OwnThreads.HOST.run(request.vertx(), () -> load(path, TYPES.get(name.group(1))));
      file.onSuccess(found -> send(request, path, found)).onFailure(request::fail);
    }
  }

  /** Null if there is no such file. */
  private Loaded load(String path, String type) throws IOException {
    String resource = path.startsWith(LIBRARY) ? LIBRARY_FILES + path.substring(LIBRARY.length()) : PAGE + path;
    try (InputStream in = PageFiles.class.getClassLoader().getResourceAsStream(resource)) {
      if (in == null) {
        return null;
      }
      byte[] bytes = in.readAllBytes();
      CRC32 sum = new CRC32();
      sum.update(bytes);
      loaded.put(path, new Loaded(bytes, type, '"' + Long.toHexString(sum.getValue()) + '"'));
      return loaded.get(path);
    }
  }

  private static void send(RoutingContext request, String path, Loaded file) {
    if (file == null) {
      request.next();
      return;
    }
    // The library's address has its version. The page may be another at the next host, so browsers have to ask.
    HttpServerResponse response = request.response().putHeader(HttpHeaders.ETAG, file.tag)
        .putHeader(HttpHeaders.CACHE_CONTROL, path.startsWith(LIBRARY) ? "public, immutable, max-age=31536000"
            : "no-cache");
    if (file.tag.equals(request.request().getHeader(HttpHeaders.IF_NONE_MATCH))) {
      response.setStatusCode(304).end();
      return;
    }
    response.putHeader(HttpHeaders.CONTENT_TYPE, file.type)
        .putHeader(HttpHeaders.CONTENT_LENGTH, String.valueOf(file.bytes.length));
    if (request.request().method() == HttpMethod.HEAD) {
      response.end();
    } else {
      response.end(Buffer.buffer(file.bytes));
    }
  }
}
