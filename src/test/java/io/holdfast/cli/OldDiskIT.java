package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.files.ClientMarks;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.Replays;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host on an old copy of its data would issue the same invoice numbers again. Its clients know better. */
@LongTest
class OldDiskIT {
  private static final String STOPPED = "this host has stopped serving";

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private TestHost host;

  @BeforeEach
  void issueOneNumberBeforeTheCopyAndOneAfterIt() throws IOException {
    TestHost first = new TestHost(directory, List.of("--declare", "invoices=counter")).start();
    first.call("invoices", "add", "1");
    host = first.plus("--bridge", first.at("bridge"));
    first.stop();
    Replays.copy(host.data(), directory.resolve("old"));
    host.start().awaitReady();
    host.call("invoices", "add", "1");
  }

  private void startOnTheCopy() throws IOException {
    host.stop();
    LogFiles.deleteAll(host.data());
    Files.move(directory.resolve("old"), host.data());
    try (LogLines log = new LogLines(DiskJournal.class).quiet()) {
      host.start().awaitReady();
      until("the proof", () -> log.messages().stream().anyMatch(line -> line.contains(STOPPED)));
    }
  }

  @Test
  void theHostServesAgainOnlyWhenItsOperatorHasAcceptedTheLoss() throws IOException {
    SharedObjects client = host.connect(vertx);
    startOnTheCopy();
    assertThat(failureOf(SharedObjects.connect(vertx, host.at("bridge"), TestHost.KEY)
        .compose(fresh -> fresh.counter("invoices").get()))).hasMessageContaining(STOPPED);
    host.stop();

    assertThat(host.start().awaitExit()).isNotZero();
    assertThat(host.log()).contains("was set back");
    String advice = host.latest("journal recover").replaceAll(".*'holdfast (journal recover [^']*)'.*", "$1");
    succeeded(CommandRun.run(directory, Map.of(), advice.split(" ")));

    host.start().awaitReady();
    assertThat(await(client.counter("invoices").get())).isEqualTo(1);
  }

  @Test
  void aRestartOnTheCurrentDataProvesNothing() throws IOException {
    SharedObjects client = host.connect(vertx);
    host.stop();
    host.start().awaitReady();
    assertThat(await(client.counter("invoices").add(1))).isEqualTo(3);
  }

  @Test
  void noClientCanMakeUpAProof() throws IOException {
    host.stop();
    LogFiles files = new LogFiles(host.data().resolve("journal"));
    String mark = new ClientMarks(files, 0).of(8);
    ClientMarks later = new ClientMarks(files, 8);

    assertThat(new ClientMarks(files, 7).provesLoss(mark)).isTrue();
    assertThat(List.of(mark, mark.replace("-8-", "-9-"), later.of(9), "", "9".repeat(100_000)))
        .noneMatch(later::provesLoss);
  }

  @ParameterizedTest
  @ValueSource(strings = {"python", "asyncio", "node"})
  void eachClientShowsWhatItHasSeen(String language) throws Exception {
    try (CommandRun client = start(language)) {
      client.awaitLine("2");
      if (!language.equals("node")) { // a copy from within its session, so that only a later mark proves the loss
        LogFiles.deleteAll(directory.resolve("old"));
        Replays.copy(host.data(), directory.resolve("old"));
        client.type("\n");
        client.awaitLine("marked");
      }
      startOnTheCopy();
      assertThat(host.run("call", "invoices", "add", "1").text()).contains(STOPPED);
    }
  }

  private CommandRun start(String language) throws Exception {
    if (language.equals("node")) {
      Files.writeString(directory.resolve("billing.mjs"), """
          import { connect } from '%s';
          const holdfast = await connect('%s', { key: '%s' });
          console.log(String(await holdfast.counter('invoices').get()));
          """.formatted(Path.of("clients/node/index.js").toUri(), host.at("bridge"), TestHost.KEY));
      return NodeProgram.start(directory, "billing.mjs");
    }
    String code = language.equals("python") ? """
        import holdfast
        m = holdfast.Manager("%s", authkey=b"%s")
        invoices, session = m.find("invoices"), m._line.session
        print(invoices.get(), flush=True)
        input()
        invoices.add()
        first = session.mark
        while session.mark == first:
            invoices.add()
        print("marked", flush=True)
        m.named("never").Queue().get()
        """ : """
        import asyncio, holdfast.aio
        async def main():
            async with holdfast.aio.Manager("%s", authkey=b"%s") as m:
                invoices, session = await m.find("invoices"), m._line.session
                print(await invoices.get(), flush=True)
                await asyncio.to_thread(input)
                await invoices.add()
                first = session.mark
                while session.mark == first:
                    await invoices.add()
                print("marked", flush=True)
                await asyncio.Event().wait()
        asyncio.run(main())
        """;
    Path python = PythonScript.newest().orElseGet(() -> Assumptions.abort("no Python is installed")).program();
    return CommandRun.program(directory, Map.of("PYTHONPATH", Path.of("clients/python").toAbsolutePath().toString()),
        List.of(python.toString(), "-B", "-c", code.formatted(host.at("bridge"), TestHost.KEY)));
  }
}
