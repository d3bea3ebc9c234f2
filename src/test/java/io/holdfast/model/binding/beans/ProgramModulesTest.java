package io.holdfast.model.binding.beans;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorKit;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.JacksonModules;
import io.holdfast.model.JavaValues;
import io.holdfast.model.SharedType;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Classes that cannot be annotated get their form from the program's modules. */
class ProgramModulesTest {
  private static final Cash PRICE = Cash.of("EUR", new BigDecimal("12345678901234567.50"));
  private static final LocalDate DAY = LocalDate.of(2027, 1, 31);

  /** As Joda's Money, it has only factories, and getters that lead to other amounts. */
  public static final class Cash {
    private final String text;

    private Cash(String[] parts) {
      text = String.join(" ", parts);
    }

    static Cash of(String currency, BigDecimal amount) {
      return new Cash(new String[] {currency, amount.toString()});
    }

    public Cash getNegated() {
      return of(text.substring(0, 3), new BigDecimal(text.substring(4)).negate());
    }

    @Override
    public String toString() {
      return text;
    }
  }

  public static class Coupon {
    private final LocalDate until;

    private Coupon(String[] day) {
      until = LocalDate.parse(day[0]);
    }

    static Coupon endingOn(LocalDate day) {
      return new Coupon(new String[] {day.toString()});
    }

    public LocalDate getUntil() {
      return until;
    }

    public String getSalt() {
      return "secret";
    }
  }

  abstract static class CouponMixIn {
    @JsonCreator
    static Coupon endingOn(@JsonProperty("until") LocalDate day) {
      return Coupon.endingOn(day);
    }

    @JsonIgnore
    abstract String getSalt();
  }

  public record Priced(List<Cash> prices, Coupon coupon) {
  }

  @SharedType("pricing")
  public interface Pricing {
    Future<Priced> price(Cash price, Coupon coupon);
  }

  static final class PricingActor extends Actor<Priced> implements Pricing {
    @Override
    protected Priced initial() {
      return new Priced(List.of(), null);
    }

    @Override
    public Future<Priced> price(Cash price, Coupon coupon) {
      setState(new Priced(List.of(price), coupon));
      return Future.succeededFuture(state());
    }
  }

  @BeforeAll
  static void addModules() {
    JacksonModules.add(new SimpleModule().addSerializer(Cash.class, new JsonSerializer<>() {
      @Override
      public void serialize(Cash cash, JsonGenerator out, SerializerProvider provider) throws IOException {
        out.writeStartObject();
        out.writeStringField("currency", cash.text.substring(0, 3));
        out.writeNumberField("amount", new BigDecimal(cash.text.substring(4)));
        out.writeEndObject();
      }
    }).addDeserializer(Cash.class, new JsonDeserializer<>() {
      @Override
      public Cash deserialize(JsonParser in, DeserializationContext context) throws IOException {
        JsonNode read = context.readTree(in);
        return Cash.of(read.get("currency").asText(), read.get("amount").decimalValue().setScale(2));
      }
    }), new SimpleModule().setMixInAnnotation(Coupon.class, CouponMixIn.class));
  }

  @Test
  void aSerializerAndAMixInGiveTheFormThatEveryClientReads() {
    assertThat(JavaValues.toValue(new Priced(List.of(PRICE), Coupon.endingOn(DAY)))).isEqualTo(DictValue.of(
        "prices", Value.list(DictValue.of("currency", "EUR",
            "amount", JavaValues.toValue(new BigDecimal("12345678901234567.50")))),
        "coupon", DictValue.of("until", JavaValues.toValue(DAY))));
  }

  @Test
  void theyApplyToTheArgumentsTheResultAndTheStateOfAnActor() {
    ActorKit<Pricing> kit = ActorKit.of(PricingActor.class, "1");
    Priced result = await(kit.actor().price(PRICE, Coupon.endingOn(DAY)));
    assertThat(List.of(result, kit.restart().state(Priced.class).orElseThrow())).allSatisfy(priced -> {
      assertThat(priced.prices()).singleElement().hasToString(PRICE.toString());
      assertThat(priced.coupon().getUntil()).isEqualTo(DAY);
    });
  }

  public interface Quotes {
    Future<Void> quoteTo(Consumer<Cash> listener);
  }

  public static class Ticker {
    public void quoteTo(Consumer<Cash> listener) {
      listener.accept(PRICE);
    }
  }

  @Test
  void theyApplyToEvents() {
    Vertx vertx = Vertx.vertx();
    try {
      await(vertx.deployVerticle(SharedVerticle.ofPlain("ticker", new Ticker())));
      Promise<Cash> heard = Promise.promise();
      await(await(SharedObjects.connect(vertx)).existing(Quotes.class, "ticker").quoteTo(heard::complete));
      assertThat(await(heard.future())).isNotSameAs(PRICE).hasToString(PRICE.toString());
    } finally {
      await(vertx.close());
    }
  }

  @Test
  void aValueOfAnotherFormAndASubclassAreRefused() {
    assertThatThrownBy(() -> JavaValues.toJava(DictValue.of(), Cash.class))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> JavaValues.toValue(new Priced(List.of(), new Coupon(new String[] {"2027-01-31"}) { })))
        .hasMessageContaining("would be read as");
  }

  public static class Early {
    public int count;
  }

  @Test
  void aModuleComesTooLateForAClassThatHasAForm() {
    Value before = JavaValues.toValue(new Early());
    assertThatThrownBy(() -> JacksonModules.add(new SimpleModule().setMixInAnnotation(Early.class, Object.class)))
        .isInstanceOf(IllegalStateException.class).hasMessageContaining(Early.class.getName());
    assertThat(JavaValues.toValue(new Early())).isEqualTo(before);
  }
}
