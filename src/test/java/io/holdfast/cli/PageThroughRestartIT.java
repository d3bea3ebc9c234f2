package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** An open dashboard in a real browser, while its host restarts. */
@ReleaseTest
@Tag("lane:commands") @Tag("http")
class PageThroughRestartIT {
  private static final String CALM = "Nothing is stuck";

  private final Vertx vertx = Vertx.vertx();
  @Closing
  private Browser browser;
  @Closing
  private TestHost host;

  @BeforeEach
  void signIn(@TempDir Path directory) throws Exception {
    Browser.assumeInstalled();
    String address = ClusterOfHosts.freeAddress();
    host = new TestHost(directory, List.of("--http", address)).asProcess().start();
    browser = Browser.start(directory.resolve("profile"));
    host.awaitReady();
    browser.open("http://" + address + "/");
    browser.find("input[name=key]").sendKeys(TestHost.KEY, Keys.ENTER);
    browser.awaitHeading(CALM);
  }

  @AfterEach
  void closeVertx() {
    await(vertx.close());
  }

  @Test
  void thePageRecoversAndStaysSignedInThroughAKillAndAStop() throws Exception {
    for (String name : List.of("after-the-kill", "after-the-stop")) {
      assertThat(name.endsWith("kill") ? host.kill() : host.stop()).isNotEmpty();
      host.start().awaitReady();
      SharedObjects objects = host.connect(vertx);
      await(objects.counter(name).add(1));
      browser.await("main", name);
      await(objects.close());
      assertThat(browser.has("input[name=key]")).isFalse();
    }
    browser.reload();
    browser.awaitHeading(CALM);
  }
}
