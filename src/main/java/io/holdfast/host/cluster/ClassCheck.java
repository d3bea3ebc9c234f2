package io.holdfast.host.cluster;

import io.holdfast.host.objects.Partition;
import io.holdfast.host.objects.RecipeOffer;
import io.holdfast.model.binding.schemas.ClassRevision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the classes of the hosts that may lead. A host that came with less than the others is not ready, so a bad
 * deployment stops at its first host. One that a rolling update has not reached yet stays ready, and so does one
 * that is rolled back on purpose. Thread-safe.
 */
final class ClassCheck {
  private static final Logger logger = LoggerFactory.getLogger(ClassCheck.class);
  /** A program may deploy its actors a moment after its host has started. */
  private static final int LOOKS_TO_WARN = 6;
  private static final int MOST_NAMED = 3;

  private final Peers peers;
  private final LocalParts local;
  private final Set<String> missed = new TreeSet<>();
  private volatile HostClasses own = HostClasses.UNKNOWN;
  private volatile Map<String, RecipeOffer> offers = Map.of();
  private volatile List<String> failingTypes = List.of();
  private Set<String> earlier; // the nodes that were there when this one had started; null until then
  private boolean isHeld;
  private int looksBehind;

  ClassCheck(Peers peers, LocalParts local) {
    this.peers = peers;
    this.local = local;
  }

  /** The classes of this host may have changed. */
  synchronized void read() {
    own = new HostClasses(local.extension().classes().deployed(), local.partitions().types().ofUsers(),
        List.copyOf(missed));
    readRecipes();
  }

  private void readRecipes() {
    failingTypes = local.recipeObjects().failingTypes();
    offers = local.recipeObjects().offers();
  }

  List<String> failingTypes() {
    return failingTypes;
  }

  Map<String, RecipeOffer> offers() {
    return offers;
  }

  HostClasses own() {
    return own;
  }

  synchronized void started() {
    earlier = Set.copyOf(peers.others());
  }

  synchronized void look() {
    read();
    if (missed.removeIf(type -> hosts().noneMatch(other -> own.objectsBehind(other.classes()).contains(type)
        || offeredOnlyBy(other).anyMatch(offer -> offer.getValue().type().equals(type))))) {
      read();
    }
    Optional<String> held = whyNotReady();
    Optional<String> behind = lack(peers.self());
    looksBehind = behind.isPresent() ? looksBehind + 1 : 0;
    if (looksBehind == LOOKS_TO_WARN) {
      logger.warn(held.map(why -> "this host is not ready: " + why)
          .orElse("this host " + behind.get() + ". It takes no further leads until it has the same classes"));
    }
  }

  // ---------------------------------------------------------------- who lacks what

  private Stream<Peer> hosts() {
    return Stream.concat(Stream.of(peers.self()), peers.all().values().stream()).filter(Peer::mayLead);
  }

  /** Empty if that host has all classes that the others have. */
  private Optional<String> lack(Peer host) {
    return lackOfActors(host).or(() -> missedBy(host, false)
        .map(types -> "has no class, or an older one, for the objects " + some(types)));
  }

  private static Optional<List<String>> missedBy(Peer host, boolean forItsFactory) {
    return Optional.of(host.classes().missed().stream().filter(type -> host.failing().contains(type) == forItsFactory)
        .toList()).filter(types -> !types.isEmpty());
  }

  private Optional<String> lackOfActors(Peer host) {
    HostClasses its = host.classes();
    return hosts().filter(other -> host.mayLead() && !its.actorsBehind(other.classes()).isEmpty()).findFirst()
        .map(other -> {
          Map<Boolean, List<String>> types = its.actorsBehind(other.classes()).stream()
              .collect(Collectors.partitioningBy(its.actors()::containsKey));
          return types.get(false).isEmpty()
              ? "has an older class than host " + other.address() + " for the actors " + some(types.get(true))
              : "has no class for the actors " + some(types.get(false)) + ", which host " + other.address() + " has";
        });
  }

  private static String some(List<String> types) {
    return "of the " + (types.size() == 1 ? "type " : "types ")
        + types.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
        + (types.size() > MOST_NAMED ? " and " + (types.size() - MOST_NAMED) + " more" : "");
  }

  /** Empty unless this host has come with less than the others, and that may be a mistake. */
  synchronized Optional<String> whyNotReady() {
    return lackSinceStart().filter(what -> !isRolledBack()).map(what -> "it " + what + "; deploy the same classes on "
        + "every host. If you remove or roll back a class on purpose, go on with the next host: this one has its "
        + "copies");
  }

  /**
   * Whether the operator has shown that, by a migration to this host's versions, or by giving most hosts its classes.
   * Otherwise only the host that stops next would be ready. A host without actors may have yet to deploy them.
   */
  private boolean isRolledBack() {
    Set<String> raised = hosts().flatMap(other -> other.classes().actors().entrySet().stream())
        .filter(each -> versionOf(each.getKey()) > 0 && each.getValue().version() > versionOf(each.getKey()))
        .map(Map.Entry::getKey).collect(Collectors.toSet());
    return !raised.isEmpty() && raised.stream()
        .allMatch(type -> local.extension().classes().storedVersion(type) == versionOf(type))
        || !own.actors().isEmpty()
            && 2 * hosts().filter(other -> other.classes().actors().equals(own.actors())).count() > hosts().count();
  }

  private long versionOf(String type) {
    return own.actors().getOrDefault(type, ClassRevision.NONE).version();
  }

  private Optional<String> lackSinceStart() {
    Optional<String> lack = lackOfActors(peers.self());
    isHeld = lack.isPresent() && (isHeld || earlier != null && peers.those(other -> other.mayLead()
        && !own.actorsBehind(other.classes()).isEmpty()).stream().anyMatch(earlier::contains));
    return lack.filter(what -> isHeld);
  }

  /** For the status of the cluster; empty if all hosts have the same classes. */
  Optional<String> summary() {
    if (own.missed().isEmpty() && peers.all().values().stream().filter(Peer::mayLead).map(Peer::classes)
        .allMatch(own::equals)) { // as it mostly is
      return Optional.empty();
    }
    return Stream.of(sentences(this::lack, "Deploy the same classes on every host."),
        sentences(host -> missedBy(host, true).map(types -> "could not start the objects " + some(types)
            + ", because their factory failed"), "The host's log has the error, and it will try again."))
        .flatMap(Optional::stream).reduce((first, second) -> first + " " + second);
  }

  private Optional<String> sentences(Function<Peer, Optional<String>> finding, String advice) {
    String all = hosts().flatMap(host -> finding.apply(host).map(what -> "Host " + host.address() + " " + what + ".")
        .stream()).sorted().limit(MOST_NAMED).collect(Collectors.joining(" "));
    return all.isEmpty() ? Optional.empty() : Optional.of(all + " " + advice);
  }

  /** Whether this host is among the {@link #outdone} ones. */
  boolean isOutdone() {
    return !own.missed().isEmpty() || peers.all().values().stream().anyMatch(other -> own.isOutdoneBy(other.classes()));
  }

  /** The ids of the hosts that should get no lead, because another one can run more. */
  static Set<String> outdone(List<Peer> hosts) {
    List<HostClasses> kinds = hosts.stream().map(Peer::classes).distinct().toList();
    return hosts.stream().filter(host -> !host.classes().missed().isEmpty()
        || kinds.stream().anyMatch(host.classes()::isOutdoneBy)).map(Peer::voter).collect(Collectors.toSet());
  }

  // ---------------------------------------------------------------- who leads

  /**
   * Whether that host should lead the partition instead of this one. An older class alone is no reason while it can
   * take all states: else the first host of a rolling update would get all work, and leave no way back.
   */
  synchronized boolean shouldLead(Peer other, Partition partition, Predicate<String> isInPartition) {
    HostClasses its = other.classes();
    if (own.isOutdoneBy(its)) {
      return !own.actors().keySet().containsAll(its.actors().keySet()) || lackSinceStart().isPresent()
          || partition.hasUnavailableActors();
    }
    readRecipes();
    if (!its.actorsBehind(own).isEmpty() || !its.objectsBehind(own).isEmpty() // or they would take turns
        || !offers.keySet().stream().filter(isInPartition).allMatch(other.offers()::containsKey)) {
      return false;
    }
    List<String> types = Stream.concat(own.objectsBehind(its).stream().filter(partition::hasUnavailable),
        offeredOnlyBy(other).filter(offer -> isInPartition.test(offer.getKey())
            && local.recipeObjects().lacksRecipe(offer.getKey())).map(offer -> offer.getValue().type())).toList();
    missed.addAll(types);
    return !types.isEmpty();
  }

  /** Ends the sentence that says that this host has handed the partition over to that one. */
  String whyYields(Peer other, Predicate<String> isInPartition) {
    return offeredOnlyBy(other).map(Map.Entry::getKey).filter(isInPartition).sorted()
        .flatMap(name -> local.recipeObjects().factoryFailure(name)
            .map(why -> "because '" + name + "' could not start here: " + why).stream())
        .findFirst().orElse("which has classes that this one lacks");
  }

  private Stream<Map.Entry<String, RecipeOffer>> offeredOnlyBy(Peer other) {
    return other.offers().entrySet().stream().filter(offer -> !offers.containsKey(offer.getKey()));
  }

  /** Why that host would give the lead back at once; empty if it would not. */
  Optional<String> whyNotLead(Peer other) {
    return other.classes().isOutdoneBy(own) && !other.classes().actors().keySet().containsAll(own.actors().keySet())
        ? lackOfActors(other) : Optional.empty();
  }
}
