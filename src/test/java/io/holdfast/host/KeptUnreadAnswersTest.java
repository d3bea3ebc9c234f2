package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.session.Session;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Client and host die together: what the client has not received returns, and what it has confirmed does not. */
@LongTest
class KeptUnreadAnswersTest {
  @TempDir
  private Path directory;

  private JournalOptions options(boolean withSnapshot) {
    JournalOptions options = new JournalOptions(directory);
    return withSnapshot ? options.setSnapshotBytes(1).setSnapshotRecords(1) : options;
  }

  private boolean hasSnapshot() {
    try {
      return new LogFiles(directory).snapshot() != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Value call(KeptHost host, Session session, long callId, String object, String operation,
      Object... arguments) {
    TestCall call = new TestCall(object, operation, new Caller(session.id(), "", callId, 0), Call.NO_DEADLINE,
        arguments).confirming();
    return await(call.sendTo(host.host()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatAFloorHasConfirmedStaysGoneAfterARestart(boolean endsBefore) {
    Session session;
    try (KeptHost host = KeptHost.start(options(false))) {
      host.make("queue", "jobs").call("jobs", "put", "a");
      session = host.session(60_000);
      assertThat(call(host, session, 1, "jobs", "get")).isEqualTo(Value.of("a"));
      session.advanceFloor(2); // as a read does, which the journal does not get
      if (endsBefore) {
        await(host.host().sessions().end(session));
        assertThat(host.call("jobs", "size")).isEqualTo(Value.of(0));
      }
    }
    try (KeptHost host = KeptHost.start(options(false))) {
      if (!endsBefore) {
        await(host.host().sessions().end(host.host().sessions().find(session.id())));
      }
      assertThat(host.call("jobs", "size")).isEqualTo(Value.of(0));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void unreadItemsReturnAfterARestart(boolean withSnapshot) {
    Session session;
    try (KeptHost host = KeptHost.start(options(withSnapshot))) {
      host.make("queue", "jobs").make("dict", "prices").make("list", "names");
      host.call("jobs", "put_many", List.of("a", "b", "c", "d"));
      host.call("prices", "set", "apple", 3);
      host.call("names", "extend", List.of("ann", "bob"));
      session = host.session(60_000);
      assertThat(call(host, session, 1, "jobs", "get")).isEqualTo(Value.of("a"));
      assertThat(call(host, session, 2, "jobs", "get_many", 2)).isEqualTo(Value.from(List.of("b", "c")));
      call(host, session, 3, "prices", "pop", "apple");
      call(host, session, 4, "names", "pop", 0);
      call(host, session, 0, "jobs", ObjectRuntime.RECEIVED, 1);
      if (withSnapshot) {
        until("a snapshot", this::hasSnapshot);
        host.call("jobs", "put", "e");
      }
    }
    for (int restart = 0; restart < 2; restart++) { // the second time, what the first one has read is written again
      KeptHost.start(options(withSnapshot)).close();
    }
    try (KeptHost host = KeptHost.start(options(withSnapshot))) {
      assertThat(host.call("jobs", "size")).isEqualTo(Value.of(withSnapshot ? 2 : 1));
      await(host.host().sessions().end(host.host().sessions().find(session.id())));
      assertThat(host.call("jobs", "peek_many", 3)).isEqualTo(Value.from(List.of("b", "c", "d")));
      assertThat(host.call("prices", "get_item", "apple")).isEqualTo(Value.of(3));
      assertThat(host.call("names", "copy")).isEqualTo(Value.from(List.of("ann", "bob")));
    }
    try (KeptHost host = KeptHost.start(options(withSnapshot))) {
      assertThat(host.call("jobs", "peek_many", 3)).isEqualTo(Value.from(List.of("b", "c", "d")));
    }
  }
}
