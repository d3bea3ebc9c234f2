package io.holdfast.http;

import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;

/**
 * Writes server-sent events, from any thread. In HTTP/1.0, which nginx speaks by default, an answer has no chunks: it
 * ends when its connection closes.
 */
final class EventStream {
  private final HttpServerRequest request;
  private final HttpServerResponse response;

  EventStream(HttpServerRequest request) {
    this.request = request;
    response = request.response();
  }

  static Buffer event(String name, Value data) {
    return event(name, Buffer.buffer(ValueJson.toBytes(data)));
  }

  static Buffer event(String name, Buffer json) {
    return Buffer.buffer("event: " + name + "\ndata: ").appendBuffer(json).appendString("\n\n");
  }

  /** Whether it is too late to answer with an error status. */
  boolean hasBegun() {
    return response.headWritten();
  }

  boolean isOver() {
    return response.closed() || response.ended();
  }

  /** Fails if the stream is over. */
  synchronized Future<Void> write(Buffer event) {
    return isOver() ? Future.failedFuture("the stream has ended") : begun().write(event);
  }

  /** Writes the event, unless the stream still waits for its first one, or the client does not keep up. */
  synchronized void offer(Buffer event) {
    if (hasBegun() && !isOver() && !response.writeQueueFull()) {
      response.write(event);
    }
  }

  /** Has no effect if the stream is over. */
  synchronized void end() {
    if (!isOver()) {
      Future<Void> ended = begun().end();
      if (request.version() == HttpVersion.HTTP_1_0) { // even if the client has asked to keep the connection
        ended.onComplete(written -> request.connection().close());
      }
    }
  }

  private HttpServerResponse begun() {
    return hasBegun() ? response : response.exceptionHandler(broken -> { })
        .putHeader(HttpHeaders.CONTENT_TYPE, "text/event-stream").putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
        .putHeader("X-Accel-Buffering", "no").setChunked(true);
  }
}
