package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.StateForm;
import io.holdfast.model.fields.Dependencies;
import io.holdfast.model.fields.FieldChoice.Declaration;
import io.holdfast.model.plain.FrameworkProxy;
import io.holdfast.object.instance.FieldUses.Use;
import io.holdfast.object.instance.Recipes.Deployed;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.PerClass;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the {@code close()} of a class does to its stored fields. If it only empties them or sets a flag, that concerns
 * the instance, and is not stored. If it uses the contents of a field and changes it, as when it sends a buffer, the
 * next instance must know. A guess cannot tell whether that is meant, so the deployment has to declare it.
 *
 * @param refusal null if the class may run
 * @param flushes whether the state is stored after {@code close()}
 * @param foreseesChange false if {@code close()} should leave the state as it is
 */
record ClosingCode(String refusal, boolean flushes, boolean foreseesChange) {
  static final ClosingCode NONE = new ClosingCode(null, false, true);
  static final String UNFORESEEN = "its close() has changed stored fields through code that Holdfast cannot follow. "
      + "The next instance has them as they were before, so it may send a buffer again. Change them in close() "
      + "itself, or do that work in a timer";

  private static final ClassValue<Map<Field, Set<Use>>> OF_CLOSE = new PerClass<>(type -> FieldUses.of(type, "close"));
  private static final ClassValue<Set<Field>> OF_FORM = new PerClass<>(type -> FieldUses.of(type, "state").keySet());

  /** Reads the files of the class, which an event loop must not do. */
  static Future<?> read(Deployed deployed, ContextInternal context) {
    Recipe recipe = deployed.recipe;
    return !recipe.hasState() || !AutoCloseable.class.isAssignableFrom(recipe.type()) ? Future.succeededFuture()
        : OwnThreads.HOST.run(context, () -> of(recipe, recipe.type()));
  }

  static ClosingCode of(Recipe recipe, Class<?> given) {
    Class<?> type = FrameworkProxy.writtenType(given);
    if (!AutoCloseable.class.isAssignableFrom(type)) {
      return NONE;
    }
    Map<Field, Set<Use>> uses = OF_CLOSE.get(type);
    List<Field> changed = uses.keySet().stream()
        .filter(field -> uses.get(field).contains(Use.CHANGES) && isStored(field, recipe, type)).toList();
    List<Field> flushed = changed.stream().filter(field -> uses.get(field).contains(Use.READS)
        && !isFlag(field)).toList();
    if (flushed.isEmpty()) {
      return new ClosingCode(null, false, !changed.isEmpty());
    }
    String does = type.getName() + ".close() uses and changes " + names(flushed) + ", as if it flushed a buffer. ";
    if (recipe.isPerKey()) {
      return new ClosingCode(does + "A key is closed whenever it is idle, and that is not stored, so it would flush "
          + "the same data again. Flush in a method that a schedule calls", false, true);
    }
    Set<String> flushing = recipe.fields().named(Declaration.FLUSHING);
    Map<Boolean, List<Field>> undeclared = changed.stream().filter(field -> !flushing.contains(field.getName())
        && !flushing.contains(field.getDeclaringClass().getSimpleName() + "." + field.getName()))
        .collect(Collectors.partitioningBy(ClosingCode::isFlag));
    String advice = Stream.of(false, true).filter(isFlag -> !undeclared.get(isFlag).isEmpty())
        .map(isFlag -> (isFlag ? "without(" : "flushing(") + names(undeclared.get(isFlag)) + ")")
        .collect(Collectors.joining("."));
    return advice.isEmpty() ? new ClosingCode(null, true, true) : new ClosingCode(does + "The next instance would "
        + "flush the same data again. If a field must keep its data, do not let close() change it. Otherwise "
        + (recipe.storesFields() ? "" : "deploy it with SharedVerticle.durable, and ") + "declare " + advice
        + ", to store what close() leaves", false, true);
  }

  private static boolean isFlag(Field field) {
    return Set.of(boolean.class, Boolean.class, AtomicBoolean.class).contains(field.getType());
  }

  private static boolean isStored(Field field, Recipe recipe, Class<?> type) {
    return !Dependencies.include(field.getType()) && (StateForm.class.isAssignableFrom(type)
        ? OF_FORM.get(type).contains(field)
        : !Modifier.isTransient(field.getModifiers()) && !recipe.fields().leavesOut(field, type, type));
  }

  private static String names(List<Field> fields) {
    return fields.stream().map(field -> '"' + field.getName() + '"').collect(Collectors.joining(", "));
  }

  /** After {@code close()}, where the methods run. */
  boolean hasChangedUnforeseen(InstanceState state) {
    try {
      return !foreseesChange && state.compare() != null;
    } catch (HoldfastException closedState) { // a closed instance need not have a state that can be read
      return false;
    }
  }
}
