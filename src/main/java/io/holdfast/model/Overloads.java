package io.holdfast.model;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.plain.ArgumentFit;
import io.holdfast.model.plain.Signatures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses among the methods of one name, or the constructors of a class. The winner fits each argument at least as well
 * as every other candidate, so their order never matters. Immutable.
 */
final class Overloads<T> {
  private final String owner;
  private final List<Candidate<T>> candidates;
  private final Map<String, T> byTypes = new HashMap<>();
  private final String leftOut;

  /**
   * One method or constructor.
   *
   * @param types of its parameters, with what their variables stand for
   * @param names the texts by which a typed caller names it
   */
  record Candidate<T>(T chosen, String signature, Parameters parameters, List<Class<?>> types, Set<String> names,
      boolean takesReferences) {
  }

  /** A candidate, with the type of parameter that each argument would get, and its distance from that. */
  private record Match<T>(Candidate<T> candidate, boolean gathers, Class<?>[] types, int[] distances) {
    boolean beats(Match<T> other) {
      if (candidate.takesReferences != other.candidate.takesReferences) { // values come first
        return other.candidate.takesReferences;
      }
      return gathers == other.gathers ? isAsGoodAs(other) && !other.isAsGoodAs(this) : other.gathers;
    }

    private boolean isAsGoodAs(Match<T> other) {
      for (int i = 0; i < types.length; i++) {
        if (distances[i] > other.distances[i]
            || distances[i] == other.distances[i] && !other.types[i].isAssignableFrom(types[i])) {
          return false;
        }
      }
      return gathers || candidate.types.size() <= other.candidate.types.size(); // the fewer defaults, the better
    }
  }

  /** The text {@code leftOut} explains the overloads that cannot be called, and may be empty. */
  Overloads(String owner, List<Candidate<T>> candidates, String leftOut) {
    this.owner = owner;
    this.candidates = candidates.stream().sorted(Comparator.comparing(Candidate::signature)).toList();
    this.leftOut = leftOut;
    this.candidates.forEach(each -> each.names.forEach(name -> byTypes.putIfAbsent(name, each.chosen)));
  }

  List<T> all() {
    return candidates.stream().map(Candidate::chosen).toList();
  }

  /** Throws {@link BadArguments} if no candidate fits, or if none fits best. */
  T choose(Arguments given) {
    String declared = Signatures.parametersIn(given.overload());
    T named = byTypes.get(declared);
    if (named != null) {
      return named;
    }
    String[] types = declared == null ? new String[0] : declared.split(",", given.size() + 1);
    List<Match<T>> matches = new ArrayList<>(2);
    for (Candidate<T> each : candidates) {
      Match<T> match = match(each, given, types);
      if (match != null) {
        matches.add(match);
      }
    }
    // A conversion costs more than a comparison, so only the best are tried. The call itself tries the last one.
    while (matches.size() > 1) {
      List<Match<T>> best = matches.stream().filter(one -> matches.stream().noneMatch(other -> other.beats(one)))
          .toList();
      if (!matches.removeIf(each -> best.contains(each) && !each.candidate.parameters.accept(given))) {
        return theOnly(best, given);
      }
    }
    if (matches.isEmpty()) {
      throw new BadArguments(owner + " has no overload for " + kindsOf(given) + "; it has "
          + signatures(candidates.stream()) + (leftOut.isEmpty() ? "" : ". " + leftOut));
    }
    return matches.get(0).candidate.chosen;
  }

  private T theOnly(List<Match<T>> best, Arguments given) {
    if (best.size() > 1) {
      throw new BadArguments(owner + " did not run, because " + kindsOf(given) + " fits several overloads equally "
          + "well: " + signatures(best.stream().map(Match::candidate)) + ". Pass arguments that fit only one, or call "
          + "it through a Java interface");
    }
    return best.get(0).candidate.chosen;
  }

  /** Null if the candidate cannot take these arguments. */
  private Match<T> match(Candidate<T> candidate, Arguments given, String[] declared) {
    Parameters parameters = candidate.parameters;
    boolean gathers = parameters.gather(given);
    if (!gathers && !parameters.areCoveredBy(given)) {
      return null;
    }
    int last = candidate.types.size() - 1;
    Match<T> match = new Match<>(candidate, gathers, new Class<?>[given.size()], new int[given.size()]);
    for (int i = 0; i < given.size(); i++) {
      match.types[i] = gathers && i >= last ? candidate.types.get(last).getComponentType()
          : candidate.types.get(given.name(i) == null ? i : parameters.indexOf(given.name(i)));
      int distance = given.value(i) == null ? 0 : ArgumentFit.distance(given.value(i), match.types[i]);
      if (distance == ArgumentFit.NEVER) {
        return null;
      }
      match.distances[i] = distance + (i < declared.length ? ArgumentFit.distance(declared[i], match.types[i]) : 0);
    }
    return match;
  }

  private String signatures(Stream<Candidate<T>> some) {
    return some.map(Candidate::signature).collect(Collectors.joining(", "));
  }

  private static String kindsOf(Arguments given) {
    return "(" + HoldfastException.shortened(IntStream.range(0, given.size()).filter(i -> given.value(i) != null)
        .mapToObj(i -> (given.name(i) == null ? "" : given.name(i) + "=") + given.value(i).typeName())
        .collect(Collectors.joining(", "))) + ")";
  }
}
