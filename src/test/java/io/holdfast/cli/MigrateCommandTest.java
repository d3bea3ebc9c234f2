package io.holdfast.cli;

import static io.holdfast.cli.EraseCommandTest.said;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Savings;
import io.holdfast.actor.Savings.FirstSavings;
import io.holdfast.actor.Savings.SecondSavings;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LongTest;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast migrate}, what {@code top} says of it, and the repair of an entry. */
@Timeout(120)
@LongTest
class MigrateCommandTest {
  @Closing
  private AnasHost host;
  private SharedObjects objects;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    host = new AnasHost(directory, new Permission(List.of(new NamePattern("savings/1*")), List.of(), List.of("*")));
    host.vertx().deployVerticle(Actors.of(FirstSavings.class)).await();
    objects = host.connect("bank");
  }

  private Savings savings(int key) {
    return objects.actor(Savings.class, "" + key);
  }

  @Test
  void aTypeGoesForwardsAndBackOnceEveryActorCanBeConverted() throws Exception {
    Future.all(IntStream.range(0, 1_010).mapToObj(key -> savings(key).book(0, key == 1 ? 600 : 0, 3)).toList()).await();
    savings(1).book(600, 1, Savings.NO_UPGRADE).await();
    String second = host.vertx().deployVerticle(Actors.of(SecondSavings.class)).await();
    String top;
    do { // the host reuses an overview for a moment
      top = said(0, host.run("top --once"));
    } while (!top.contains("Versions of savings"));
    assertThat(top).contains("States of another version: 1010; actors with such entries: 1.",
        "converts those of earlier versions; for a later version, deploy its class");

    assertThat(said(1, host.run("migrate savings/ --dry-run"))).contains("1,010 states and 600 entries fit",
        "1 entry would be declined (savings/1 lines[600])");
    assertThat(said(1, host.run("migrate savings/"))).contains("1 entry would be declined", "has not begun");
    assertThat(versionOf(2)).isOne();
    assertThat(said(0, host.run("state savings/1 --entries lines --key 600 --set euros=7")))
        .isEqualTo("{\"key\":600,\"version\":2,\"value\":{\"cents\":700}}");
    assertThat(said(0, host.run("migrate savings/ --json")))
        .contains("\"states_changed\":1009,\"entries_changed\":600");

    assertThat(said(0, host.run("migrate savings/ --to 1"))).contains("States stored anew: 1010; entries: 601.");
    savings(2).book(0, 1, 1).await();
    host.vertx().undeploy(second).await();
    assertThat(savings(2).book(0, 0, 1).await()).isEqualTo(5);
    assertThat(savings(1).booked(600).await()).isEqualTo(7);
  }

  private long versionOf(int key) {
    return objects.host().actorStates("savings/" + key, List.of(), "", 1).await().states().get(0).version();
  }

  @Test
  void aDowngradeThatDoesNotUndoItsUpgradeFailsBeforeAnythingIsStored() throws Exception {
    host.vertx().deployVerticle(Actors.of(Savings.ForgetfulSavings.class)).await();
    savings(1).book(0, 600, 0).compose(booked -> savings(2).book(0, 0, 3)).await();

    assertThat(said(1, host.run("migrate savings/ --to 1"))).contains("savings/2", "'cents'", "has not begun");
    assertThat(said(1, host.run("migrate savings/ --to 1 --dry-run --json"))).contains(
        "\"back_to\":1,\"field\":\"cents\",\"effect\":\"drifts\",\"count\":1");
    assertThat(versionOf(1)).isEqualTo(2);
    assertThat(savings(2).book(0, 0, 1).await()).isEqualTo(4);
    assertThat(said(1, host.run("migrate savings/ --to 3"))).contains("deploy that version first");
  }

  @Test
  void preflightWarnsOfARollbackWhichEndsWhenOtherCodeTakesItsPlace() throws Exception {
    host.vertx().deployVerticle(Actors.of(SecondSavings.class)).await();
    savings(1).book(0, 1, 3).await();
    said(0, host.run("migrate savings/ --to 1"));
    assertThat(said(1, host.run("preflight --actors " + Savings.ThirdSavings.class.getName())))
        .contains("whatever version 1 cannot hold", "'cents'", "holdfast migrate savings/");

    host.vertx().deployVerticle(Actors.of(Savings.ThirdSavings.class)).await();
    savings(1).book(0, 1, 1).await();
    assertThat(versionOf(1)).isEqualTo(3);
  }

  @Test
  void aWarningFailsUnlessItIsAccepted() throws Exception {
    savings(2).book(0, 0, Savings.NO_DOWNGRADE).compose(booked -> savings(1).book(0, 0, 3)).await();
    String preflight = "preflight --actors " + SecondSavings.class.getName();

    assertThat(said(1, host.run(preflight))).contains("savings/2").endsWith("Found no problems and 2 warnings.");
    said(0, host.run(preflight + " --accept savings.state@2 --accept savings.euros@2"));
  }

  @Test
  void aWarningKeepsAMigrationFromBeginning() throws Exception {
    raiseLockersWithoutAnUpgradeOfEntries();
    String migrate = "migrate locker/";
    assertThat(said(1, host.run(migrate))).contains("have no upgrade", "has not begun");
    assertThat(said(1, host.run(migrate + " --fail-on-warnings --accept locker.other@2"))).contains("has not begun");
    assertThat(host.run(migrate + " --accept locker.log@2 --json").out()).singleElement().asString()
        .contains("\"states_changed\":1,\"entries_changed\":1");
  }

  private void raiseLockersWithoutAnUpgradeOfEntries() {
    host.vertx().deployVerticle(Actors.of(Locker.LockerActor.class)).await();
    objects.actor(Locker.class, "1").good("read").await();
    host.vertx().deployVerticle(Actors.of(Locker.LockerInCents.class)).await();
  }

  @Test
  void anEntryIsEditedOnlyIfItFitsAndCanBeRemoved() throws Exception {
    savings(1).book(0, 2, 3).await();
    String entry = "state savings/1 --entries lines --key 1 ";
    assertThat(said(1, host.run(entry + "--set euros=many"))).contains("'euros' takes a whole number");
    assertThat(said(1, host.run(entry + "--delete --if-number 1"))).contains("StaleToken");
    said(0, host.run(entry + "--replace {\"euros\":9}"));
    assertThat(savings(1).booked(1).await()).isEqualTo(9);
    said(0, host.runAsAna(entry + "--delete"));
    assertThat(said(1, host.run(entry + "--delete"))).contains("has no entry");
    assertThat(said(0, host.run("state savings/1"))).contains("{\"euros\":3}", "lines (1)");
  }

  @Test
  void aUserNeedsTheWholeTypeToMigrateAndOneActorToSeeItsSchemas() throws Exception {
    assertThat(said(1, host.runAsAna("migrate savings/"))).contains("may not call 'begin_migration' on 'savings/*'");
    assertThat(said(1, host.runAsAna("call", "", "mend_entry", "savings/2", "1", "lines", "1"))).contains("Denied");
    assertThat(said(0, host.runAsAna("call", "", "actor_schemas", "savings"))).contains("euros");
    assertThat(said(1, host.runAsAna("call", "", "actor_schemas", "cart"))).contains("Denied");
    savings(1).book(0, 0, 3).await();
    assertThat(said(1, host.runAsAna("migrate savings/ --dry-run"))).contains("may not call 'begin_migration'");
    assertThat(said(2, host.run("migrate savings/ --dry-run --accept lines"))).contains("order.total@2");
    assertThat(said(2, host.run("migrate savings/1"))).contains("all actors of a type");
  }
}
