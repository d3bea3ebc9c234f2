package io.holdfast.client.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What listeners and the handler of notices have got, in its order. */
final class Heard {
  private final BlockingQueue<Object> all = new LinkedBlockingQueue<>();

  void add(Object event) {
    all.add(event);
  }

  /** Adds the kinds of the client's notices. */
  Heard withNoticesOf(SharedObjects client) {
    client.onListenerNotice(notice -> add(notice.kind()));
    return this;
  }

  Object next() {
    try {
      return Objects.requireNonNull(all.poll(60, TimeUnit.SECONDS), "no event has come");
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  void expect(Object... events) {
    Stream.of(events).forEach(each -> assertThat(next()).isEqualTo(each));
  }
}
