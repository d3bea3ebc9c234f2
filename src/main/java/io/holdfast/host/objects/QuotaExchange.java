package io.holdfast.host.objects;

import io.holdfast.host.link.Message;
import io.holdfast.model.JavaValues;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jetbrains.annotations.ApiStatus;

/** Asks the other hosts of a cluster with partitions how much of each quota they use. Thread-safe. */
@ApiStatus.Internal
public final class QuotaExchange {
  private final Quotas quotas;
  private final Directory directory;
  private final Set<String> asked = ConcurrentHashMap.newKeySet(); // questions must not pile up at a silent host

  /** Gives a {@link Quotas.Report}. */
  @Message.Topic("quotas.use")
  private record Use() implements Message<Value> {
  }

  public QuotaExchange(LocalObjects objects, Directory directory) {
    this.directory = directory;
    quotas = objects.accounts();
    directory.answer(Use.class, (from, said) -> Future.succeededFuture(JavaValues.toValue(quotas.report())));
  }

  /** Call it every second. */
  public void look() {
    if (!directory.layout().isDivided() || quotas.isEmpty()) {
      return;
    }
    List<String> others = directory.otherHosts();
    quotas.forgetAllBut(others);
    others.stream().filter(asked::add).forEach(this::ask);
  }

  /** Without an answer, the last one counts until the host has left or others lead its partitions. */
  private void ask(String node) {
    directory.ask(node, new Use())
        .onSuccess(said -> quotas.heard(node, JavaValues.toJava(said, Quotas.Report.class)))
        .onComplete(done -> asked.remove(node));
  }
}
