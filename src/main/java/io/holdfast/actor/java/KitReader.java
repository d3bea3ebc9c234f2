package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.model.JavaValues;
import io.holdfast.model.StateModel;
import io.holdfast.model.binding.EntryModel;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.overview.StoredEntry;
import io.holdfast.schema.ClassSchema;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the values of the actor that a kit tests. A test that asks with the type that the running class declares gets
 * what an operation would see. With any other type it gets what is stored. For one thread.
 */
@ApiStatus.Internal
public final class KitReader {
  private final ActorClasses classes;
  private final String type;
  private final String key;
  private final LongSupplier wallMs;
  private final Map<JavaActorClass, DetachedInstance> haveRun = new IdentityHashMap<>();
  private JavaActorClass running; // null while the kit has no class of the type

  public KitReader(ActorClasses classes, String type, String key, LongSupplier wallMs) {
    this.classes = classes;
    this.type = type;
    this.key = key;
    this.wallMs = wallMs;
  }

  /** Call this whenever the kit starts. */
  public void started() {
    running = (JavaActorClass) classes.find(type);
    if (running != null) {
      haveRun.putIfAbsent(running, new DetachedInstance(running, wallMs));
    }
  }

  /** The interface to search with. The first one would give its own version to the record of a later class. */
  public Class<?> declarationFor(Class<?> record, Class<?> first) {
    List<Class<?>> ofFirst = haveRun.keySet().stream().filter(code -> code.type().model().declaration() == first)
        .<Class<?>>map(code -> code.state.record()).toList();
    return running != null && running.state.record() == record && !ofFirst.isEmpty() && !ofFirst.contains(record)
        ? running.type().model().declaration() : first;
  }

  public <S> S state(StateSet stored, SortedParts sorted, Class<S> record) {
    Supplier<S> asStored = () -> {
      List<S> read = new ArrayList<>(1);
      StateModel form = StateModel.ofActor(record, record);
      form.read(form.version(), stored.state(), sorted, known(), null, state -> read.add(record.cast(state)));
      return read.get(0);
    };
    return running == null || stored.version() >= running.state.version() ? asStored.get()
        : read(stored.version(), code -> code.state.record() == record, asStored,
            () -> record.cast(running.read(instanceOf(running), stored, sorted, known()).state()));
  }

  public <V> V entry(String name, StoredEntry stored, Class<V> values) {
    Supplier<V> asStored = () -> EntryModel.inForm(() -> JavaValues.toJava(stored.value(), values));
    return running == null || haveRun.size() == 1 || stored.version() > running.state.version() ? asStored.get()
        : read(stored.version(),
            code -> formOf(code, name) != null && boxed(formOf(code, name).values().type()) == boxed(values), asStored,
            () -> boxed(values).cast(formOf(running, name).read(stored.version(), stored.value(),
                running.state.version(), running.warnings(), known())));
  }

  /**
   * A type that two versions share is the only way for a test to see what a downgrade has stored, or what a failing
   * upgrade has left alone. In these two cases it means the stored version.
   *
   * @param declares whether a class declares the type that the test asks with
   */
  private <V> V read(long version, Predicate<JavaActorClass> declares, Supplier<V> asStored, Supplier<V> converted) {
    if (!declares.test(running)) {
      return asStored.get();
    }
    List<JavaActorClass> writers = haveRun.keySet().stream().filter(code -> code.state.version() == version).toList();
    if (!writers.isEmpty() && writers.stream().noneMatch(declares)) {
      return converted.get();
    }
    return classes.storedVersion(type) == version ? firstOf(asStored, converted) : firstOf(converted, asStored);
  }

  private static <V> V firstOf(Supplier<V> preferred, Supplier<V> other) {
    try {
      return preferred.get();
    } catch (RuntimeException unfit) {
      return other.get();
    }
  }

  private Actor<?> instanceOf(JavaActorClass code) {
    return haveRun.get(code).forKey(key);
  }

  /** Null if the class does not declare these entries, or cannot be instantiated, which its operations report. */
  private EntryForm formOf(JavaActorClass code, String name) {
    return firstOf(() -> ActorAccess.entriesOf(instanceOf(code)).get(name), () -> null);
  }

  private List<ClassSchema> known() {
    return classes.schemas().of(type);
  }

  @SuppressWarnings("unchecked") // long.class is a Class<Long>
  private static <V> Class<V> boxed(Class<V> type) {
    return (Class<V>) MethodType.methodType(type).wrap().returnType();
  }
}
