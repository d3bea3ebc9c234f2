package io.holdfast.cli.keys;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Entries;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tools that copy, rewrite or cut a journal keep each transfer between keys whole. */
@LongTest
class StoredTransfersTest {
  private static final List<String> OWNERS = List.of("anna", "bert", "cleo");

  @TempDir
  private Path directory;
  @Closing
  private BankHost host;

  @SharedType("wallet")
  public interface WalletView {
    Future<Void> book(long amount, String line);

    Future<Void> transfer(String to, long amount, String ownLine, String theirLine);

    Future<Long> cents();

    Future<List<String>> lines();
  }

  public static class Wallet {
    private final transient SharedObjects objects;
    private final transient Entries<String, Long> lines;
    private long cents;

    Wallet(SharedObjects objects, Entries<String, Long> lines) {
      this.objects = objects;
      this.lines = lines;
    }

    public void book(long amount, String line) {
      cents += amount;
      lines.put(line, amount);
    }

    public Future<Void> transfer(String to, long amount, String ownLine, String theirLine) {
      book(-amount, ownLine);
      return objects.actor(WalletView.class, to).book(amount, theirLine);
    }

    public long cents() {
      return cents;
    }

    public Future<List<String>> lines() {
      return lines.ascending(100).map(all -> all.stream().map(Map.Entry::getKey).toList());
    }
  }

  @BeforeEach
  void openWallets() throws IOException {
    start("data");
    OWNERS.forEach(owner -> await(wallet(owner).book(100, "opened")));
  }

  private void start(String data) throws IOException {
    stop();
    host = new BankHost(directory, data);
    SharedObjects inside = await(SharedObjects.connect(host.vertx));
    host.deploy(SharedVerticle.perKey("wallet", Wallet.class,
        (key, self) -> new Wallet(inside, self.entries("lines", String.class, Long.class))).reading("cents", "lines"));
  }

  private void stop() {
    if (host != null) {
      host.close();
      host = null;
    }
  }

  private Ended offline(String words) {
    return CommandRun.run(directory, Map.of(), words.split(" "));
  }

  private WalletView wallet(String owner) {
    return host.objects.actor(WalletView.class, owner);
  }

  private void pay(String from, String to, long amount) {
    await(host.objects.idempotent(wallet(from), "order " + amount).transfer(to, amount, "paid " + amount,
        "got " + amount));
  }

  private List<Long> balances() {
    return OWNERS.stream().map(owner -> await(wallet(owner).cents())).toList();
  }

  private List<Path> filesWith(String text) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory.resolve("data"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  @Test
  void aRestoreToATimeHasTheTransfersUpToThenAndKnowsTheirIdempotencyKeys() throws IOException {
    pay("anna", "bert", 30);
    host.out("backup run archive --once");
    pay("bert", "cleo", 7);
    host.out("backup run archive --once");
    Instant time = Instant.now();
    until("the next millisecond", () -> System.currentTimeMillis() > time.toEpochMilli() + 1);
    pay("cleo", "anna", 2);
    host.out("backup run archive --once");

    succeeded(offline("backup restore archive --data restored --time " + time));
    start("restored");
    assertThat(balances()).containsExactly(70L, 123L, 107L);
    assertThat(await(wallet("cleo").lines())).containsExactly("got 7", "opened");
    pay("bert", "cleo", 7);
    pay("cleo", "anna", 2);
    assertThat(balances()).containsExactly(72L, 123L, 105L);
  }

  @Test
  void anImportHasTheTransfersAndKnowsTheirIdempotencyKeys() throws IOException {
    pay("anna", "bert", 30);
    pay("bert", "cleo", 7);
    stop();
    succeeded(offline("journal export export.jsonl"));
    succeeded(offline("journal import export.jsonl --data imported"));

    start("imported");
    pay("anna", "bert", 30);
    assertThat(balances()).containsExactly(70L, 123L, 107L);
    assertThat(await(wallet("bert").lines())).containsExactly("got 30", "opened", "paid 7");
  }

  @Test
  void anExportAndABackupAmidTransfersKeepTheTotal() throws IOException {
    AtomicBoolean goesOn = new AtomicBoolean(true);
    Future<?> traffic = Future.all(payWhile(goesOn, "anna", "bert", 1), payWhile(goesOn, "bert", "cleo", 2),
        payWhile(goesOn, "cleo", "anna", 4));
    until("some transfers", () -> await(wallet("anna").cents()) > 130);
    host.out("journal export export.jsonl");
    host.out("backup run archive --once");
    goesOn.set(false);
    await(traffic);

    succeeded(offline("journal import export.jsonl --data imported"));
    succeeded(offline("backup restore archive --data restored"));
    for (String data : List.of("imported", "restored")) {
      start(data);
      assertThat(balances()).as(data).isNotEqualTo(List.of(100L, 100L, 100L));
      assertThat(balances().stream().mapToLong(cents -> cents).sum()).as(data).isEqualTo(300);
    }
  }

  private Future<Void> payWhile(AtomicBoolean goesOn, String from, String to, long amount) {
    return Future.future(end -> pay(goesOn, from, to, amount, end));
  }

  private void pay(AtomicBoolean goesOn, String from, String to, long amount, Promise<Void> end) {
    if (goesOn.get()) {
      wallet(from).transfer(to, amount, "paid", "got")
          .onComplete(paid -> pay(goesOn, from, to, amount, end), end::fail);
    } else {
      end.complete();
    }
  }

  @Test
  void anErasureLeavesNothingOfOneKeyAndItsPartnersKeepTheirChanges() throws IOException {
    String gone = "forget-me";
    await(wallet("anna").transfer(gone, 30, "paid", "a private note"));
    await(host.objects.idempotent(wallet(gone), "order 1").transfer("bert", 10, "a private reason", "got"));
    await(host.objects.idempotent(wallet("cleo"), "order 2").transfer(gone, 5, "paid", "a private gift"));
    host.out("state wallet/" + gone + " --delete");
    assertThat(filesWith(gone)).isNotEmpty();
    assertThat(filesWith("a private")).isNotEmpty();

    host.out("erase");
    assertThat(filesWith(gone)).isEmpty();
    assertThat(filesWith("a private")).isEmpty();
    assertThat(host.out("history wallet/")).doesNotContain(gone);
    start("data");
    await(host.objects.idempotent(wallet("cleo"), "order 2").transfer(gone, 5, "paid", "a private gift"));
    assertThat(balances()).containsExactly(70L, 110L, 95L);
    assertThat(await(wallet("bert").lines())).containsExactly("got", "opened");
    assertThat(await(wallet(gone).lines())).isEmpty();
  }

  /** The damage is in the part of the payer, or in that of the payee. */
  @ParameterizedTest
  @ValueSource(strings = {"paid 7", "got 7"})
  void theRecoveryOfADamagedLogCutsOffAWholeTransfer(String damaged) throws IOException {
    pay("anna", "bert", 30);
    pay("bert", "cleo", 7);
    pay("cleo", "anna", 2);
    stop();
    Path log = filesWith(damaged).stream().filter(file -> file.getFileName().toString().startsWith("log_"))
        .findFirst().orElseThrow();
    byte[] bytes = Files.readAllBytes(log);
    bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(damaged)] ^= 1;
    Files.write(log, bytes);

    Ended check = offline("journal check");
    Matcher advice = Pattern.compile("recover --to \\d+").matcher(check.text());
    assertThat(check.code() == 1 && advice.find()).as("%s", check).isTrue();
    assertThat(succeeded(offline("journal " + advice.group())).text()).contains("wallet/anna", "wallet/cleo");
    succeeded(offline("journal check"));
    start("data");
    assertThat(balances()).containsExactly(70L, 130L, 100L);
    pay("bert", "cleo", 7);
    assertThat(balances()).containsExactly(70L, 123L, 107L);
  }
}
