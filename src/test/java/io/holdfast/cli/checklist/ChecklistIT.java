package io.holdfast.cli.checklist;

import static io.holdfast.cli.checklist.ChecklistShell.HOSTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.BridgeAddress;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows all commands of docs/production.md and docs/deploy.md, in order, while clients call Java and Python actors.
 * After a failure, {@code commands.log} in the printed directory has each command with its output.
 */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 2_000) // the leader must stay until its turn
@Tag("lane:guides") @Tag("bridge") @Tag("server") @Tag("cli")
class ChecklistIT {
  private static final String BRIDGES = "db-1:7870,db-2:7870,db-3:7870";
  private static final String CALM = "Nothing is stuck.";
  private static final String SURVIVES = "survives the loss of";

  private final Vertx vertx = Vertx.vertx();
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;
  private ChecklistPage page;
  private ChecklistPage deployment;
  private ChecklistShell shell;
  private CommandRun worker;
  private List<ChecklistCaller> application = List.of();
  private long sold;

  @BeforeEach
  void begin() throws Exception {
    PythonScript.assumeNewest();
    System.out.println("the checklist runs in " + directory);
    page = new ChecklistPage("docs/production.md", ".*");
    deployment = new ChecklistPage("docs/deploy.md", "bash");
    shell = new ChecklistShell(directory);
    ChecklistShop.checkOut(directory, 1);
  }

  @AfterEach
  void end() throws Exception {
    if (shell != null) {
      shell.killAll();
    }
    vertx.close().await(1, TimeUnit.MINUTES);
  }

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void noCallFailsWhileAnOperatorFollowsTheChecklist() throws Exception {
    tryOnTestHost();
    checkInstallation();
    makeKeysAndUsers();
    startHosts(page.block("\"cluster\""));
    awaitOutput(page.commands("cluster status", 1).get(0), SURVIVES);
    connect();
    backUpAndRestore();
    setUpMetrics();
    deploy();
    rollBack();
    page.assertAllTaken();
    deployment.assertAllTaken();
  }

  /** The steps for a running cluster in docs/access.md. */
  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void noCallFailsWhileTlsAndUsersAreTurnedOn() throws Exception {
    page.skipTo("openssl req");
    makeKeysAndUsers();
    String settings = page.block("\"cluster\"");
    startHosts(settings.replaceAll(" *\"(tls|access|http)\".*\n", ""));
    String plain = " --at " + BRIDGES + " --authkey-file authkey";
    worker = ready("holdfast worker stock" + plain + " &");
    replaceApplication(BridgeAddress.of(shell.local(BRIDGES, ""), directory.resolve("authkey")), "42");
    awaitOutput("holdfast cluster status" + plain, SURVIVES);

    restartWith("db-1", settings);
    restartWith("db-2", settings);
    page.skipTo("holdfast worker");
    replaceWorker(page);
    // It begins at the host that it must skip.
    replaceApplication(asShop("db-3:7870,db-1:7870,db-2:7870"), "43");
    assertThat(shell.run(List.of("holdfast clients @production"))).contains(" shop ", " stock ");
    assertThat(shell.attempt("holdfast top --once @production").toString()).containsOnlyOnce("NO USERS")
        .contains(shell.local("db-3:7880 does not check users", ""));
    restartWith("db-3", settings);

    awaitOutput("holdfast top --once @production", CALM);
    shell.run(List.of("holdfast ls --at db-3:7870 --trust ca.pem --user shop --authkey-file shop.key"));
    assertThat(shell.attempt("holdfast ls" + plain).toString()).contains("exit code 3", "TLS");
    stopApplication();
    awaitOutput("holdfast state @production cart/sold", "{\"items\":" + sold + "}");
  }

  private void restartWith(String host, String settings) throws Exception {
    shell.addSettings(host, settings);
    onEach(List.of(host), List.of("systemctl restart holdfast"));
  }

  private void tryOnTestHost() throws Exception {
    List<String> starts = page.commands("serve", 2);
    final CommandRun host = ready(starts.get(0));
    CommandRun itsWorker = ready(starts.get(1));
    assertThat(shell.run(page.commands("types"))).contains("cart", "stock");
    assertThat(shell.run(page.commands("top"))).contains(CALM);
    shell.stop(itsWorker);
    shell.stop(host);
  }

  /** These commands need root, so they are only compared with those of the unit. */
  private void checkInstallation() throws Exception {
    assertThat(Files.readString(Path.of("examples/systemd/holdfast.service")).replace(" --now", ""))
        .contains(page.commands("useradd"));
  }

  private void makeKeysAndUsers() throws Exception {
    shell.run(page.commands("openssl req"));
    shell.run(page.commands("openssl rand"));
    shell.run(page.commands("users add"));
    List<String> checks = page.commands("users check", 2);
    shell.run(checks.subList(0, 1));
    assertThat(shell.attempt(checks.get(1)).toString()).contains("exit code 1", "denied");
  }

  private void startHosts(String settings) throws Exception {
    List<String> start = page.commands("systemctl start");
    for (String host : HOSTS) {
      shell.addSettings(host, settings);
      shell.runFor(host, start);
    }
    for (String host : HOSTS) {
      shell.awaitReady(host);
    }
  }

  private void connect() throws Exception {
    replaceWorker(page);
    // Only these two programs call the actors 42, so their states stay as the backup has them.
    assertThat(shell.run(ChecklistShop.javaProgram(directory, shell.local(page.block("SharedObjects"), ""))))
        .contains("the cart has 1");
    assertThat(shell.run(ChecklistShop.pythonProgram(directory, shell.local(page.block("holdfast.Manager"), ""))))
        .contains("the stock has 1");
    sold++;
    replaceApplication(asShop(BRIDGES), "43");
    List<String> checks = page.commands("clients", 2);
    assertThat(shell.run(checks.subList(0, 1))).contains(" shop ", " stock ");
    onEach(leaderLast().subList(2, 3), checks.subList(1, 2));
  }

  private BridgeAddress asShop(String bridges) {
    return BridgeAddress.of(shell.local(bridges, ""), directory.resolve("shop.key")).withUser("shop")
        .withTrust(directory.resolve("ca.pem").toString());
  }

  private void backUpAndRestore() throws Exception {
    shell.background(page.commands("backup run", 1).get(0));
    List<String> restore = page.commands("backup restore", 4);
    awaitOutput(restore.get(0), "the last good one is");
    shell.run(restore.subList(1, 3));
    CommandRun trial = ready(restore.get(3));
    assertThat(shell.run(page.commands("state"))).contains("items")
        .contains(shell.attempt("holdfast state @production cart/42").out());
    shell.stop(trial);
  }

  private void setUpMetrics() throws Exception {
    shell.run(page.commands("users token"));
    List<String> read = page.commands("curl");
    for (String host : HOSTS) {
      assertThat(shell.runFor(host, read)).contains("holdfast_heap_limit_bytes");
    }
    Files.writeString(directory.resolve("prometheus.yml"), page.block("scrape_configs"));
    Files.copy(Path.of("examples/prometheus/holdfast-alerts.yml"), directory.resolve("holdfast-alerts.yml"));
    shell.run(List.of("promtool check config prometheus.yml"));
  }

  private void deploy() throws Exception {
    List<String> user = page.commands("users add pipeline", 5);
    shell.run(user.subList(0, 4));
    onEach(HOSTS, user.subList(4, 5));
    awaitOutput("holdfast state @as-pipeline cart/42", "items");
    ChecklistShop.checkOut(directory, 2);
    preflight();
    onEach(leaderLast(), deployment.commands("systemctl restart"));
    replaceWorker(deployment);
    assertThat(shell.run(deployment.commands("migrate"))).contains(CALM);
    assertStoredVersion(2);
  }

  private void rollBack() throws Exception {
    shell.run(deployment.commands("--dry-run"));
    shell.run(deployment.commands("--to 1"));
    ChecklistShop.checkOut(directory, 1);
    preflight();
    replaceWorker(deployment);
    onEach(leaderLast(), deployment.commands("systemctl restart"));
    assertStoredVersion(1);
    stopApplication();
    awaitOutput("holdfast state @production cart/sold", "{\"items\":" + sold + "}");
    awaitOutput(page.commands("failed", 1).get(0), "No message has failed or waits.");
  }

  /** The calls keep their unit, so the operator accepts that caution, for the calls that happen to be waiting. */
  private void preflight() throws Exception {
    String accepted = " --accept cart.add@2 --accept stock.add@2 --accept stock.pack@2 --accept stock.packed@2";
    for (String command : deployment.commands("preflight")) {
      assertThat(shell.run(List.of(command + accepted))).contains("Found no problems.");
    }
  }

  private void assertStoredVersion(int version) throws Exception {
    for (String actor : List.of("cart/42", "cart/43", "stock/42", "stock/43")) {
      assertThat(shell.run(List.of("holdfast state @production --json " + actor))).contains("\"version\":" + version);
    }
  }

  private CommandRun ready(String command) throws Exception {
    CommandRun process = shell.background(command);
    process.awaitLine("READY");
    return process;
  }

  /** The last command of the next block starts the new worker. */
  private void replaceWorker(ChecklistPage from) throws Exception {
    List<String> commands = from.commands("holdfast worker");
    shell.run(commands.subList(0, commands.size() - 1));
    CommandRun old = worker;
    worker = ready(commands.get(commands.size() - 1));
    if (old != null) {
      shell.stop(old);
    }
    awaitAnswers();
  }

  private void replaceApplication(BridgeAddress address, String key) throws Exception {
    List<ChecklistCaller> next = List.of(new ChecklistCaller(vertx, address, "cart/" + key),
        new ChecklistCaller(vertx, address, "stock/" + key));
    stopApplication();
    application = next;
    awaitAnswers();
  }

  private void stopApplication() throws Exception {
    for (ChecklistCaller caller : application) {
      long calls = caller.stop();
      sold += caller.actor.startsWith("stock/") ? calls : 0;
    }
  }

  private void onEach(List<String> hosts, List<String> commands) throws Exception {
    for (String host : hosts) {
      shell.runFor(host, commands);
      awaitAnswers();
    }
  }

  private void awaitAnswers() throws Exception {
    for (ChecklistCaller caller : application) {
      caller.awaitAnswer();
    }
  }

  private List<String> leaderLast() throws Exception {
    String leader = awaitOutput("holdfast cluster status @production", SURVIVES).lines()
        .filter(line -> line.matches(".*:\\d+ .*\\b(leader|owner)\\b.*")).findFirst().orElseThrow();
    return HOSTS.stream().sorted(Comparator.comparing(host -> leader.contains(shell.local("$HOST:7880", host))))
        .toList();
  }

  /** Repeats a command that only looks, as an operator does. */
  private String awaitOutput(String command, String wanted) throws Exception {
    long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    String output = shell.attempt(command).toString();
    while (!output.contains(wanted) && System.nanoTime() < endNs) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
      output = shell.attempt(command).toString();
    }
    assertThat(output).as(command).contains(wanted);
    return output;
  }
}
