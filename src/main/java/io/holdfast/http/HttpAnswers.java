package io.holdfast.http;

import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.binding.ErrorConversion;
import io.holdfast.value.DictValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.wire.FrameDecoder;
import io.holdfast.wire.FrameOutput;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes results and errors as JSON. Each error of Holdfast has a status of HTTP. */
final class HttpAnswers {
  private static final Logger log = LoggerFactory.getLogger(HttpEntrance.class);
  static final int NOT_SIGNED_IN = 401;
  private static final int BODY_TOO_LARGE = 413;
  private static final int LONGEST_ERROR = 1 << 20;

  private HttpAnswers() {
  }

  /**
   * The status for an error. None is one after which browsers or proxies repeat a request by themselves: 408 would be
   * one for a timeout.
   */
  static int status(ErrorCode code) {
    return switch (code) {
      case BAD_ARGUMENTS -> 400;
      case DENIED -> 403;
      case NO_SUCH_OBJECT, NO_SUCH_OPERATION -> 404;
      case WRONG_TYPE, EMPTY, FULL, NOT_OWNER, STALE_TOKEN, BROKEN, GAP, CANCELLED -> 409;
      case OBJECT_GONE -> 410;
      case TOO_LARGE -> BODY_TOO_LARGE;
      case FAILED -> 422;
      case UNKNOWN -> 500;
      case UNAVAILABLE -> 503;
      case TIMEOUT -> 504;
    };
  }

  static void json(RoutingContext request, int status, Value answer) {
    json(request, status, Buffer.buffer(ValueJson.toBytes(answer)));
  }

  /**
   * A value as JSON.
   *
   * @throws FrameOutput.FrameTooLong when it takes more than so many bytes
   * @throws MalformedValue when it is nested too deep
   */
  static Buffer encoded(Value value, int mostBytes) {
    FrameOutput out = new FrameOutput(mostBytes);
    out.begin().value(value).end();
    Buffer frame = out.take();
    return frame.slice(FrameDecoder.HEADER, frame.length());
  }

  static void json(RoutingContext request, int status, Buffer answer) {
    HttpServerResponse response = request.response();
    if (!response.ended() && !response.closed()) {
      response.setStatusCode(status).putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
          .putHeader(HttpHeaders.CACHE_CONTROL, "no-store").end(answer);
    }
  }

  static void error(RoutingContext request, HoldfastException error) {
    error(request, status(error.code()), error);
  }

  static void error(RoutingContext request, int status, HoldfastException error) {
    Buffer answer;
    try {
      answer = encoded(DictValue.of("error", details(error)), LONGEST_ERROR);
    } catch (FrameOutput.FrameTooLong | MalformedValue e) { // an exception may have been raised with anything
      answer = encoded(DictValue.of("error", details(HoldfastException.of(error.code(),
          HoldfastException.shortened(error.getMessage())))), LONGEST_ERROR);
    }
    json(request, status, answer);
  }

  /** Answers with the result of a call, or its error. */
  static void answer(RoutingContext request, HttpCall call) {
    answer(request, call, UnaryOperator.identity());
  }

  /** As above. The function may replace the error of the call. */
  static void answer(RoutingContext request, HttpCall call, UnaryOperator<Throwable> explained) {
    call.answer().andThen(any -> IdempotencyHeaders.noteReplay(request, call)).onSuccess(result -> {
      try {
        json(request, 200, call.encoded(result));
      } catch (FrameOutput.FrameTooLong | MalformedValue e) { // it only read, or could not be undone
        error(request, call.tooLarge("has run", e));
      }
    }).onFailure(e -> error(request, (HoldfastException) explained.apply(e)));
  }

  /** The fields that an error has on the bridge. */
  static DictValue details(HoldfastException error) {
    String message = error.getMessage() == null ? "" : error.getMessage();
    return error instanceof Failed failed
        ? DictValue.of("code", error.code().label(), "type", failed.type(), "message", message,
            "arguments", ErrorConversion.argumentsOf(failed), "stack", failed.remoteStack())
        : DictValue.of("code", error.code().label(), "type", error.code().label(), "message", message,
            "arguments", Value.list(), "stack", "");
  }

  /** Answers a request whose handler has thrown, or that vertx-web has refused. */
  static void failure(RoutingContext request, int bodyBytes) {
    Throwable failure = request.failure();
    if (failure instanceof HoldfastException known) {
      error(request, known);
    } else if (failure instanceof MalformedValue malformed) {
      error(request, new BadArguments("the body is not JSON that Holdfast accepts: " + malformed.getMessage()));
    } else if (request.statusCode() == BODY_TOO_LARGE) {
      error(request, new TooLarge("the body has more than " + bodyBytes + " bytes, the limit; send less at a time, or "
          + "use the bridge"));
    } else if (failure instanceof IOException || request.response().closed()) {
      log.debug("a client has gone", failure);
    } else if (request.statusCode() < 500) { // vertx-web says 200 when a body cannot be read
      error(request, new BadArguments("the request is malformed"
          + (failure == null || failure.getMessage() == null ? "" : ": " + failure.getMessage())));
    } else {
      log.error("a request failed; please report this", failure);
      error(request, new Unknown("the host failed while it handled the request: " + failure));
    }
  }
}
