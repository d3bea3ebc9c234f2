package io.holdfast.server.settings;

import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UsersFile;
import io.holdfast.host.HostOperations;
import io.holdfast.model.TypeModel;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds misspelt types and operations in permissions: such a permission grants nothing. A name that resembles no known
 * one is left alone, because a worker or another host may have a class of that name.
 */
@ApiStatus.Internal
public final class PermissionSpelling {
  private static final int MOST_WARNINGS = 20;
  /** Shorter names differ from too many others by one letter. */
  private static final int SHORTEST_WITH_TYPO = 4;

  private final Set<String> types = new TreeSet<>();
  private final Set<String> operations = new TreeSet<>(List.of(Permission.ALL, Permission.READS, Permission.OWN));
  private final List<TypeModel> models = new ArrayList<>(List.of(ObjectOperations.MODEL,
      TypeModel.of(HostOperations.class)));
  private final List<String> actors;

  /** @param actors the names of their types */
  public PermissionSpelling(List<ObjectType> known, List<String> actors) {
    this.actors = actors;
    known.forEach(type -> types.add(type.name()));
    known.forEach(type -> models.add(type.model()));
    models.forEach(model -> model.operations().forEach(operation -> operations.add(operation.name())));
  }

  public boolean isType(String name) {
    return types.contains(name) || actors.contains(name);
  }

  public boolean isOperation(String name) {
    return operations.contains(name) || models.stream().anyMatch(model -> model.find(name) != null);
  }

  /** What was probably meant by an unknown type. */
  public Optional<String> typeLike(String name) {
    return like(name, types, true).or(() -> like(name, new TreeSet<>(actors), true));
  }

  /** What was probably meant by an unknown operation. */
  public Optional<String> operationLike(String name, Permission of) {
    // only if no unknown class can be meant: its 'puts' is no typing error
    return like(name, operations, !of.types().isEmpty() && types.containsAll(of.types()));
  }

  /** A line for each misspelt name, at its first place. @param shown the file as messages name it */
  public List<String> warnings(UsersFile file, String shown) {
    List<String> lines = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (UserEntry user : file.users().values()) {
      String place = shown + ": users." + user.name() + ": ";
      for (Permission permission : user.permissions()) {
        permission.types().stream().filter(type -> !isType(type) && seen.add("type " + type)).forEach(type ->
            typeLike(type).ifPresent(meant -> lines.add(place + warning("type", type, meant))));
        List<String> named = permission.operations().stream().map(Permission::operationOf).toList();
        named.stream().filter(name -> !isOperation(name)).forEach(name ->
            operationLike(name, permission).filter(meant -> !named.contains(meant) && seen.add("operation " + name))
                .ifPresent(meant -> lines.add(place + warning("operation", name, meant))));
        if (lines.size() >= MOST_WARNINGS) {
          return lines.subList(0, MOST_WARNINGS);
        }
      }
    }
    return lines;
  }

  private static String warning(String what, String name, String meant) {
    return "this host has no " + what + " '" + name + "', so that grants nothing; write '" + meant
        + "', unless it belongs to a class of a worker or of another host";
  }

  private static Optional<String> like(String name, Set<String> known, boolean withTypo) {
    String plain = plain(name);
    return known.stream().filter(other -> plain(other).equals(plain)).findFirst().or(() ->
        withTypo && plain.length() >= SHORTEST_WITH_TYPO
            ? known.stream().filter(other -> differByOneSlip(plain(other), plain)).findFirst() : Optional.empty());
  }

  /** JoinableQueue, joinable-queue and joinable_queue are the same. */
  private static String plain(String name) {
    return name.replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
  }

  /** A letter more, less or different, or two that have changed places. */
  private static boolean differByOneSlip(String one, String other) {
    int start = 0;
    int oneEnd = one.length();
    int otherEnd = other.length();
    while (start < oneEnd && start < otherEnd && one.charAt(start) == other.charAt(start)) {
      start++;
    }
    while (start < oneEnd && start < otherEnd && one.charAt(oneEnd - 1) == other.charAt(otherEnd - 1)) {
      oneEnd--;
      otherEnd--;
    }
    return Math.max(oneEnd, otherEnd) - start <= 1 || oneEnd == otherEnd && oneEnd - start == 2
        && one.charAt(start) == other.charAt(start + 1) && one.charAt(start + 1) == other.charAt(start);
  }
}
