package io.holdfast.model.binding;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.binding.ClassFields.OneField;
import io.holdfast.model.binding.CopyCheck.Kind;
import io.holdfast.model.binding.CopyCheck.Loss;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once if the objects of a class lose data when they are read as their declared class. Thread-safe.
 *
 * <p>A trial reads a copy and gives it to {@link CopyCheck}, which is too slow to do for each object. So a class that
 * writes all its fields has at most one trial. Any other class has one whenever its unwritten fields hold something
 * new, and ever more rarely after the first few.
 */
final class CopyWatch {
  private static final Logger log = LoggerFactory.getLogger(CopyWatch.class);
  private static final int FIRST_TRIALS = 32;
  private static final int SAMPLED_ITEMS = 2;
  /** By the class of the object, and then by the declared class. */
  private static final ClassValue<Map<Class<?>, CopyWatch>> WATCHES = new ClassValue<>() {
    @Override
    protected Map<Class<?>, CopyWatch> computeValue(Class<?> type) {
      return new ConcurrentHashMap<>();
    }
  };
  private static final ClassValue<AtomicBoolean> IS_READ = new ClassValue<>() {
    @Override
    protected AtomicBoolean computeValue(Class<?> type) {
      return new AtomicBoolean();
    }
  };

  private final Class<?> type;
  private final List<OneField> unwritten;
  private final AtomicBoolean isOver;
  // Threads race for these two, which at worst adds or postpones a trial.
  private long occasions;
  private int lastSample;

  private CopyWatch(Class<?> type, Class<?> declared) {
    this.type = type;
    unwritten = unwrittenFields(type);
    isOver = new AtomicBoolean(type == declared && unwritten.isEmpty() && BeanReading.constructorOf(type) == null);
  }

  private static List<OneField> unwrittenFields(Class<?> type) {
    try {
      return ClassFields.of(type).stream().filter(field -> !field.isWritten() && !field.isMarked()).toList();
    } catch (LinkageError namesMissingClass) { // such as one of an optional library
      return List.of();
    }
  }

  /**
   * Starts to watch a class that this process may read. A trial calls a constructor, which a program does not expect
   * for a class that it only writes.
   */
  static void start(Class<?> declared) {
    IS_READ.get(declared).set(BeanReading.mayBeData(declared));
  }

  /** Looks at an object that has just been written. Never throws, whatever the user's class does. */
  static void written(Object object, Value value, JavaType declared, BeanConversion conversion) {
    if (!IS_READ.get(declared.getRawClass()).get()) {
      return;
    }
    Map<Class<?>, CopyWatch> watches = WATCHES.get(object.getClass());
    CopyWatch watch = watches.get(declared.getRawClass());
    if (watch == null) {
      watch = watches.computeIfAbsent(declared.getRawClass(), raw -> new CopyWatch(object.getClass(), raw));
    }
    try {
      if (watch.isDue(object)) {
        watch.warn(watch.lossOf(object, value, declared, conversion));
      }
    } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError fromUsersCode) {
      watch.isOver.set(true);
    }
  }

  private boolean isDue(Object object) {
    if (isOver.get()) {
      return false;
    } else if (occasions >= FIRST_TRIALS) {
      return Long.bitCount(++occasions) == 1;
    }
    int sample = 0;
    for (OneField field : unwritten) {
      Object part = field.of(object);
      boolean isSimple = part instanceof String || field.field().getType().isPrimitive(); // saves many tests of types
      sample = 31 * sample + (isSimple ? part.hashCode() : ObjectContents.sample(part, SAMPLED_ITEMS));
    }
    if (occasions > 0 && sample == lastSample) {
      return false;
    }
    lastSample = sample;
    occasions++;
    return true;
  }

  /** Returns what the copy lacks and what to do about it, or nothing. It never quotes data. */
  private String lossOf(Object object, Value value, JavaType declared, BeanConversion conversion) {
    Object copy;
    try {
      copy = conversion.toJava(value);
    } catch (IllegalArgumentException unreadable) { // not a silent loss, but the writer can prevent this one
      BeanConstructor constructor = BeanReading.constructorOf(declared.getRawClass());
      return constructor == null || !constructor.isAssumed() ? ""
          : "its constructor fails to restore it; " + BeanConstructor.ADVICE;
    }
    if (copy.getClass() != type) {
      List<OneField> added = ClassFields.of(type).stream()
          .filter(field -> !field.isMarked() && !field.field().getDeclaringClass().isInstance(copy)).toList();
      return added.isEmpty() && type.isAnonymousClass() ? "" : "it is read as a " + copy.getClass().getName()
          + (added.isEmpty() ? "" : ", without the fields " + added)
          + ". Declare the exact class, or use @JsonTypeInfo or a sealed interface of records";
    }
    conversion.write(copy); // its getters fill their caches, as those of the original have
    // Without type arguments, this copy has maps where the real reader gets objects.
    boolean isRaw = type.getTypeParameters().length > 0 && !declared.hasGenericTypes();
    return CopyCheck.inFields(object, copy, isRaw ? unwritten : ClassFields.of(type)).losses().stream()
        .filter(loss -> loss.kind() == Kind.DATA).map(Loss::what).distinct().collect(Collectors.joining(". "));
  }

  private void warn(String loss) {
    if (!loss.isEmpty() && isOver.compareAndSet(false, true)) {
      log.warn("An object of {} does not come back as it was sent: {}.", type.getName(), loss);
    }
  }
}
