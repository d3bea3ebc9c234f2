package io.holdfast.types.state;

import java.util.List;
import java.util.function.Consumer;

/**
 * The leases of holders. After a restart or a failover they start again in full, when the leases of sessions do: no
 * holder can renew its lease before it can resume its session.
 */
final class LeaseTimes<K> extends Lifetimes<K> {
  LeaseTimes(BuiltInObject<?> object, Consumer<List<K>> whenOver) {
    super(object, whenOver);
  }

  @Override
  protected void begin() {
    super.begin();
    if (size() > 0 && object.deferUntilClientsCome(this::startWaiting)) {
      all().toList().forEach(one -> put(one.until(NEVER)));
    }
  }

  /** Those that were granted or renewed meanwhile are running already. */
  private void startWaiting() {
    long now = nowMs();
    all().filter(Lifetime::waits).toList().forEach(one -> put(one.until(now + one.lastsMs)));
  }
}
