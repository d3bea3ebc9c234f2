package io.holdfast.model.fields;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.ResolvedRecursiveType;
import io.holdfast.model.StateForm;
import io.holdfast.model.fields.ObjectLayout.Slot;
import io.holdfast.model.reference.RemoteTypes;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds what is doubtful in a class, whatever its objects hold. It also reads the classes that the fields declare, so
 * that a deployment fails before a call has made their first object.
 */
@ApiStatus.Internal
public final class ClassDoubts {
  static final String HAS_NANO_TIME = "may hold a System.nanoTime(), which means nothing in the next JVM";
  private static final int MOST_CLASSES = 1_000;
  private static final Set<Class<?>> LONGS = Set.of(long.class, Long.class, double.class, Double.class,
      AtomicLong.class, AtomicLongArray.class);

  private final Class<?> root;
  private final FieldChoice choice;
  private final FieldDoubts found;
  private final Set<Class<?>> read = new HashSet<>();

  private ClassDoubts(Class<?> root, FieldChoice choice, FieldDoubts found) {
    this.root = root;
    this.choice = choice;
    this.found = found;
  }

  /**
   * Checks a class of which no instance exists yet.
   *
   * @throws UnfitField with all that is in doubt
   */
  public static void refuse(Class<?> root, FieldChoice choice) {
    FieldDoubts found = new FieldDoubts(root);
    if (StateForm.class.isAssignableFrom(root)) {
      new StaticFields(root, choice, Set.of()).check(root, found);
    } else {
      find(root, root, choice, List.of(), found);
    }
    found.refuse();
  }

  /** @param ofState the other classes that the state has had */
  static void find(Class<?> type, Class<?> root, FieldChoice choice, List<Class<?>> ofState, FieldDoubts found) {
    ClassDoubts search = new ClassDoubts(root, choice, found);
    search.read(type, false, ofState.stream().filter(CalledMethods::readsNanoTime).toList());
    Set<Class<?>> all = new HashSet<>(ofState);
    all.addAll(search.read);
    StaticFields statics = new StaticFields(root, choice, all);
    search.read.stream().sorted(Comparator.comparing(Class::getName)).forEach(each -> statics.check(each, found));
  }

  /**
   * @param isItem whether its objects are in a collection, so that a restore makes them without the factory
   * @param timers the classes that lead to it, and read {@code nanoTime}
   */
  private void read(Class<?> type, boolean isItem, List<Class<?>> timers) {
    if (RemoteTypes.isOfJdk(type) || type.isEnum() || type != root && Dependencies.include(type)
        || !StaticFields.isOfUser(type, root) || read.size() >= MOST_CLASSES || !read.add(type)) {
      return;
    } else if (type.isSealed()) {
      Stream.of(type.getPermittedSubclasses()).forEach(each -> read(each, isItem, timers));
    }
    if (type.isInterface() || !(ObjectLayout.of(type, choice, root) instanceof ObjectLayout layout)) {
      return;
    }
    List<Class<?>> around = CalledMethods.readsNanoTime(type)
        ? Stream.concat(timers.stream(), Stream.of(type)).toList() : timers;
    boolean isTimed = around.stream().anyMatch(timer -> timer == type || CalledMethods.uses(timer, type));
    for (Slot slot : layout.slots) {
      if (isTimed && slot.isStored && holdsLongs(slot.type)) {
        doubtNanoTime(slot, found);
      } else if (isItem && UnstoredFields.isLostData(slot)) {
        found.add(slot, UnstoredFields.OF_CONSTRUCTOR);
      }
      if (slot.isStored) {
        read(slot.type, isItem, around);
      }
    }
  }

  private void read(JavaType declared, boolean isItem, List<Class<?>> timers) {
    if (declared.isArrayType()) {
      read(declared.getContentType(), true, timers);
    } else if (!read.contains(declared.getRawClass())) {
      read(declared.getRawClass(), isItem, timers);
      declared.getBindings().getTypeParameters().stream().filter(each -> !(each instanceof ResolvedRecursiveType))
          .forEach(each -> read(each, isItem || declared.isContainerType(), timers));
    }
  }

  static void doubtNanoTime(Slot slot, FieldDoubts found) {
    if (!slot.isState && !slot.isRebuilt) {
      found.add(slot, HAS_NANO_TIME + "; store an Instant instead, or declare storing(NAME) if it holds something "
          + "else, or without(NAME) if it may start afresh");
    }
  }

  static boolean holdsLongs(JavaType declared) {
    return LONGS.contains(declared.getRawClass()) || declared.isArrayType() && holdsLongs(declared.getContentType())
        || declared.getBindings().getTypeParameters().stream()
            .anyMatch(each -> !(each instanceof ResolvedRecursiveType) && holdsLongs(each));
  }
}
