package io.holdfast.actor.host;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.plain.PerKeyClass;
import io.holdfast.actor.plain.PlainMarks;
import io.holdfast.actor.state.StateEdit;
import io.holdfast.actor.store.ActorDisk;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.actor.store.StateNumbers;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.host.objects.Extension;
import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.host.objects.PerKeyDeployment;
import io.holdfast.host.objects.ReplayedTable;
import io.holdfast.journal.DiskJournal.Surroundings;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.TypeModel;
import io.holdfast.object.ObjectType;
import io.holdfast.object.instance.CallRules;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.quota.QuotaAccount;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** What a host, or a tool that reads a journal, gets of actors. */
@ApiStatus.Internal
public final class ActorExtension implements Extension {
  @Override
  public Optional<ObjectType> storedType() {
    return Optional.of(StoredActor.type());
  }

  @Override
  public boolean hasOperation(String name) {
    return StateEdit.operation(name) != null;
  }

  @Override
  public ReplayedTable newTable(Journal journal, BiPredicate<String, Long> mayRepeat, Supplier<PartitionLayout> layout,
      Map<QuotaAccount, Predicate<String>> quotas) {
    return new ReplayedActors(mayRepeat, layout, ActorDisk.of(journal), quotas);
  }

  @Override
  public byte[] renumbered(byte[] fact, long number) {
    return StateNumbers.withNumber(fact, number);
  }

  @Override
  public void checkMarks(Recipe recipe, TypeModel model, boolean isOnEventLoop) {
    new PlainMarks(recipe, model, isOnEventLoop).check();
  }

  @Override
  public CallRules rulesOf(Recipe recipe, CallRules given) {
    return PlainMarks.rulesOf(recipe, given);
  }

  @Override
  public void deploy(PerKeyDeployment plain) {
    PerKeyClass type = new PerKeyClass(plain);
    ActorClasses.of(plain.context().owner()).add(plain.context(), List.of(type), type.tasks());
  }

  @Override
  public Object newHandle(Class<?> type, String key) {
    return PerKeyClass.newHandle(type, key);
  }

  @Override
  public Future<?> undeploy(Context deployment) {
    return ActorClasses.of(deployment.owner()).remove(deployment);
  }

  @Override
  public OnDemandObjects join(Surroundings host) {
    return new HostedActors(host);
  }
}
