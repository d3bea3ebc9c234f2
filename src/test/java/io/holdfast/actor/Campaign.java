package io.holdfast.actor;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Internal;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/** Sends mails through a provider with a rate limit. Each task has one attempt, so a counted refusal would show. */
@SharedType("campaign")
public interface Campaign {
  /** @param tenant a {@code #} in it becomes the number of the mail */
  Future<Void> mail(String way, String tenant, int count);

  Future<Void> withdraw(int mail);

  @Internal(false)
  Future<Void> bounced(HoldfastException error);

  interface Post {
    @TaskRate(value = 20, key = "tenantId")
    Future<Void> declared(int mail, String tenantId);

    @TaskRate(key = "tenantId")
    @TaskPolicy(throttledFor = 600)
    Future<Void> keyed(int mail, String tenantId);

    Future<Void> reported(int mail, String tenantId);

    @TaskRate(value = 1, unit = TimeUnit.HOURS, key = "tenantId")
    Future<Void> hourly(int mail, String tenantId);
  }

  /** Takes 20 mails of a tenant in any second. */
  final class Provider implements Post {
    public final Map<String, List<Long>> acceptedMs = new HashMap<>();
    public LongSupplier clock = System::currentTimeMillis;
    public int requests;
    public int accepted;
    IntFunction<Future<Void>> answer = mail -> Future.succeededFuture();

    @Override
    public synchronized Future<Void> declared(int mail, String tenantId) {
      requests++;
      List<Long> times = acceptedMs.computeIfAbsent(tenantId, first -> new ArrayList<>(1));
      if (times.size() >= 20 && clock.getAsLong() - times.get(times.size() - 20) < 1_000) {
        throw new Throttled(Duration.ofSeconds(1), "429");
      }
      Future<Void> result = answer.apply(mail);
      times.add(clock.getAsLong());
      accepted++;
      return result;
    }

    @Override
    public Future<Void> keyed(int mail, String tenantId) {
      return declared(mail, tenantId);
    }

    @Override
    public Future<Void> reported(int mail, String tenantId) {
      return declared(mail, tenantId);
    }

    @Override
    public Future<Void> hourly(int mail, String tenantId) {
      return declared(mail, tenantId);
    }
  }

  record Bounces(int throttled) { }

  final class CampaignActor extends Actor<Bounces> implements Campaign {
    @Override
    protected Bounces initial() {
      return new Bounces(0);
    }

    @Override
    public Future<Void> mail(String way, String tenant, int count) {
      for (int mail = 0; mail < count; mail++) {
        String own = tenant.replace("#", "" + mail);
        var planned = switch (way) {
          case "declared" -> task(Post.class, Post::declared, mail, own);
          case "keyed" -> task(Post.class, Post::keyed, mail, own);
          case "hourly" -> task(Post.class, Post::hourly, mail, own);
          default -> task(Post.class, Post::reported, mail, own);
        };
        planned.named("mail " + mail).attempts(1).orElse(Campaign::bounced);
      }
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> withdraw(int mail) {
      cancelTask("mail " + mail);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> bounced(HoldfastException error) {
      setState(new Bounces(state().throttled() + 1));
      return error.is(Throttled.class) ? Future.succeededFuture() : Future.failedFuture(error);
    }
  }
}
