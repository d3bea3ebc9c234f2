package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.host.SharedVerticle;
import io.holdfast.http.Program.Answer;
import io.holdfast.model.Default;
import io.holdfast.model.JavaValues;
import io.holdfast.model.SharedType;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each part of a call is used, or the call is refused. The rule is the same for every kind of Java class. */
class CallInputTest extends HttpHost {
  private static final List<String> TARGETS = List.of("/api/actors/post/1/", "/api/actors/counter_clerk/1/",
      "/api/objects/clerk/");
  /** The operation, its body, and then its result or a part of its refusal. */
  private static final String CASES = """
      send | [{'deliveryNote': 'n', 'count': 1, 'tags': []}] | n 1 [] 3
      send | [{'delivery_note': 'n', 'count': 1, 'tags': [], 'maxDays': 4}] | n 1 [] 4
      send | {'theParcel': {'count': 1, 'tags': ['a']}} | - 1 [a] 3
      send | [{'delivery_note': 'n', 'count': 1, 'tags': [], 'max_days': 4, 'newer': null}] | n 1 [] 4
      send | [{'delivery_nte': 'n', 'count': 1, 'tags': []}] | refused 'delivery_nte'
      send | [{'count': 1, 'tags': [], 'max_dys': null}] | refused 'max_dys'
      send | [{'delivery_note': 'n', 'deliveryNote': 'm', 'count': 1, 'tags': []}] | refused 'deliveryNote'
      send | [{'count': 1}] | refused 'tags'
      send | [{'tags': []}] | refused 'count'
      set_members | {} | refused 'members'
      price | [{'unit_price': 5, 'sizes': []}] | 5 [] 1
      price | [{'unitPrice': 5, 'sizes': [], 'units': 2}] | 5 [] 2
      price | [{'unitPrice': 5, 'sizes': [], 'unit': 2}] | refused 'unit'
      price | [{'sizes': []}] | refused 'unitPrice'
      price | [{'unitPrice': 5}] | refused 'sizes'
      price | [{'unitPrice': 5, 'sizes': [], 'units': null}] | refused 'units'
      hook | [{'id': 'a', 'more': 1}] | a
      pay | [{'kind': 'card', 'cents': 1}] | Card[cents=1]
      pay | [{'kind': 'card', 'cents': 1, 'tip': 2}] | refused 'tip'
      """;
  private static final Promise<List<String>> SCHEDULED = Promise.promise();

  public record Parcel(Optional<String> deliveryNote, Integer count, List<String> tags, @Default("3") int maxDays) {
  }

  public record Charge(BigDecimal netAmount) {
  }

  public static final class Line {
    public int unitPrice;
    public List<String> sizes;
    public int units = 1;
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  public static final class Hook {
    public String id;
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
  public interface Means {
  }

  public record Card(int cents) implements Means {
  }

  @SharedType("post")
  public interface Post {
    Future<String> send(Parcel theParcel);

    Future<String> charge(Charge charge);

    Future<String> setMembers(List<String> members);

    Future<String> price(Line line);

    Future<String> hook(Hook hook);

    Future<String> pay(Means means);
  }

  public static class Clerk {
    public String send(Parcel theParcel) {
      return "%s %s %s %s".formatted(theParcel.deliveryNote.orElse("-"), theParcel.count, theParcel.tags,
          theParcel.maxDays);
    }

    public String setMembers(List<String> members) {
      return members.toString();
    }

    public String price(Line line) {
      return line.unitPrice + " " + line.sizes + " " + line.units;
    }

    public String hook(Hook hook) {
      return hook.id;
    }

    public String pay(Means means) {
      return means.toString();
    }

    public String later(Line line) {
      SCHEDULED.complete(List.of(price(line)));
      return "";
    }
  }

  public static class PostActor extends Actor<Card> implements Post {
    @Override
    protected Card initial() {
      return new Card(0);
    }

    @Override
    public Future<String> send(Parcel theParcel) {
      return Future.succeededFuture(new Clerk().send(theParcel));
    }

    @Override
    public Future<String> charge(Charge charge) {
      return Future.succeededFuture(charge.netAmount.toString());
    }

    @Override
    public Future<String> setMembers(List<String> members) {
      return Future.succeededFuture(members.toString());
    }

    @Override
    public Future<String> price(Line line) {
      return Future.succeededFuture(new Clerk().price(line));
    }

    @Override
    public Future<String> hook(Hook hook) {
      return Future.succeededFuture(hook.id);
    }

    @Override
    public Future<String> pay(Means means) {
      return Future.succeededFuture(means.toString());
    }
  }

  @BeforeAll
  void deploy() {
    await(vertx().deployVerticle(Actors.of(PostActor.class)));
    await(vertx().deployVerticle(SharedVerticle.perKey("counter_clerk", Clerk.class, key -> new Clerk())));
    await(host().deployPlain("clerk", new Clerk()));
    make("counter", "stock");
    make("schedule", "plans");
  }

  static Stream<Object[]> cases() {
    return TARGETS.stream().flatMap(target -> CASES.lines().map(line -> line.split(" \\| "))
        .map(each -> new Object[] {target + each[0], each[1].replace('\'', '"'), each[2]}));
  }

  private static void assertRefused(Answer answer, String part) {
    assertThat(answer.status()).as("%s", answer.json()).isEqualTo(400);
    assertThat(answer.json().getJsonObject("error").getString("message")).contains(part);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void anArgumentArrivesWholeOrIsRefused(String path, String body, String expected) {
    Answer answer = program().post(path, body);
    if (expected.startsWith("refused ")) {
      assertRefused(answer, expected.substring("refused ".length()));
    } else {
      assertThat(answer.json().getValue("result")).as("%s", answer.json()).isEqualTo(expected);
    }
  }

  @Test
  void aDecimalKeepsItsDigitsUnderJavasName() {
    assertThat(program().post("/api/actors/post/1/charge", "[{\"netAmount\": 12345678901234567.890}]").json()
        .getValue("result")).isEqualTo("12345678901234567.890");
  }

  @Test
  void anItemOfAQueueMayHaveJavasNames() {
    assertThat(JavaValues.toJava(DictValue.of("netAmount", 5), Charge.class).netAmount).isEqualTo("5");
  }

  @Test
  void aScheduledCallIsReadAsItWasStored() {
    assertThat(program().post("/api/objects/plans/after", """
        ["job", 0, {"object": "clerk", "op": "later", "args": [{"gone": 1}]}]""").status()).isEqualTo(200);
    assertThat(await(SCHEDULED.future())).containsExactly("0 null 1");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      objects/stock/add?amount=50 | `` | 'amount'
      objects/stock/add?timeout=1000&timeout=2000 | `` | 'timeout'
      actors/post/1/hook?id=a | [{}] | 'id'
      host/list?prefix=a | `` | 'prefix'
      objects/stock/batch | [[{"op": "add", "arg": [50]}]] | 'arg'
      host/batch | [[{"object": "stock", "op": "add", "arg": [50]}]] | 'arg'
      objects/plans/after | ["typo", 0, {"object": "stock", "op": "add", "arg": [50]}] | 'arg'
      """)
  void noPartOfARequestIsLeftOut(String route, String body, String name) {
    assertRefused(program().post("/api/" + route, body), name);
    assertThat(program().post("/api/objects/stock/get", "").json().getValue("result")).isEqualTo(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"actors/post/1/state?version=2", "states/post%2F1?version=2", "objects/stock?version=2",
      "actors/post/1/live?version=2", "search/post?limit=1&limit=2", "objects?limit=1&limit=2"})
  void noPartOfAQueryIsLeftOut(String route) {
    assertRefused(program().get("/api/" + route), route.replaceAll(".*[?&](\\w+)=.*", "'$1'"));
  }
}
