package io.holdfast.actor.rate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.rate.Pacer.PaceAnswer;
import io.holdfast.object.loop.ManualLoop;
import io.holdfast.object.quota.Rate;
import io.holdfast.types.pool.ActorRules;
import io.holdfast.types.pool.OfferedRate;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PacerTest {
  private final ManualLoop clock = new ManualLoop();
  private final LocalPacer pacer = new LocalPacer(clock);

  @ParameterizedTest
  @CsvSource({"1, 1000", "20, 1000", "10000, 1000", "5, 100", "100, 60000", "1000, 86400000"})
  void eachWindowIsNearlyFullButNeverExceededAndAnIdleKeyIsForgotten(int limit, long perMs) {
    RateRule rule = new RateRule("mail", new Rate(limit, perMs), null, 1);
    List<Long> starts = new ArrayList<>();
    while (starts.size() <= 3 * limit) {
      PaceAnswer booked = pacer.book(rule, 1, 100).result();
      clock.advance(Duration.ofMillis(booked.waitMs()));
      while (pacer.start(rule, 1).result().slots() > 0) { // also more than were booked
        starts.add(clock.nowMs());
      }
    }
    assertThat(IntStream.range(limit, starts.size())).allMatch(i -> starts.get(i) - starts.get(i - limit) > perMs);
    assertThat(starts.get(3 * limit) - starts.get(0)).isLessThan((long) (3.2 * perMs));
    pacer.throttled(rule, 2, 1, 0);
    clock.advance(Duration.ofMillis(perMs + 80_000));
    assertThat(pacer.keys()).isZero();
  }

  @Test
  void timeInWhichNoTaskTriesDoesNotCountAsThrottled() {
    RateRule rule = RateRule.none("mail");
    pacer.throttled(rule, 1, 2_000, 0);
    clock.advance(Duration.ofSeconds(12));
    pacer.throttled(rule, 1, 2_000, 0);
    assertThat(pacer.book(rule, 1, 1).result().refusedForMs()).isEqualTo(2_000);
  }

  private static Value json(String text) {
    return ValueJson.fromText(text.replace('\'', '"'));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[7, 'X']", "{'*args': [7, 'X']}", "{'*args': [7], 'tenant': 'X'}", "{'customer': 'X'}"})
  void theKeyIsFoundHoweverItWasPassed(String arguments) {
    RateRule rule = new RateRule("mail", null,
        new RateRule.KeyParameter(List.of(Value.of("tenant"), Value.of("customer")), 1, Value.of("X")), 1);
    assertThat(rule.keyOf(json(arguments))).isEqualTo(rule.keyOf(json("[8]")))
        .isNotEqualTo(rule.keyOf(json(arguments.replace('X', 'Y'))));
  }

  private static Value offer(String rate) {
    return json("{'rules': {'handles_refusals': false, 'tasks': {'send': 1}" + (rate == null ? ""
        : ", 'task_rates': {'send': {'per_ms': 1000, 'throttled_ms': 1, " + rate + "}}") + "}}");
  }

  private static OfferedRate after(String next) {
    ActorRules first = ActorRules.in(offer("'group': 'g', 'limit': 20")).orElseThrow();
    return ActorRules.in(first.keepRatesIn(offer(next))).flatMap(ActorRules::taskRates).orElseThrow().get("send");
  }

  @Test
  void onlyAWorkerThatKnowsRatesCanChangeOne() {
    assertThat(after(null).limit()).contains(20L);
    assertThat(after("'group': 'g'").limit()).isEmpty();
    assertThatThrownBy(() -> after("'group': 'g', 'limit': 0")).hasMessageContaining("not 0 in 1000 ms");
    assertThatThrownBy(() -> after("'group': '" + "g".repeat(1_001) + "'")).hasMessageContaining("1000 characters");
  }
}
