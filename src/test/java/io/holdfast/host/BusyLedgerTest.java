package io.holdfast.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Entries;
import io.holdfast.client.SharedObjects;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An actor that waits inside its operations keeps up with many senders, and leaves time for other actors. */
@Timeout(60)
class BusyLedgerTest {
  private static final int SENDERS = 2_000;
  private static final int IN_FLIGHT = 200;

  @Closing
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final AtomicInteger booked = new AtomicInteger();
  private final AtomicInteger called = new AtomicInteger();
  private final SharedObjects objects = Host.start(vertx, new HostOptions().setJournal(new MemoryJournal()))
      .compose(host -> vertx.deployVerticle(Actors.of(BooksActor.class, () -> new BooksActor(booked))))
      .compose(deployed -> SharedObjects.connect(vertx)).await();

  enum LedgerWait { TWO_GETS, GETS_AT_ONCE, GET_ALL, RANGE, SIZE, ASK }

  @SharedType("books")
  interface Books {
    Future<Void> pay(LedgerWait wait);

    Future<Void> book(LedgerWait wait);

    Future<Void> readUntilBooked();

    @Operation(reads = true)
    Future<Long> rate();
  }

  record NoBooks() {
  }

  static final class BooksActor extends Actor<NoBooks> implements Books {
    private final Entries<String, Integer> sums = entries("sums", String.class, Integer.class);
    private final Runnable count;
    private final IntSupplier counted;

    BooksActor(AtomicInteger booked) {
      count = booked::incrementAndGet;
      counted = booked::get;
    }

    @Override
    protected NoBooks initial() {
      return new NoBooks();
    }

    @Override
    public Future<Void> pay(LedgerWait wait) {
      send(Books.class, "ledger", Books::book, wait);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> book(LedgerWait wait) {
      Future<?> read = switch (wait) {
        case TWO_GETS -> sums.get("debit").compose(first -> sums.get("credit"));
        case GETS_AT_ONCE -> Future.all(sums.get("debit"), sums.get("credit"));
        case GET_ALL -> sums.getAll(List.of("debit", "credit"));
        case RANGE -> sums.ascending(2);
        case SIZE -> sums.size();
        case ASK -> ask(Books.class, "rates", Books::rate);
      };
      return read.map(found -> {
        count.run();
        sums.put("debit", counted.getAsInt()).put("credit", -counted.getAsInt());
        return null;
      });
    }

    @Override
    public Future<Void> readUntilBooked() {
      return Future.future(this::readAgain);
    }

    private void readAgain(Promise<Void> done) {
      if (counted.getAsInt() > 0) {
        done.complete();
      } else {
        sums.size().onComplete(size -> readAgain(done));
      }
    }

    @Override
    public Future<Long> rate() {
      return Future.succeededFuture(1L);
    }
  }

  private Future<Void> payInTurn(LedgerWait wait) {
    int key = called.getAndIncrement();
    return key >= SENDERS ? Future.succeededFuture()
        : objects.actor(Books.class, "" + key).pay(wait).compose(paid -> payInTurn(wait));
  }

  @ParameterizedTest
  @EnumSource
  void theLedgerKeepsUpWithItsSenders(LedgerWait wait) {
    int whenCallsEnd = vertx.timer(1)
        .compose(onLoop -> Future.all(IntStream.range(0, IN_FLIGHT).mapToObj(lane -> payInTurn(wait)).toList()))
        .map(all -> booked.get()).await();
    assertThat(whenCallsEnd).isGreaterThan(SENDERS / 4);
  }

  @Test
  void anOperationThatReadsWithoutEndLetsOthersRun() {
    Future<Void> reading = objects.actor(Books.class, "reader").readUntilBooked();
    objects.actor(Books.class, "payer").pay(LedgerWait.TWO_GETS).compose(paid -> reading).await();
    assertThat(booked).hasValue(1);
  }
}
