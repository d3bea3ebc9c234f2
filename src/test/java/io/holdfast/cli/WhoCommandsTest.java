package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.model.ObjectCall;
import io.holdfast.types.SharedLimiter;
import io.holdfast.types.SharedLock;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code who}, {@code clients}, {@code end} and {@code top}. */
class WhoCommandsTest {
  private static final String HOSTILE = "red\033[31m\u009b2J\u202etfel" + "x".repeat(1_000);

  @TempDir
  Path directory;

  @Closing
  private AnasHost host;
  private SharedLock held; // by web-1
  private Future<Boolean> waiting; // of a client with a hostile name

  @BeforeEach
  void oneHoldsALockAndAnotherWaits() throws Exception {
    host = new AnasHost(directory, new Permission(List.of(new NamePattern("")), List.of(), List.of("reads")));
    held = lock(host.connect("web-1"));
    assertThat(await(held.acquire())).isTrue();
    waiting = lock(host.connect(HOSTILE)).acquire();
    String who;
    do { // its call is on its way
      who = host.run("who", "stock").toString();
    } while (!who.contains("WAITING"));
  }

  private static SharedLock lock(SharedObjects client) {
    return client.object(SharedLock.class, "stock", DictValue.of());
  }

  @Test
  void whoShowsTheHolderAndThoseWhoWait() throws Exception {
    List<String> shown = host.run("who", "stock").out();
    assertThat(shown.get(0)).matches("HOLDER +CLIENT +KIND +SHARES +FOR +LEASE LEFT +LAST CALL");
    assertThat(shown.get(1)).matches("web-1 +[0-9a-v]{8} +lock +1 +\\d+ s +- +\\d+ s ago");
    assertThat(shown.get(3)).matches(" +WAITING +CLIENT +IN +FOR +UNTIL");
    assertThat(shown.get(4)).matches("1 +red.* +[0-9a-v]{8} +acquire +\\d+ s +-");
    JsonObject json = new JsonObject(host.run("who", "--json", "--most", "1", "stock").out().get(0));
    assertThat(json.getJsonArray("holders").getJsonObject(0).getString("name")).isEqualTo("web-1");
    assertThat(json.getJsonArray("waiting").getJsonObject(0).getString("name")).startsWith("red\033[31m").endsWith("…")
        .hasSize(ClientInfo.LONGEST_NAME);
  }

  @Test
  void namesCannotControlTheTerminal() throws Exception {
    for (String command : List.of("who stock", "clients", "top --once")) {
      assertThat(String.join("", host.run(command).out())).as(command).contains("red?[31m?2J?tfel")
          .doesNotContainPattern("[\\p{Cc}\\p{Cf}]");
    }
  }

  @Test
  void clientsShowsWhatTheyHoldAndWaitFor() throws Exception {
    List<String> shown = host.run("clients", "web").out();
    assertThat(shown).hasSize(2);
    assertThat(shown.get(1)).matches("web-1 +[0-9a-v]{8} +java +127\\.0\\.0\\.1:\\d+ +\\d+ s +\\d+ s ago +\\d+ +1 +0");
    assertThat(new JsonObject(host.run("clients", "web", "--json").out().get(0)).getInteger("holds")).isEqualTo(1);
  }

  @Test
  void endFreesTheLockAndTellsTheClientWhy() throws Exception {
    Matcher id = Pattern.compile("web-1 +(\\w+)").matcher(String.join("\n", host.run("who", "stock").out()));
    assertThat(id.find()).isTrue();
    Ended refused = host.runAsAna("end", id.group(1));
    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.onlyError()).contains("may not call 'end_session' on the host");
    assertThat(waiting.isComplete()).isFalse();

    assertThat(host.run("end", id.group(1)).out()).containsExactly(
        "Ended the session of web-1. It held stock, and 0 of its calls waited.");
    assertThat(await(waiting)).isTrue();
    assertThatThrownBy(() -> await(held.release())).satisfiesAnyOf( // before and after it has a new session
        lost -> assertThat(lost).hasMessageContaining("its session was lost"),
        lost -> assertThat(lost).isInstanceOf(HoldfastException.NotOwner.class));
    assertThat(host.run("end", id.group(1)).onlyError()).contains("there is no client '" + id.group(1) + "'");
  }

  @Test
  void topShowsWhoWaitsForWhom() throws Exception {
    List<String> shown = host.runAsAna("top", "--once").out();
    assertThat(shown.get(0)).matches("1 host  3 clients  [0-9.]+ calls/s  [0-9.]+ failures/s  1 waiting");
    assertThat(shown).contains("Nothing is stuck.");
    assertThat(shown.get(5)).matches("stock +lock +busy +web-1 at 127\\.0\\.0\\.1:\\d+ +\\d+ s +red.*");
    JsonObject json = new JsonObject(host.run("top", "--once", "--json").out().get(0));
    assertThat(json.getJsonArray("held").getJsonObject(0).getString("state")).isEqualTo("busy");
  }

  @Test
  void whoAndTopShowWhatAScheduleDoesNext() throws Exception {
    await(host.connect("web-2").schedule("plans").after("remind ann", 7_230_000, ObjectCall.of("jobs", "put", "ann")));
    assertThat(host.run("who", "plans").out().get(1)).matches("remind ann +job +1 +\\d+ s +2 h.* +-");
    assertThat(String.join("\n", host.runAsAna("top", "--once").out()))
        .containsPattern("plans +schedule +held +remind ann in 2 h");
  }

  @Test
  void whoAndTopShowWhoWaitsForALimiter() throws Exception {
    SharedLimiter mails = host.connect("web-2").limiter("mails", 1, 7_230_000);
    await(mails.acquire());
    mails.acquire();
    await(mails.available());
    assertThat(host.run("who", "mails").out().get(1)).matches("all callers +permit +1 +\\d+ s +2 h.* +-");
    assertThat(String.join("\n", host.runAsAna("top", "--once").out()))
        .containsPattern("mails +limiter .* all callers .*web-2");
  }
}
