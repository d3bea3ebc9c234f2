package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Auction;
import io.holdfast.actor.CountingAuction;
import io.holdfast.actor.Guestbook;
import io.holdfast.actor.Sale;
import io.holdfast.actor.Savings;
import io.holdfast.client.SharedObjects;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** States over HTTP, and who may read and mend them. */
class StateRoutesTest extends HttpHost {
  private static final String ANAS_KEY = "anas-key-0123456789";

  private final Users users = new Users(UsersFile.EMPTY);
  private SharedObjects objects;

  @Override
  HttpOptions options() {
    return super.options().setUsers(users);
  }

  @BeforeAll
  void sell() {
    await(vertx().deployVerticle(Actors.of(Sale.SaleActor.class)));
    await(vertx().deployVerticle(Actors.of(Guestbook.GuestbookActor.class)));
    objects = await(SharedObjects.connect(vertx()));
    await(objects.actor(Guestbook.class, "1").write(1, 5, "secret"));
    Stream.of("a1", "a2", "b-secret", "c", "c-secret", "d1").forEach(key -> await(sale(key).place(key.length())));
  }

  private Sale sale(String key) {
    return objects.actor(Sale.class, key);
  }

  private void anaMay(Permission... permissions) {
    users.replace(UsersFile.EMPTY.with(new UserEntry("ana", new UserKey(ANAS_KEY), Optional.empty(),
        List.of(permissions), List.of(), List.of())));
  }

  private static Permission may(String objects, String... operations) {
    return new Permission(Stream.of(objects.split(" ")).map(NamePattern::new).toList(), List.of(), List.of(operations));
  }

  private Program ana(Permission... permissions) {
    anaMay(permissions);
    Program ana = stranger();
    ana.prove(ANAS_KEY, new JsonObject().put("user", "ana"));
    return ana;
  }

  private static Program.Answer mend(Program program, String key, long number) {
    return program.post("/api/host/mend_state", "[\"sale/" + key + "\"," + number + ",[\"note=mended\"]]");
  }

  @Test
  void aStateIsReadAndFound() {
    Program program = program();
    JsonObject state = program.get("/api/states/sale%2Fc").json();
    assertThat(state.fieldNames()).containsExactly("actor", "key", "number", "version", "state");
    assertThat(program.get("/api/states?prefix=sale/&where=stage=PAYING&where=count%3C2").json().getJsonArray("states"))
        .containsExactly(state);
    assertThat(program.get("/api/states?prefix=sale/&where=status=1").status()).isEqualTo(400);
    assertThat(program.get("/api/states?prefix=sale/&after=9:x").message()).contains("'next'");
    assertThat(program.get("/api/states?prefix=sale/&limit=1001").message()).contains("1 to 1000");
    assertThat(program.get("/api/states/sail%2F1/live").message()).contains("type 'sail', but guestbook, sale");
    make("dict", "stock/tea");
    assertThat(program.get("/api/states/stock%2Ftea").error()).isEqualTo("WrongType");
    assertThat(program.get("/api/openapi.json").json().getJsonObject("paths").fieldNames())
        .contains("/api/states", "/api/states/{name}", "/api/states/{name}/live", "/api/host/mend_state");
  }

  private static List<String> keysOf(JsonObject page) {
    return page.getJsonArray("states").stream().map(state -> ((JsonObject) state).getString("key")).toList();
  }

  @Test
  void pagesAndTotalsArePlainJsonAndCoverOnlyWhatTheirUserMayWatch() {
    Program ana = ana(may("sale/a1 sale/c sale/d1", "reads"));
    String search = "/api/search/sale?where=count%3E0&where=count%3C9&order_by=-total,count&limit=2";
    JsonObject first = ana.get(search).json();
    assertThat(keysOf(first)).containsExactly("d1", "a1");
    assertThat(ana.get(search.replace(",", "&order_by=") + "&after=" + first.getString("next")).json())
        .isEqualTo(JsonObject.of("states", JsonArray.of(ana.get("/api/actors/sale/c/state").json()), "next", null,
            "read", 3, "index", JsonArray.of()));
    assertThat(keysOf(program().get("/api/search/sale?prefix=c").json())).containsExactly("c", "c-secret");
    assertThat(keysOf(ana.get(search + "&where=count+in+%5B1,2,3%5D").json())).containsExactly("d1", "a1");
    assertThat(ana.get("/api/totals/sale?sum=total&sum=count").json().encode())
        .isEqualTo("{\"count\":3,\"sums\":{\"total\":\"0.50\",\"count\":5},\"read\":3,\"index\":[]}");
    assertThat(List.of(search, "/api/totals/sale?sum=total"))
        .allMatch(path -> ana.get(path + "&tagged=true").toString().contains("$foreign"));
    assertThat(ana.get("/api/totals/sale?prefix=b").error()).isEqualTo("Denied");
    Map.of("search/sale?orderBy=total", "orderBy", "search/sale?order_by=totl", "no component", "search/sale?after=x",
        "'next'", "search/sale?after=" + first.getString("next"), "another search", "search/sale?limit=1001", "1000",
        "totals/sale?sum=stage", "cannot add up", "totals/sale?limit=1", "limit", "search/Sale", "api/search/TYPE",
        "states?prefix=sale/&order_by=total", "order_by").forEach((wrong, says) ->
            assertThat(ana.get("/api/" + wrong)).matches(answer -> answer.status() == 400)
                .extracting(Program.Answer::message).asString().contains(says));
  }

  @Test
  void aSearchShowsNothingOfWhatItsUserMayNotWatch() {
    Program ana = ana(may("sale/a* sale/a1 sale/c", "reads"), may("sale/d*", "facts"), may("sale/*", "pay"),
        new Permission(List.of(new NamePattern("*")), List.of("dict"), List.of("*")));
    List<String> keys = new ArrayList<>();
    for (String after = ""; after != null;) {
      Program.Answer page = ana.get("/api/states?prefix=sale&limit=1&after="
          + URLEncoder.encode(after, StandardCharsets.UTF_8));
      assertThat(page.toString()).doesNotContain("secret");
      page.json().getJsonArray("states").forEach(state -> keys.add(((JsonObject) state).getString("key")));
      after = page.json().getString("next");
    }
    assertThat(keys).containsExactly("a1", "a2", "c", "d1");
    assertThat(ana.get("/api/states?prefix=sale/&after=0:sale/b").toString()).doesNotContain("secret");
    for (String path : List.of("?prefix=sale/b", "/sale%2Fb-secret", "/sale%2Fb-none", "/sale%2Fb-secret/live")) {
      assertThat(ana.get("/api/states" + path).error()).isEqualTo("Denied");
    }
    assertThat(ana.post("/api/objects/sale%2Fb-secret/$state", "[{\"wait_ms\":0}]").error()).isEqualTo("Denied");
  }

  @Test
  void aReaderWithAVersionGetsThatVersionOfWhatItsUserMayWatch() {
    String deployment = await(vertx().deployVerticle(Actors.of(Savings.SecondSavings.class)));
    Stream.of("a", "secret").forEach(key -> await(objects.actor(Savings.class, key).book(0, 1, 3)));
    Program ana = ana(may("savings/a", "reads"));
    for (String path : List.of("states/savings%2Fa?", "states?prefix=savings/a&where=euros=3&",
        "states/savings%2Fa/entries?name=lines&", "actors/savings/a/state?", "actors/savings/a/entries?name=lines&")) {
      assertThat(ana.get("/api/" + path + "state_version=1").json().encode())
          .contains("\"version\":1", "{\"euros\":3}").doesNotContain("cents");
      assertThat(ana.get("/api/" + path + "state_version=3").error()).isEqualTo("Unavailable");
      assertThat(ana.get("/api/" + path.replaceFirst("(/|%2F)a", "$1secret") + "state_version=1").error())
          .isEqualTo("Denied");
    }
    assertThat(ana.get("/api/states?prefix=savings/&state_version=1").json().getJsonArray("states")).hasSize(1);
    assertThat(ana.get("/api/search/savings?order_by=euros&state_version=1").toString()).contains("{\"euros\":3}");
    assertThat(ana.get("/api/totals/savings?sum=euros&state_version=1").toString()).contains("{\"euros\":3}");
    JsonObject described = ana.get("/api/openapi.json").json().getJsonObject("paths");
    assertThat(List.of("search/savings", "totals/savings", "actors/savings/{key}/state", "actors/savings/{key}/live",
        "actors/savings/{key}/entries"))
        .allMatch(path -> described.getJsonObject("/api/" + path).encode().contains("state_version"));
    assertThat(ana.post("/api/host/matching_states", "[{\"versions\":[1]},\"sale\",[],[]]").error())
        .isEqualTo("Denied");
    await(vertx().undeploy(deployment));
  }

  @Test
  void entriesAreReadInPages() {
    Program program = program();
    String lines = "/api/states/guestbook%2F1/entries?name=lines";
    assertThat(program.get(lines + "&reverse=true&after=4&limit=1").json().encode()).isEqualTo(
        "{\"entries\":[{\"key\":3,\"version\":1,\"value\":{\"text\":\"secret\",\"line\":3}}],\"next\":3}");
    Map.of("&limit=1001", "1 to 1000", "&reverse=yes", "reverse", "&from=one", "whole numbers", "&form=1", "form",
        "&from=" + "1".repeat(1_025), "limit is 1024").forEach((wrong, says) ->
            assertThat(program.get(lines + wrong).message()).contains(says));
    assertThat(program.get("/api/openapi.json").json().getJsonObject("paths")
        .getJsonObject("/api/states/{actor}/entries").encode()).contains("\"name\":\"actor\",\"in\":\"path\"");
  }

  @Test
  void onlyWhoMayWatchAnActorGetsItsEntries() {
    String lines = "/api/states/guestbook%2F1/entries?name=lines";
    String read = "[{\"name\":\"lines\",\"reverse\":false,\"limit\":5,\"of_operation\":false}]";
    String direct = "/api/objects/guestbook%2F1/$entries";
    assertThat(program().post(direct, read).toString()).as("with the shared key").contains("secret");
    Program ana = ana(may("guestbook/1", "write", "entries", "actor_entries", "batch"), may("guestbook/2", "*"));
    assertThat(List.of(ana.get(lines), ana.post(direct, read), ana.post("/api/objects/guestbook%2F1/batch",
        "[[{\"op\":\"$entries\",\"args\":" + read + "}]]"))).map(Program.Answer::error).containsOnly("Denied");
    anaMay(may("guestbook/1", "facts"));
    assertThat(ana.get(lines).toString()).contains("secret");
  }

  @Test
  void storedCallsHaveAPermissionOfTheirOwnAndLimits() {
    String calls = "/api/host/stored_calls";
    Program ana = ana(may("sale/*", "*"), may("", "reads"));
    assertThat(ana.post(calls, "[[\"sale\"]]").error()).isEqualTo("Denied");
    anaMay(may("", "stored_calls"));
    assertThat(ana.post(calls, "[[\"sale\"]]").toString()).contains("\"calls\":[");
    assertThat(List.of("[[\"sale\"],\"\",1001]", "[[\"sale\"],\"1:\"]", "[[" + "\"a\",".repeat(1_000) + "\"a\"]]"))
        .map(arguments -> ana.post(calls, arguments).error()).containsOnly("BadArguments");
  }

  @Test
  void mendingHasAPermissionOfItsOwn() {
    Program ana = ana(may("sale/*", "reads", "pay", "mend"));
    long number = ana.get("/api/states/sale%2Fa2").json().getLong("number");
    assertThat(mend(ana, "a2", number).message()).contains("may not call 'mend_state'");
    assertThat(ana.post("/api/objects/sale%2Fa2/$mend", "[{}]").error()).isEqualTo("Denied");
    anaMay(may("sale/*", "mend_state"));
    assertThat(mend(ana, "a2", number).error()).isEqualTo("Denied");
    anaMay(may("sale/a2", "mend_state", "facts"));
    assertThat(mend(ana, "a2", number).status()).isEqualTo(200);
    assertThat(mend(ana, "a2", number).error()).isEqualTo("StaleToken");
  }

  @Test
  void streamsHaveALimitAndOneWhoseClientHasGoneDoesNotCount() {
    HttpOptions options = options();
    options.stateStreams = 1;
    HttpEntrance entrance = entrance(options);
    Program first = stranger(entrance).signedIn();
    Program second = stranger(entrance).signedIn();
    await(first.request(HttpMethod.GET, "/api/states/sale%2Fc/live").compose(HttpClientRequest::send)
        .map(response -> response.exceptionHandler(closed -> { })));
    assertThat(second.get("/api/states/sail%2F1/live").message()).contains("1 clients, its limit");
    first.close();
    until("room for a stream", () -> second.get("/api/states/sail%2F1/live").status() == 404);
  }

  @Test
  void eventsFollowTheAnswersOfAReadingOperation() {
    String deployment = await(vertx().deployVerticle(Actors.of(Auction.AuctionActor.class)));
    try {
      followAnswers(objects.actor(Auction.class, "7"), "/api/actors/auction/7/live?");
    } finally {
      await(vertx().undeploy(deployment));
    }
  }

  @Test
  void eventsEndWhenADeploymentMakesTheirOperationWrite() {
    StringBuffer heard = new StringBuffer();
    String first = await(vertx().deployVerticle(Actors.of(Auction.AuctionActor.class)));
    await(objects.actor(Auction.class, "8").bid("ann", 5));
    await(program().request(HttpMethod.GET, "/api/actors/auction/8/live?operation=highest")
        .compose(request -> request.send().map(response -> response.handler(heard::append))));
    until("the first answer", () -> heard.toString().contains("{\"result\":5}"));
    await(vertx().undeploy(first));
    String next = await(vertx().deployVerticle(Actors.of(CountingAuction.CountingAuctionActor.class)));
    try {
      await(objects.actor(CountingAuction.class, "8").close());
      until("the next question", () -> heard.toString().contains("not marked") || CountingAuction.CALLS.get() > 0);
      assertThat(CountingAuction.CALLS).hasValue(0);
    } finally {
      await(vertx().undeploy(next));
    }
  }

  private void followAnswers(Auction auction, String live) {
    String ann = "&args=" + URLEncoder.encode("{\"bidder\":\"ann\"}", StandardCharsets.UTF_8);
    Map.of("operation=close", "not marked", "operation=drop", "no operation", "operation=bid_of", "bidder",
        "operation=bid_of&args=%5B", "JSON", "args=%5B%5D", "operation=NAME").forEach((wrong, says) ->
            assertThat(program().get(live + wrong).message()).contains(says));
    assertThat(ana(may("auction/7", "facts")).get(live + "operation=highest").error()).isEqualTo("Denied");
    assertThat(ana(may("auction/7", "highest")).get(live + "operation=highest").error()).isEqualTo("Denied");

    StringBuffer heard = new StringBuffer();
    await(ana(may("auction/7", "reads")).request(HttpMethod.GET, live + "operation=bid_of" + ann)
        .compose(request -> request.send().map(response -> response.handler(heard::append)
            .endHandler(end -> heard.append("THE END")))));
    until("no bid", () -> heard.toString().contains("null"));
    await(auction.bid("bo", 3));
    until("an equal answer", () -> heard.toString().endsWith("\n:\n\n"));
    await(auction.bid("ann", 5));
    until("the bid", () -> heard.toString().contains("amount"));
    anaMay();
    await(auction.accept("ann"));
    until("the end", () -> heard.toString().endsWith("THE END"));
    assertThat(heard.toString().lines().filter(line -> line.startsWith("data: "))).hasSize(3).startsWith(
        "data: {\"result\":null}", "data: {\"result\":{\"amount\":5,\"accepted\":false}}")
        .last().asString().contains("Denied");
  }

  @Test
  void eventsFollowAStateUntilThePermissionIsTakenAway() {
    StringBuffer heard = new StringBuffer();
    await(ana(may("sale/live", "reads")).request(HttpMethod.GET, "/api/states/sale%2Flive/live")
        .compose(request -> request.send().map(response -> response.handler(heard::append)
            .endHandler(end -> heard.append("THE END")))));
    until("no state", () -> heard.toString().contains("\"number\":0,"));
    await(sale("live").note("two\n\nlines"));
    until("a state", () -> heard.toString().contains("two\\n\\nlines"));
    anaMay();
    await(sale("live").end());
    until("the end", () -> heard.toString().endsWith("THE END"));
    assertThat(heard.toString()).startsWith("event: message\ndata: {").contains("event: problem\ndata: {\"error\"");
  }
}
