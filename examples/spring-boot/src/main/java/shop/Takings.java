package shop;

import io.holdfast.client.SharedObjects;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Streams the takings to the browsers of this replica. Each replica passes a listener to the till, because a Spring
 * event would stay on the replica where the till runs.
 */
@RestController
class Takings {
  private final Set<SseEmitter> browsers = ConcurrentHashMap.newKeySet();
  private final Consumer<Long> listener = this::show;
  private final TillView till;
  private long cents;
  private volatile boolean isClosed;

  Takings(SharedObjects objects) {
    till = objects.existing(TillView.class, "till");
    objects.onListenerNotice(notice -> listen()); // it has missed events, as in a failover, or has ended
  }

  @EventListener(ApplicationReadyEvent.class)
  void listen() {
    if (!isClosed) {
      till.listen(listener)
          .onFailure(e -> CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(this::listen));
    }
  }

  @GetMapping("/takings")
  synchronized SseEmitter follow() throws IOException {
    SseEmitter browser = new SseEmitter(0L);
    browser.send(cents);
    browsers.add(browser);
    return browser;
  }

  private synchronized void show(long now) {
    cents = now;
    for (SseEmitter browser : browsers) {
      try {
        browser.send(now);
      } catch (IOException | IllegalStateException gone) {
        browsers.remove(browser);
      }
    }
  }

  /** The web server would wait for the open streams. */
  @EventListener(ContextClosedEvent.class)
  void close() {
    isClosed = true;
    browsers.forEach(SseEmitter::complete);
  }
}
