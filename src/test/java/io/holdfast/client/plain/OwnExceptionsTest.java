package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.NullSerializer;
import io.holdfast.client.worker.Workers;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.kit.LogLines;
import io.holdfast.model.JavaValues;
import io.holdfast.object.Failures;
import io.holdfast.types.pool.ActorReply;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What arrives of an exception, at a blocking proxy and in {@code Failed}. */
class OwnExceptionsTest extends WithHost {
  private static final String LOGGER = "io.holdfast.client.blocking.OwnExceptions";
  private static final AtomicBoolean STRANGER_HAS_RUN = new AtomicBoolean();

  public static class Refused extends Exception {
    public final int code;

    Refused(String message) {
      this(500, message);
    }

    Refused(int code, String message) {
      super(message);
      this.code = code;
    }
  }

  record Mirror(String site, List<Short> ports) {
  }

  static final class Moved extends Refused {
    public final Mirror newPlace;
    public final transient String token = "secret";
    @JsonIgnore
    public final String pin = "secret";

    Moved(Mirror newPlace) {
      super(301, "moved");
      this.newPlace = newPlace;
    }

    @Override
    public String getMessage() {
      return super.getMessage() + " to " + newPlace.site();
    }
  }

  static final class Burdened extends Refused {
    public final Object load;

    Burdened(Object load) {
      super(413, "heavy");
      this.load = load;
    }
  }

  static final class Stranger extends Error {
    static {
      STRANGER_HAS_RUN.set(true);
    }
  }

  public interface Gateway {
    void open() throws Refused, IOException, SQLException;

    Future<Void> later();
  }

  public static class FailingGateway implements Gateway {
    private Throwable failure = new Moved(new Mirror("b", List.of((short) 80)));

    static FailingGateway with(Throwable failure) {
      FailingGateway gateway = new FailingGateway();
      gateway.failure = failure;
      return gateway;
    }

    @Override
    public void open() {
      throw new CompletionException(failure);
    }

    @Override
    public Future<Void> later() {
      return Future.failedFuture(failure);
    }
  }

  private Gateway throwing(Throwable failure) {
    return objects.blocking().existing(Gateway.class, share(FailingGateway.with(failure)));
  }

  private <T extends Throwable> T copyOf(T original, Class<T> type) {
    T copy = catchThrowableOfType(type, throwing(original)::open);
    assertThat(copy).isExactlyInstanceOf(type).hasMessage(original.getMessage()).hasCauseInstanceOf(Failed.class);
    return copy;
  }

  @Test
  void aDeclaredExceptionAndItsSubclassKeepTheirFields() {
    assertThat(copyOf(new Refused(404, "no such file"), Refused.class).code).isEqualTo(404);
    Mirror mirror = new Mirror("b", List.of((short) 80));
    Moved moved = copyOf(new Moved(mirror), Moved.class);
    assertThat(List.of(moved.code, moved.newPlace)).containsExactly(301, mirror);
    assertThat(((Failed) moved.getCause()).attributes()).asString().contains("new_place").doesNotContain("secret");
  }

  @JsonIgnore
  @JacksonAnnotationsInside
  @Retention(RetentionPolicy.RUNTIME)
  @interface Secret {
  }

  @JsonIgnoreType
  record Password(String text) {
  }

  @JsonIgnoreProperties("session")
  interface Discreet {
  }

  @JsonIgnoreProperties("card")
  static final class Declined extends Refused implements Discreet {
    @JsonProperty("card")
    public final String number = "secret";
    public final String session = "secret";
    public final Password password = new Password("secret");
    @Secret
    public final String token = "secret";
    @JsonIgnoreProperties("site")
    public final Mirror mirror = new Mirror("secret", List.of());
    @JsonSerialize(using = NullSerializer.class)
    public final String masked = "secret";
    @JsonProperty("why")
    public final String reason = "expired";

    Declined() {
      super(402, "declined");
    }
  }

  @JsonIncludeProperties("code")
  static final class Terse extends Refused {
    public final String pin = "secret";

    Terse() {
      super(403, "no");
    }
  }

  @Test
  void whatJacksonWouldHideOrMaskIsNotSent() {
    try (LogLines log = new LogLines(LOGGER)) {
      assertThat(catchThrowableOfType(Refused.class, throwing(new Declined())::open).getCause())
          .extracting(cause -> ((Failed) cause).attributes()).isEqualTo(DictValue.of("reason", "expired", "code", 402));
      assertThat(((Failed) copyOf(new Terse(), Terse.class).getCause()).attributes())
          .isEqualTo(DictValue.of("code", 403));
      assertThat(log.messages()).singleElement().asString().contains("Declined", "lacks token, mirror, masked.");
    }
  }

  public static final class Rejected extends Refused {
    private final String apiKey = String.valueOf("secret");
    final String token = String.valueOf("secret");
    private final String card = String.valueOf("secret 4242");
    private final int attempts = Integer.parseInt("3");

    Rejected() {
      super(401, "rejected");
    }

    public String getCard() {
      return card.substring(card.length() - 4);
    }

    public int attempts() {
      return attempts;
    }
  }

  @Test
  void onlyPublicFieldsAndGettersAreSent() {
    Rejected copy = copyOf(new Rejected(), Rejected.class);
    assertThat(((Failed) copy.getCause()).attributes())
        .isEqualTo(DictValue.of("card", "4242", "attempts", 3, "code", 401));
    assertThat(Arrays.asList(copy.apiKey, copy.getCard(), copy.attempts())).containsExactly(null, "4242", 3);
  }

  static final class Renamed extends Refused {
    private final int hiddenDays = Integer.parseInt("3");

    Renamed() {
      super(410, "gone");
    }

    public int getDays() {
      return hiddenDays;
    }
  }

  @Test
  void aCopyWhoseGetterMayReadAnUnsentFieldIsNotThrown() {
    assertThatThrownBy(throwing(new Renamed())::open).isExactlyInstanceOf(Refused.class);
  }

  @Test
  void theExceptionsOfTheJdkKeepTheirFields() {
    SQLException sql = copyOf(new SQLTimeoutException("slow", "57014", 7), SQLTimeoutException.class);
    assertThat(List.of(sql.getSQLState(), sql.getErrorCode())).containsExactly("57014", 7);
    assertThat(((Failed) sql.getCause()).attributes()).isEqualTo(DictValue.of("sql_state", "57014", "error_code", 7));
    assertThat(copyOf(new NoSuchFileException("a", null, "gone"), NoSuchFileException.class).getFile()).isEqualTo("a");
    assertThat(copyOf(new PatternSyntaxException("open", "a(", 2), PatternSyntaxException.class).getIndex())
        .isEqualTo(2);
    assertThat(catchThrowableOfType(DateTimeParseException.class,
        throwing(new DateTimeParseException("no date", "soon", 1)).later()::await).getParsedString()).isEqualTo("soon");
  }

  @Test
  void anUndeclaredExceptionIsFailedWithItsFieldsUnlessTheProxyIsRemote() {
    String name = share(FailingGateway.with(new ReplyException(ReplyFailure.RECIPIENT_FAILURE, 42, "no")));
    Gateway existing = objects.blocking().existing(Gateway.class, name);
    assertThat(catchThrowableOfType(Failed.class, existing.later()::await).attributes())
        .isEqualTo(JavaValues.toValue(Map.of("failure_type", ReplyFailure.RECIPIENT_FAILURE, "failure_code", 42)));
    Gateway remote = objects.blocking().remote(Gateway.class, name);
    assertThat(catchThrowableOfType(ReplyException.class, remote::open).failureCode()).isEqualTo(42);
  }

  @Test
  void withoutATrueCopyTheDeclaredClassIsThrownAndTheLogSaysWhyOnce() {
    List<Object> cycle = new ArrayList<>();
    cycle.add(cycle);
    try (LogLines log = new LogLines(LOGGER)) {
      for (Object load : List.of(Thread.currentThread(), new DeliveryOptions(), "secret".repeat(1_000), cycle,
          Collections.nCopies(Integer.MAX_VALUE, 1))) {
        assertThatThrownBy(throwing(new Burdened(load))::open).isExactlyInstanceOf(Refused.class)
            .hasFieldOrPropertyWithValue("code", 413);
      }
      assertThat(log.messages()).singleElement().asString().contains("Burdened", "lacks load").doesNotContain("secret");
    }
  }

  @Test
  void anAnswerWithoutFieldsOrWithAnUnknownClassStillGivesTheDeclaredClass() {
    try (LogLines log = new LogLines(LOGGER)) {
      for (String type : List.of(Refused.class.getName(), "shop.Absent")) {
        Failed answer = new Failed(type, "no", List.of(), "", null, List.of(Refused.class.getName()));
        assertThatThrownBy(throwing(answer)::open).isExactlyInstanceOf(Refused.class).hasMessage("no");
      }
      assertThat(log.messages()).satisfiesExactly(line -> assertThat(line).contains("lacks code"),
          line -> assertThat(line).contains("lacks its class"));
    }
  }

  @Test
  void aClassThatTheMethodDoesNotAllowIsNotInitialized() {
    assertThatThrownBy(throwing(new Failed(Stranger.class.getName(), "no", List.of(), "", null,
        List.of(Refused.class.getName())))::open).isExactlyInstanceOf(Refused.class);
    assertThat(STRANGER_HAS_RUN).isFalse();
  }

  public static final class Overdrawn extends Exception {
    public final int amount;

    Overdrawn(int amount) {
      super("overdrawn");
      this.amount = amount;
    }
  }

  public interface Bank {
    void open() throws Overdrawn;
  }

  @Test
  void whatReleasedProgramsCatchAsFailedStaysSo() {
    String name = share(FailingGateway.with(new Overdrawn(5)));
    try (LogLines log = new LogLines(LOGGER)) {
      assertThatThrownBy(objects.blocking().existing(Bank.class, name)::open).isInstanceOf(Failed.class);
      assertThat(log.messages()).singleElement().asString().contains("Overdrawn", "remote");
    }
    assertThat(catchThrowableOfType(Overdrawn.class, objects.blocking().remote(Bank.class, name)::open).amount)
        .isEqualTo(5);
  }

  @Test
  void aNullMessageStaysNullUnlessReleasedProgramsMayReadIt() {
    for (Exception original : List.of(new IllegalStateException(), new Refused(404, null), new SQLException(),
        new IOException(IOException.class.getName()))) {
      String name = share(FailingGateway.with(original));
      assertThatThrownBy(objects.blocking().remote(Gateway.class, name)::open).hasSameClassAs(original)
          .hasMessage(original.getMessage());
      assertThatThrownBy(objects.blocking().existing(Gateway.class, name)::open).hasSameClassAs(original)
          .hasMessage(original.getClass().getName());
    }
  }

  public interface Errand {
    void open() throws CancellationException;
  }

  public static class Unloggable extends IllegalStateException {
    private final transient Supplier<String> reason = () -> "late";

    Unloggable() {
      super("no");
    }

    @Override
    public String toString() {
      return reason.get();
    }
  }

  public static class Unpaid extends IOException {
    private final transient Supplier<String> debtor;

    Unpaid(String message) {
      this(() -> message.equals("ann") ? message : null);
    }

    Unpaid(Supplier<String> debtor) {
      this.debtor = debtor;
    }

    @Override
    public String getMessage() {
      return debtor.get().concat(" has not paid");
    }
  }

  public interface Invoice {
    void open() throws Unpaid;
  }

  @Test
  void aDeclaredClassWhoseMessageFailsInTheCopyArrivesAsFailed() {
    Invoice invoice = objects.blocking().existing(Invoice.class, share(FailingGateway.with(new Unpaid("ann"))));
    assertThatThrownBy(invoice::open).isInstanceOf(Failed.class).hasMessage("ann has not paid");
  }

  @Test
  void aCancellationKeepsItsClassAndACopyThatCannotBeLoggedIsItsSuperclass() {
    String cancels = share(FailingGateway.with(new CancellationException("no")));
    List<Gateway> gateways = Stream.of(cancels, share(FailingGateway.with(new Unloggable())))
        .<Gateway>map(name -> objects.blocking().existing(Gateway.class, name)).toList();
    assertThat(gateways.stream().<Class<?>>map(gateway -> catchThrowable(gateway::open).getClass()))
        .containsExactly(CancellationException.class, IllegalStateException.class);
    assertThatThrownBy(objects.blocking().existing(Errand.class, cancels)::open)
        .isInstanceOf(CancellationException.class);
  }

  @Test
  void aWorkerSendsTheFields() {
    await(host().create("pool", "workers", DictValue.of()));
    await(Workers.attach(objects).offer("gateway", FailingGateway.class));
    await(objects.host().create("gateway", Optional.of("gateway"), DictValue.of()));
    Gateway gateway = objects.blocking().remote(Gateway.class, "gateway");
    assertThatThrownBy(objects.blocking().existing(Gateway.class, "gateway")::open).isInstanceOf(Failed.class);
    assertThat(catchThrowableOfType(Moved.class, gateway::open).newPlace.site()).isEqualTo("b");
  }

  @Test
  void aContinuationGetsTheFieldsAndTheSuperclasses() {
    Failed failed = (Failed) JavaValues.toJava(JavaValues.toValue(ActorReply.of(Failures.of(new Burdened(1)))),
        HoldfastException.class);
    assertThat(failed.is(Refused.class)).isTrue();
    assertThat(failed.attributes()).isEqualTo(DictValue.of("load", 1, "code", 413));
  }
}
