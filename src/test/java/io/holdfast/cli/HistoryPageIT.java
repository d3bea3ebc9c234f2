package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Passbook;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.kit.ReleaseTest;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The history of an actor on the dashboard, in a real browser. */
@ReleaseTest
@Tag("lane:commands") @Tag("actor") @Tag("http")
class HistoryPageIT {
  private static final String KEY = "the shared key of this test";
  private static final String MARKUP = "<img src=x>";

  @Test
  void itShowsTheLatestChangesAsTextAndEarlierOnesOnRequest(@TempDir Path profile, @TempDir Path data)
      throws IOException {
    Browser.assumeInstalled();
    Vertx vertx = Vertx.vertx();
    try (Browser browser = Browser.start(profile)) {
      Host host = Host.start(vertx, new HostOptions().setData(data)).await();
      vertx.deployVerticle(Actors.of(Passbook.PassbookActor.class)).await();
      SharedObjects objects = SharedObjects.connect(vertx).await();
      objects.queue("account-changes", Object.class).size().await();
      Passbook account = objects.actor(Passbook.class, "7");
      IntStream.range(0, 21).forEach(any -> account.deposit(10).await());
      account.write(0, 2, MARKUP + "x".repeat(200), false).await();
      String address = "http://127.0.0.1:" + HttpEntrance.start(host,
          new HttpOptions(KEY.getBytes(StandardCharsets.UTF_8)).setAddress("127.0.0.1", 0)).await().port() + "/";
      browser.resize(1400, 900);
      browser.open(address);
      browser.find("input[name=key]").sendKeys(KEY, Keys.ENTER);
      browser.awaitHeading("Nothing is stuck");

      browser.open(address + "#object/account%2F7");
      assertThat(browser.await(".history ol", "lines[1] added \"" + MARKUP)).contains("balance 200 -> 210")
          .doesNotContain("created");
      assertThat(browser.has("img[src=x]")).isFalse();
      browser.button("Earlier changes").click();
      assertThat(browser.await(".history", "This is its whole history.")).contains("created {\"balance\":10");
      account.close().await();
      browser.button("Refresh history").click();
      browser.await(".history li", "lines cleared of 2 entries");
      transfer(objects, 1);
      browser.button("Refresh history").click();
      assertThat(browser.await(".history li", "together with")).endsWith("together with account/p0");
      transfer(objects, 12);
      browser.button("Refresh history").click();
      assertThat(browser.await(".history li", "account/p9, 2 other objects")).contains("together with account/p0, ");
      for (int width : List.of(390, 1400)) {
        browser.resize(width, 900);
        browser.prefer(width == 390 ? "dark" : "light");
        browser.assertAccessible("history");
        assertThat(browser.run("return [...document.querySelectorAll('html, dialog')]"
            + ".every(part => part.scrollWidth <= part.clientWidth)")).as("it fits into %s", width).isEqualTo(true);
      }
    } finally {
      vertx.close().await();
    }
  }

  /** Pays one cent from the account 7 to each of so many others, in one transaction. */
  private static void transfer(SharedObjects objects, int payees) {
    objects.together(calls -> {
      IntStream.range(0, payees).forEach(payee -> calls.of(objects.actor(Passbook.class, "p" + payee)).deposit(1));
      calls.of(objects.actor(Passbook.class, "7")).deposit(-payees);
    }).await();
  }
}
