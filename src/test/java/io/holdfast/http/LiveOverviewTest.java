package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The overview as pages get it. */
class LiveOverviewTest extends HttpHost {

  @Override
  HttpOptions options() {
    HttpOptions options = super.options();
    options.viewers = 2;
    return options;
  }

  /** What a page has heard so far. */
  private static final class Page {
    private final Buffer heard = Buffer.buffer();
    private boolean over;

    static Page open(Program program) {
      Page page = new Page();
      await(program.request(HttpMethod.GET, "/api/live").compose(request -> request.send().map(response -> {
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.getHeader("Content-Type")).isEqualTo("text/event-stream");
        return response.handler(page::hear).endHandler(end -> page.end()).exceptionHandler(cut -> page.end());
      })));
      return page;
    }

    private synchronized void hear(Buffer more) {
      heard.appendBuffer(more);
    }

    private synchronized void end() {
      over = true;
    }

    synchronized boolean isOver() {
      return over;
    }

    /** The times of the overviews, which differ. */
    synchronized List<Long> overviews() {
      return Arrays.stream(heard.toString().split("\n\n")).filter(event -> event.startsWith("event: message\ndata: "))
          .map(event -> new JsonObject(event.substring(event.indexOf('{'))).getLong("time")).toList();
    }
  }

  @Test
  void allPagesSeeTheSameAndNothingIsWorkedOutForNobody() {
    Program first = program();
    Program second = program();
    Page one = Page.open(first);
    Page other = Page.open(second);
    until("three overviews", () -> one.overviews().size() >= 3 && other.overviews().size() >= 3);
    assertThat(one.overviews()).as("the first is each one's own")
        .containsAnyElementsOf(other.overviews().subList(1, 3));
    assertThat(http().isLive()).isTrue();
    assertThat(program().get("/api/live").message()).contains("2 pages, its limit");
    first.close();
    second.close();
    until("nothing being worked out", () -> !http().isLive());
  }

  @Test
  void signingOutEndsTheStream() {
    Program program = program();
    Page page = Page.open(program);
    assertThat(stranger().with("Cookie", program.cookie()).delete("/api/session").status()).isEqualTo(204);
    until("the end of the stream", page::isOver);
  }
}
