package io.holdfast.http;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.call.IdempotencyKey;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads the idempotency key of a request, and tells the client about a replay. */
final class IdempotencyHeaders {
  static final String KEY = "Idempotency-Key";
  static final String REPLAYED = "Idempotent-Replayed";

  private IdempotencyHeaders() {
  }

  /** Returns the key of a call, or null. */
  static IdempotencyKey keyOf(RoutingContext request) {
    if (!request.request().headers().contains(KEY) || request.request().method() != HttpMethod.POST) {
      return null;
    }
    List<String> lines = request.request().headers().getAll(KEY);
    if (lines.size() > 1) {
      throw new BadArguments("this request has " + lines.size() + " headers " + KEY + "; send one");
    }
    return new IdempotencyKey(unquoted(asUtf8(lines.get(0))));
  }

  /** Call this before the answer is written. */
  static void noteReplay(RoutingContext request, HttpCall call) {
    if (call.isReplay() && !request.response().headWritten() && !request.response().closed()) {
      request.response().putHeader(REPLAYED, "true");
    }
  }

  /** The IETF's draft has the key in quotes, and most clients send it without. Both mean the same key. */
  private static String unquoted(String text) {
    return text.length() < 2 || !text.startsWith("\"") || !text.endsWith("\"") ? text
        : text.substring(1, text.length() - 1).replaceAll("\\\\([\"\\\\])", "$1");
  }

  /** Netty reads a header as Latin-1, which Python and browsers send. Shells and Go send UTF-8. */
  private static String asUtf8(String header) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(header.getBytes(StandardCharsets.ISO_8859_1)))
          .toString();
    } catch (CharacterCodingException latin1) {
      return header;
    }
  }
}
