package io.holdfast.actor.java;

import io.holdfast.actor.code.EntryForm;
import io.holdfast.model.Default;
import io.holdfast.model.Formerly;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateVersion;
import io.holdfast.model.TypeModel;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds marks for versions that stand where they have no effect. Each finding is a sentence without its full stop. */
final class VersionMarks {
  private VersionMarks() {
  }

  /** Refuses the class with an {@link IllegalArgumentException} if anything was found. */
  static void refuse(Collection<String> findings) {
    if (!findings.isEmpty()) {
      throw new IllegalArgumentException(String.join(". ", findings));
    }
  }

  /** Of a class of actors or of tasks. */
  static List<String> ofMethods(Class<?> implementation, TypeModel model) {
    List<String> found = new ArrayList<>();
    Stream.of(implementation, model.declaration()).filter(each -> each.isAnnotationPresent(Formerly.class))
        .forEach(each -> found.add("@Formerly has no effect on " + each.getName() + "; keep the name '" + model.name()
            + "' for as long as anything is stored under it, and remove the mark"));
    for (Method method : implementation.getMethods()) {
      OperationModel operation = model.find(Names.snakeCase(method.getName()));
      Method declared = operation != null && operation.method().getParameterCount() == method.getParameterCount()
          ? operation.method() : null;
      boolean differs = declared == null ? method.isAnnotationPresent(Formerly.class) : differs(method, declared)
          || IntStream.range(0, method.getParameterCount())
              .anyMatch(i -> differs(method.getParameters()[i], declared.getParameters()[i]));
      if (differs) {
        found.add("@Formerly and @Default have no effect on " + implementation.getName() + "." + method.getName()
            + "; put them on the operation in " + model.declaration().getName());
      }
    }
    return found;
  }

  private static boolean differs(AnnotatedElement own, AnnotatedElement declared) {
    return Stream.of(Formerly.class, Default.class).anyMatch(mark -> own.isAnnotationPresent(mark)
        && !own.getAnnotation(mark).equals(declared.getAnnotation(mark)));
  }

  static List<String> ofState(StateModel state, Class<?> declaration, Collection<EntryForm> entries) {
    List<String> found = new ArrayList<>();
    String actor = state.type().getName();
    Stream.concat(Stream.of(declaration, state.record()), entries.stream().map(each -> each.values().type()))
        .filter(each -> each.isAnnotationPresent(StateVersion.class)
            && each.getAnnotation(StateVersion.class).value() != state.version())
        // A test of a migration has the earlier class beside the interface of the later one.
        .filter(each -> each != declaration || !state.type().isAnnotationPresent(StateVersion.class)
            || each.getAnnotation(StateVersion.class).value() < state.version())
        .forEach(each -> found.add("@StateVersion has no effect on " + each.getName() + " alone; give it and " + actor
            + " the same one. Mark an earlier class that a test keeps with its own version"));
    boolean upgrades = Arrays.stream(state.type().getDeclaredMethods()).anyMatch(each ->
        each.getName().equals("upgrade") && List.of(each.getParameterTypes()).equals(List.of(long.class, Map.class)));
    if (state.version() == 1 && (upgrades || entries.stream().anyMatch(each -> each.upgrade() != null))) {
      found.add("The upgrade of " + actor + " never runs, because the class has version 1; mark it @StateVersion(2)");
    }
    return found;
  }
}
