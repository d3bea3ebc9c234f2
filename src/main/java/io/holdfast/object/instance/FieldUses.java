package io.holdfast.object.instance;

import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.UsedMembers;
import io.holdfast.system.UsedMembers.MemberUse;
import io.holdfast.system.UsedMembers.MethodBody;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Guesses from the class files which fields a method reads and changes. It follows the method's lambdas, the other
 * methods of its class, and those of the objects in its fields. Blocks.
 */
final class FieldUses {
  private static final Pattern EMPTIES = Pattern.compile("clear|setLength|reset|set");
  private static final Pattern CHANGES = Pattern.compile(
      "(clear|remove|retain|poll|pop|take|drain|flush|delete|set|add|put|offer|push|append|getAnd|compareAnd)\\w*"
          + "|\\w+AndGet|(sumThen)?[rR]eset");
  private static final int DEEPEST = 3;

  private final Map<String, Field> fields = new HashMap<>(); // by their names and descriptors
  private final Map<String, List<MethodBody>> methods = new HashMap<>(); // by their names
  private final Set<String> owners = new HashSet<>();
  private final Set<String> followed = new HashSet<>();
  private final Map<Field, Set<Use>> found = new LinkedHashMap<>();
  private final int depth;

  enum Use { READS, CHANGES }

  private FieldUses(Class<?> type, int depth) {
    this.depth = depth;
    for (Class<?> each = type; each != null && !RemoteTypes.isOfJdk(each); each = each.getSuperclass()) {
      owners.add(ownerOf(each));
      Stream.of(each.getDeclaredFields()).filter(field -> !Modifier.isStatic(field.getModifiers()))
          .forEach(field -> fields.putIfAbsent(field.getName() + field.getType().descriptorString(), field));
      for (MethodBody body : UsedMembers.byMethod(each)) { // a lambda counts as part of the method that has it
        String name = nameOf(body.method()).replaceFirst("^lambda\\$(\\w+)\\$.*", "$1");
        methods.computeIfAbsent(name, first -> new ArrayList<>()).add(body);
      }
    }
  }

  /** @param method the name of one without parameters */
  static Map<Field, Set<Use>> of(Class<?> type, String method) {
    return of(type, method + "()", 0);
  }

  private static Map<Field, Set<Use>> of(Class<?> type, String signature, int depth) {
    try {
      FieldUses uses = new FieldUses(type, depth);
      uses.follow(signature, new ArrayList<>());
      return uses.found;
    } catch (LinkageError missingLibrary) {
      return Map.of();
    }
  }

  /** @param loaded the fields whose objects the code may have in its hands, the latest one last */
  private void follow(String signature, List<Field> loaded) {
    if (followed.add(signature)) {
      methods.getOrDefault(nameOf(signature), List.of()).stream()
          .filter(body -> body.method().startsWith(signature) || body.method().startsWith("lambda$"))
          .forEach(body -> scan(body.uses(), loaded));
    }
  }

  private void scan(List<MemberUse> code, List<Field> loaded) {
    for (int i = 0; i < code.size(); i++) {
      String[] member = code.get(i).member().split("\\.", 2);
      Field field = owners.contains(member[0]) ? fields.get(member[1]) : null;
      if (field != null && code.get(i).assigns()) {
        note(field, Use.CHANGES);
      } else if (field != null && i + 1 < code.size() && empties(code.get(i + 1), field)) {
        note(field, Use.CHANGES);
        i++;
      } else if (field != null) {
        note(field, Use.READS);
        loaded.add(field);
      } else if (member[1].contains("(") && owners.contains(member[0])) {
        follow(member[1], loaded);
      } else if (member[1].contains("(")) {
        called(member[0], member[1], loaded);
      }
    }
  }

  /** Whether the call changes the field's object without using its contents. */
  private boolean empties(MemberUse next, Field field) {
    String[] member = next.member().split("\\.", 2);
    if (!member[0].equals(ownerOf(field.getType())) || !member[1].contains("(")) {
      return false;
    }
    Collection<Set<Use>> inside = depth < DEEPEST ? of(field.getType(), member[1], depth + 1).values() : List.of();
    return inside.isEmpty() ? EMPTIES.matcher(nameOf(member[1])).matches()
        : inside.stream().noneMatch(uses -> uses.contains(Use.READS));
  }

  /** The stack is not traced, so the receiver is taken to be the latest field that fits. */
  private void called(String owner, String signature, List<Field> loaded) {
    for (int i = loaded.size() - 1; i >= 0; i--) {
      Class<?> type = loaded.get(i).getType();
      boolean isView = owner.matches("java/util/(\\w*Iterator|Set|Collection)")
          && (Iterable.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type));
      if (isView || owner.equals(ownerOf(type))) {
        if (changes(type, signature)) {
          note(loaded.get(i), Use.CHANGES);
        }
        return;
      }
    }
  }

  private boolean changes(Class<?> type, String signature) {
    return RemoteTypes.isOfJdk(type) || type.isInterface() || Iterable.class.isAssignableFrom(type)
        ? type != String.class && !type.getName().matches("java\\.(math|time)\\..*")
            && CHANGES.matcher(nameOf(signature)).matches()
        : depth < DEEPEST && of(type, signature, depth + 1).entrySet().stream().anyMatch(each ->
            each.getValue().contains(Use.CHANGES) && !Modifier.isTransient(each.getKey().getModifiers())
                && each.getKey().getType() != boolean.class);
  }

  private void note(Field field, Use use) {
    found.computeIfAbsent(field, first -> EnumSet.noneOf(Use.class)).add(use);
  }

  private static String nameOf(String signature) {
    return signature.split("\\(", 2)[0];
  }

  private static String ownerOf(Class<?> type) {
    return type.getName().replace('.', '/');
  }
}
