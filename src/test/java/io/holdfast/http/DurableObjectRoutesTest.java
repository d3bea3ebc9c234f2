package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.host.SharedVerticle;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What the dashboard asks about a durable object, and who gets its state. */
class DurableObjectRoutesTest extends HttpHost {
  private static final String ANAS_KEY = "anas-key-0123456789";
  private static final String BOB = "/api/objects/bob";
  private static final String FROM_THE_START = "{\"from\":0,\"wait\":0}";
  private static final String IBAN = "DE02-hunter2";

  private final Users users = new Users(UsersFile.EMPTY);

  public static class Payee {
    private transient int moves;
    private String iban = "";

    public int move(String to) {
      iban = to;
      return ++moves;
    }
  }

  @Override
  HttpOptions options() {
    return super.options().setUsers(users);
  }

  @BeforeAll
  void deploy() {
    await(vertx().deployVerticle(SharedVerticle.durable("bob", Payee.class, Payee::new).without("moves")));
    program().call(BOB + "/move", JsonArray.of(IBAN).encode());
  }

  private Program anaWhoMay(String... operations) {
    users.replace(UsersFile.EMPTY.with(new UserEntry("ana", new UserKey(ANAS_KEY), Optional.empty(),
        List.of(new Permission(List.of(new NamePattern("bob")), List.of(), List.of(operations)),
            new Permission(List.of(new NamePattern("")), List.of(), List.of("overview", "list"))),
        List.of(), List.of())));
    Program ana = stranger();
    ana.prove(ANAS_KEY, JsonObject.of("user", "ana"));
    return ana;
  }

  @Test
  void itsDescriptionNamesItsNodeAndNothingOfItsState() {
    Program ana = anaWhoMay("find", "describe", "move");
    JsonObject about = (JsonObject) ana.call(BOB + "/$describe", "[]");
    assertThat(List.of(about.getValue("node"), about.getValue("deployed_as"), about.getValue("not_stored")))
        .containsExactly(host().nodeId(), "durable", JsonArray.of("moves"));
    assertThat(List.of(about, ana.get(BOB).json(), ana.get("/api/objects").json(), ana.get("/api/overview").json()))
        .asString().doesNotContain(IBAN);
    assertThat(ana.post(BOB + "/facts", FROM_THE_START).error()).isEqualTo("Denied");
  }

  @Test
  void aUserWhoMayReadGetsItsState() {
    JsonObject facts = (JsonObject) anaWhoMay("reads").call(BOB + "/facts", FROM_THE_START);
    assertThat(facts.getJsonObject("gap").getJsonArray("state").getJsonObject(0).getJsonObject("parts")
        .getJsonObject("state")).isEqualTo(JsonObject.of("iban", IBAN));
  }
}
