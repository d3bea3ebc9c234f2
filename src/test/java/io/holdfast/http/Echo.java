package io.holdfast.http;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.holdfast.model.Default;
import io.holdfast.model.Internal;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Takes, stores and returns values of many types. {@code src/test/python/echoes.py} has its twin. */
@SharedType("java_echo")
public interface Echo {
  /** {@link Everything} as plain JSON, in the form in which a host writes it. */
  String EVERYTHING = """
      {"flag":true,"small":7,"large":9007199254740993,"huge":123456789012345678901234567890,"real":2.0,
      "price":"12345678901234567.10","bytes":"AQL/","moment":"2026-12-01T10:00:00.000001+00:00",
      "local":"2026-12-01T10:00:00","zoned":"2026-12-01T10:00+01:00[Europe/Paris]","day":"2026-12-05","opens":"09:30",
      "month":"2026-12","grace":"PT1M30.5S","id":"123e4567-e89b-12d3-a456-426614174000","stage":"in_progress",
      "maybe":null,"tags":["gift"],"cells":[{"x":1,"y":2}],"shapes":[{"type":"circle","radius":0.5}],
      "seats":{"7":"ann"},"by_flag":{"true":1},"by_day":{"2026-12-05":"AQ=="},"by_stage":{"open":1},
      "by_cell":{"{\\"x\\":1,\\"y\\":2}":"ship"},"by_name":{"$ref":"1.50"},"shape":{"type":"square","side":2},
      "anything":{"$set":[1]}}
      """.replace("\n", "");

  /** An enum. */
  enum Stage { OPEN, IN_PROGRESS }

  /** A record that is a key, too. */
  record Cell(int x, int y) {
  }

  /** A union. */
  sealed interface Shape {
  }

  /** One of its members. */
  record Circle(double radius) implements Shape {
  }

  /** The other one. */
  record Square(int side) implements Shape {
  }

  /** Contains itself. */
  record Tree(String name, List<Tree> children) {
  }

  /** Has a component of each type. */
  record Everything(boolean flag, int small, long large, BigInteger huge, double real, BigDecimal price, byte[] bytes,
      Instant moment, LocalDateTime local, ZonedDateTime zoned, LocalDate day, LocalTime opens, YearMonth month,
      Duration grace, UUID id, Stage stage, Optional<Cell> maybe, Set<String> tags, Set<Cell> cells, Set<Shape> shapes,
      Map<Integer, String> seats, Map<Boolean, Integer> byFlag, Map<LocalDate, byte[]> byDay,
      Map<Stage, Integer> byStage, Map<Cell, String> byCell, Map<String, BigDecimal> byName, Shape shape,
      Object anything) {
  }

  /** The result of {@link #add}. */
  record AddResponse(int count, BigDecimal total, Instant due) {
  }

  /** Only an internal operation has it. */
  record Secret(String text) {
  }

  /** The state. */
  record State(int count, Optional<Everything> kept) {
  }

  @Operation("Adds items, and returns what they cost.")
  Future<AddResponse> add(String sku, BigDecimal price, @Default("1") int count, Optional<Stage> stage);

  @Operation(value = "Returns its argument.", reads = true)
  Future<Everything> echo(Everything value);

  @Operation(reads = true)
  Future<Double> real(double value);

  @Operation(reads = true)
  Future<Tree> tree(Tree value);

  Future<Void> keep(Everything value);

  Future<Void> fail();

  @Operation(reads = true)
  Future<Integer> count();

  @Internal
  Future<Void> hidden(Secret secret);

  /** Runs in the host. */
  class EchoActor extends Actor<State> implements Echo {
    private final Entries<String, BigDecimal> prices = entries("prices", String.class, BigDecimal.class);

    @Override
    protected State initial() {
      return new State(0, Optional.empty());
    }

    @Override
    public Future<AddResponse> add(String sku, BigDecimal price, int count, Optional<Stage> stage) {
      setState(new State(state().count() + count, state().kept()));
      prices.put(sku, price);
      return Future.succeededFuture(new AddResponse(state().count(), price.multiply(BigDecimal.valueOf(count)),
          Instant.parse("2026-12-01T10:00:00Z")));
    }

    @Override
    public Future<Everything> echo(Everything value) {
      return Future.succeededFuture(value);
    }

    @Override
    public Future<Double> real(double value) {
      return Future.succeededFuture(value);
    }

    @Override
    public Future<Tree> tree(Tree value) {
      return Future.succeededFuture(value);
    }

    @Override
    public Future<Void> keep(Everything value) {
      setState(new State(state().count(), Optional.of(value)));
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> fail() {
      throw new IllegalStateException("sold out");
    }

    @Override
    public Future<Integer> count() {
      return Future.succeededFuture(state().count());
    }

    @Override
    public Future<Void> hidden(Secret secret) {
      return Future.succeededFuture();
    }
  }
}
