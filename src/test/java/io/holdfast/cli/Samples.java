package io.holdfast.cli;

import io.holdfast.actor.Actor;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Has a component and an operation for each type. An operation answers "same" if it got the sample of its type.
 * {@code src/test/python/samples.py} has its twin.
 */
@SharedType("java_samples")
public interface Samples {
  enum Stage { OPEN, IN_PROGRESS }

  record Line(String sku, BigDecimal price) {
  }

  record AllTypes(boolean flag, int whole, double real, BigDecimal decimal, String text, Stage stage, Instant moment,
      LocalDateTime local, LocalDate day, LocalTime opens, Duration grace, UUID id, Optional<Integer> maybe,
      List<Integer> numbers, Set<String> tags, Map<Integer, String> seats, Line line, List<Line> lines) {
  }

  Line TEA = new Line("tea", new BigDecimal("19.90"));
  AllTypes SAMPLE = new AllTypes(false, 5000, 0.5, new BigDecimal("12345678901234567.10"), "1.10", Stage.IN_PROGRESS,
      Instant.parse("2026-12-01T10:00:00Z"), LocalDateTime.parse("2026-12-01T10:00"), LocalDate.parse("2026-12-05"),
      LocalTime.parse("09:30"), Duration.ofSeconds(90), UUID.fromString("123e4567-e89b-12d3-a456-426614174000"),
      Optional.empty(), List.of(1, 2), Set.of("gift"), Map.of(7, "ann"), TEA, List.of(TEA));
  /** Each component differs from the sample, and is greater if it has an order. */
  AllTypes OTHER = new AllTypes(true, 10_000, 10, new BigDecimal("12345678901234567.11"), "1.2", Stage.OPEN,
      SAMPLE.moment().plusSeconds(1), SAMPLE.local().plusSeconds(1), LocalDate.parse("2026-12-15"),
      LocalTime.parse("10:00"), Duration.ofMinutes(10), new UUID(-1, 0), Optional.of(1), List.of(), Set.of("bulk"),
      Map.of(), new Line("milk", BigDecimal.ONE), List.of());

  Future<Void> fill(boolean withSamples);

  /** Says whether this component of the state is the sample. */
  Future<String> check(String component);

  Future<String> flag(boolean value);

  Future<String> whole(int value);

  Future<String> real(double value);

  Future<String> decimal(BigDecimal value);

  Future<String> text(String value);

  Future<String> stage(Stage value);

  Future<String> moment(Instant value);

  Future<String> local(LocalDateTime value);

  Future<String> day(LocalDate value);

  Future<String> opens(LocalTime value);

  Future<String> grace(Duration value);

  Future<String> id(UUID value);

  Future<String> maybe(Optional<Integer> value);

  Future<String> numbers(List<Integer> value);

  Future<String> tags(Set<String> value);

  Future<String> seats(Map<Integer, String> value);

  Future<String> line(Line value);

  Future<String> lines(List<Line> value);

  class SamplesActor extends Actor<AllTypes> implements Samples {
    @Override
    protected AllTypes initial() {
      return OTHER;
    }

    private static Object part(AllTypes all, String name) {
      try {
        return AllTypes.class.getMethod(name).invoke(all);
      } catch (ReflectiveOperationException e) {
        throw new IllegalArgumentException(name, e);
      }
    }

    private static Future<String> compared(String name, Object value) {
      return Future.succeededFuture(part(SAMPLE, name).equals(value) ? "same" : "got " + value);
    }

    @Override
    public Future<Void> fill(boolean withSamples) {
      setState(withSamples ? SAMPLE : OTHER);
      return Future.succeededFuture();
    }

    @Override
    public Future<String> check(String component) {
      return compared(component, part(state(), component));
    }

    @Override
    public Future<String> flag(boolean value) {
      return compared("flag", value);
    }

    @Override
    public Future<String> whole(int value) {
      return compared("whole", value);
    }

    @Override
    public Future<String> real(double value) {
      return compared("real", value);
    }

    @Override
    public Future<String> decimal(BigDecimal value) {
      return compared("decimal", value);
    }

    @Override
    public Future<String> text(String value) {
      return compared("text", value);
    }

    @Override
    public Future<String> stage(Stage value) {
      return compared("stage", value);
    }

    @Override
    public Future<String> moment(Instant value) {
      return compared("moment", value);
    }

    @Override
    public Future<String> local(LocalDateTime value) {
      return compared("local", value);
    }

    @Override
    public Future<String> day(LocalDate value) {
      return compared("day", value);
    }

    @Override
    public Future<String> opens(LocalTime value) {
      return compared("opens", value);
    }

    @Override
    public Future<String> grace(Duration value) {
      return compared("grace", value);
    }

    @Override
    public Future<String> id(UUID value) {
      return compared("id", value);
    }

    @Override
    public Future<String> maybe(Optional<Integer> value) {
      return compared("maybe", value);
    }

    @Override
    public Future<String> numbers(List<Integer> value) {
      return compared("numbers", value);
    }

    @Override
    public Future<String> tags(Set<String> value) {
      return compared("tags", value);
    }

    @Override
    public Future<String> seats(Map<Integer, String> value) {
      return compared("seats", value);
    }

    @Override
    public Future<String> line(Line value) {
      return compared("line", value);
    }

    @Override
    public Future<String> lines(List<Line> value) {
      return compared("lines", value);
    }
  }
}
