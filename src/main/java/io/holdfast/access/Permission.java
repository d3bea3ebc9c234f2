package io.holdfast.access;

import io.holdfast.model.Names;
import io.holdfast.model.reference.PassedRights;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Allows some operations on some objects.
 *
 * @param objects patterns for names; one match is enough
 * @param types types of the objects; empty for all types
 * @param operations wire names, or {@value #ALL} for all, or {@value #READS} for those that are declared to read only.
 *     {@code call:score} allows {@code call} with the text {@code score} as its first argument, and no other
 */
@ApiStatus.Internal
public record Permission(List<NamePattern> objects, List<String> types, List<String> operations) {
  /** Stands for every operation. */
  public static final String ALL = PassedRights.EVERY;
  /** Stands for every operation that changes nothing. */
  public static final String READS = "reads";
  /**
   * Stands for the operations of an object's own class. No method can have this name, so older files keep their
   * meaning.
   */
  public static final String OWN = PassedRights.OWN;
  /** Files of users that version 0.1 has stored have these names of operations. */
  private static final Map<String, String> FORMER_NAMES = Map.of("await", "wait", "signal", "notify", "signal_all",
      "notify_all");
  /** The greatest number of patterns, of types and of operations of one permission. */
  public static final int MOST_ITEMS = 100;
  /** Separates an operation from its first argument. */
  private static final char ARGUMENT = ':';
  private static final int LONGEST_ARGUMENT = 255;
  private static final Pattern WORD = Pattern.compile("[A-Za-z_][A-Za-z0-9_.-]{0,99}");
  private static final Pattern SAFE_IN_SHELL = Pattern.compile("[\\w/:.-]+");

  /** @throws BadUsersFile saying what is allowed */
  public Permission {
    objects = limited("objects", objects, 1);
    types = limited("types", types, 0);
    operations = limited("operations", operations, 1);
    types.forEach(type -> requireWord("a type", type));
    operations.stream().filter(operation -> !operation.equals(ALL))
        .forEach(Permission::requireOperation);
  }

  private static void requireOperation(String text) {
    String operation = operationOf(text);
    requireWord("an operation", operation);
    int argument = text.length() - operation.length() - 1;
    if (argument > LONGEST_ARGUMENT || text.chars().anyMatch(Character::isISOControl)) {
      throw new BadUsersFile("'" + Shown.shortened(text) + "' names an argument that is too long or has control "
          + "characters; use at most " + LONGEST_ARGUMENT + " printable characters after the colon");
    }
  }

  /** {@code call} of {@code call:score}. */
  public static String operationOf(String text) {
    int end = text.indexOf(ARGUMENT);
    return end < 0 ? text : text.substring(0, end);
  }

  /** What a permission has to say to allow an operation with this first argument, and no other. */
  public static String withArgument(String operation, String argument) {
    return operation + ARGUMENT + argument;
  }

  private static <T> List<T> limited(String what, List<T> items, int least) {
    if (items.size() < least || items.size() > MOST_ITEMS) {
      throw new BadUsersFile("a permission must have " + least + " to " + MOST_ITEMS + " " + what + ", not "
          + items.size());
    }
    return List.copyOf(items);
  }

  private static void requireWord(String what, String text) {
    if (!WORD.matcher(text).matches()) {
      throw new BadUsersFile("'" + Shown.shortened(text) + "' is not a name of " + what + "; use 1 to 100 "
          + "letters, digits, _ . or -" + (what.equals("an operation") ? ", or is * for all" : ""));
    }
  }

  boolean covers(String name) {
    for (NamePattern pattern : objects) {
      if (pattern.matches(name) && !(pattern.text().equals(ALL) && name.equals(Names.WORKERS))) {
        return true; // who may use all data may not therefore run code, or read the arguments of others
      }
    }
    return false;
  }

  private boolean names(String operation) {
    return operations.contains(ALL) || operations.contains(operation) || operations.contains(operationOf(operation))
        || FORMER_NAMES.containsKey(operation) && operations.contains(FORMER_NAMES.get(operation));
  }

  /** What it says of a call when neither the object's type nor the argument is known yet. */
  Decision decide(String name, String operation) {
    if (!covers(name)) {
      return Decision.DENIED;
    }
    boolean named = names(operation);
    if (named && types.isEmpty()) {
      return Decision.ALLOWED;
    }
    return named || operations.contains(READS) || isAllowedWithSomeArgument(operation) ? Decision.DEPENDS_ON_CALL
        : Decision.DENIED;
  }

  private boolean isAllowedWithSomeArgument(String operation) {
    String beginning = withArgument(operation, "");
    return operations.stream().anyMatch(each -> each.startsWith(beginning));
  }

  /** The same when the type is known, and whether the operation is one that reads. */
  boolean allows(String name, String type, String operation, boolean reads) {
    return covers(name) && allows(type, operation, reads);
  }

  /** The same for the names that it covers. */
  boolean allows(String type, String operation, boolean reads) {
    return (types.isEmpty() || types.contains(type)) && (names(operation) || reads && operations.contains(READS));
  }

  /**
   * Returns the arguments of {@code holdfast users allow USER} that allow an operation just as far as this permission
   * allows it under its other names. Empty if that would add nothing for this object.
   */
  Optional<String> extensionTo(String object, String type, String operation, Set<String> otherNames) {
    List<String> added = operations.stream()
        .filter(each -> otherNames.contains(operationOf(each)) && allows(object, type, each, false))
        .map(each -> operation + each.substring(operationOf(each).length())).filter(each -> !names(each)).toList();
    return objects.stream().filter(pattern -> !added.isEmpty() && pattern.matches(object)).findFirst()
        .map(pattern -> Stream.of(Stream.of(pattern.text()), added.stream(),
            types.stream().flatMap(each -> Stream.of("--type", each))).flatMap(words -> words)
            .map(Permission::forShell).collect(Collectors.joining(" ")));
  }

  private static String forShell(String word) {
    return SAFE_IN_SHELL.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  @Override
  public String toString() {
    return String.join(", ", operations) + " on " + String.join(", ", objects.stream().map(Permission::quoted).toList())
        + (types.isEmpty() ? "" : " of type " + String.join(", ", types));
  }

  private static String quoted(NamePattern pattern) {
    return pattern.text().isEmpty() ? "'' (the host)" : pattern.text();
  }
}
