package io.holdfast.http;

import io.holdfast.host.monitor.FrameMemory;
import io.vertx.core.Context;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Has large bodies wait until the host has memory for them, as large frames of the other entrances do. Small ones are
 * always read. Thread-safe.
 */
final class BodyMemory {
  private final FrameMemory memory;
  private final int mostBytes;
  private final Map<FrameMemory.Claim, RoutingContext> arriving = new ConcurrentHashMap<>();

  BodyMemory(FrameMemory memory, int mostBytes) {
    this.memory = memory;
    this.mostBytes = mostBytes;
  }

  /** A handler for requests whose body has not been read. */
  void reserve(RoutingContext request) {
    String length = request.request().getHeader(HttpHeaders.CONTENT_LENGTH);
    // without a length it may have any; one above the limit is refused before it is read
    long bytes = length == null ? mostBytes : Long.parseLong(length);
    if (bytes <= FrameMemory.SMALL || bytes > mostBytes) {
      request.next();
      return;
    }
    request.request().pause();
    Context context = request.vertx().getOrCreateContext();
    Runnable[] decided = new Runnable[1];
    FrameMemory.Claim claim = memory.claim((int) bytes, () -> context.runOnContext(here -> decided[0].run()));
    decided[0] = () -> goOn(request, claim);
    arriving.put(claim, request);
    request.addEndHandler(done -> {
      arriving.remove(claim);
      claim.closeSoon();
    });
    if (!claim.isWaiting()) {
      goOn(request, claim);
    }
  }

  private void goOn(RoutingContext request, FrameMemory.Claim claim) {
    if (claim.refusal() == null) {
      request.next();
    } else {
      request.fail(claim.refusal());
      request.request().resume();
    }
  }

  /** A handler for requests whose body has arrived. */
  void arrived(RoutingContext request) {
    arriving.values().remove(request);
    request.next();
  }

  /** Refuses what has waited too long, or arrives too slowly while others wait. Called regularly. */
  void sweep() {
    arriving.forEach((claim, request) -> {
      if (claim.expire()) {
        request.fail(claim.refusal());
      }
    });
  }
}
