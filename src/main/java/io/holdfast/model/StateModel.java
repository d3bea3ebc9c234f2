package io.holdfast.model;

import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** How a plain class with a {@link StateForm} gives and takes its state. Read from the class once. Immutable. */
@ApiStatus.Internal
public final class StateModel {
  private final Class<?> type;
  private final long version;
  private final RecordShape shape;
  private final boolean upgrades;

  private StateModel(Class<?> type, long version) {
    this.type = type;
    this.version = version;
    shape = shapeOf(type);
    upgrades = Arrays.stream(type.getMethods())
        .anyMatch(method -> isUpgrade(method) && method.getDeclaringClass() != StateForm.class);
  }

  /**
   * Reads the state form of a class.
   *
   * @return null if the class does not implement {@link StateForm}
   * @throws IllegalArgumentException when the class breaks a rule of {@link StateForm} or {@link StateVersion}; the
   *     message says what to change
   */
  public static StateModel of(Class<?> type) {
    StateVersion version = type.getAnnotation(StateVersion.class);
    if (!StateForm.class.isAssignableFrom(type)) {
      if (version != null) {
        throw new IllegalArgumentException(type.getName() + " is marked @StateVersion but has no state form; "
            + "implement StateForm, or remove the annotation");
      }
      return null;
    }
    if (version == null) {
      throw new IllegalArgumentException(type.getName() + " implements StateForm but has no version; mark it "
          + "@StateVersion(1)");
    }
    if (version.value() < 1) {
      throw new IllegalArgumentException(type.getName() + " is marked @StateVersion(" + version.value()
          + "); versions start at 1");
    }
    return new StateModel(type, version.value());
  }

  private static RecordShape shapeOf(Class<?> type) {
    Class<?> state;
    try {
      state = type.getMethod("state").getReturnType();
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException("the methods of " + type.getName() + " cannot be reached: " + e.getMessage(),
          e);
    }
    if (!state.isRecord() || state.getTypeParameters().length > 0) {
      throw new IllegalArgumentException(type.getName() + ".state() returns " + state.getSimpleName()
          + "; it must return a record class without type parameters, as in StateForm<State>");
    }
    try {
      RecordShape shape = new RecordShape(TypeFactory.defaultInstance().constructType(state),
          new Conversions(Conversions.TypeUse.ANY));
      shape.components();
      return shape;
    } catch (StackOverflowError e) {
      throw new IllegalArgumentException("the record " + state.getName()
          + " contains itself; declare the nested component as io.holdfast.value.Value", e);
    }
  }

  /** Returns true if the class has the method because of {@link StateForm}. */
  static boolean isOfForm(Class<?> type, Method method) {
    Class<?>[] parameters = method.getParameterTypes();
    return StateForm.class.isAssignableFrom(type) && (isUpgrade(method)
        || method.getName().equals("state") && parameters.length == 0
        || method.getName().equals("restore") && parameters.length == 1
            && Record.class.isAssignableFrom(parameters[0]));
  }

  private static boolean isUpgrade(Method method) {
    return method.getName().equals("upgrade")
        && Arrays.equals(method.getParameterTypes(), new Class<?>[] {long.class, Map.class});
  }

  /** The class that was read. */
  public Class<?> type() {
    return type;
  }

  /** The class's {@link StateVersion}. */
  public long version() {
    return version;
  }

  /** Returns true if the class converts states of earlier versions. */
  public boolean upgrades() {
    return upgrades;
  }

  /** What each component of the state is written as, by its name: {@code integer}, {@code string or null} … */
  public Map<String, String> components() {
    return shape.components();
  }

  /**
   * Reads the state of an instance.
   *
   * @throws RuntimeException what the class throws, or because the state is null or has no value
   */
  public DictValue read(Object instance) {
    Object state = ((StateForm<?>) instance).state();
    if (state == null) {
      throw new IllegalStateException("it is null");
    }
    return (DictValue) shape.toValue(state);
  }

  /**
   * Checks that a state can be read back.
   *
   * @throws RuntimeException when its record cannot be made of these parts
   */
  public void requireReadable(DictValue parts) {
    shape.toJava(parts);
  }

  /**
   * Gives an instance a state that was kept.
   *
   * @param keptVersion the version of the class that had the state
   * @throws IllegalStateException when the class cannot take the state; the message says why
   */
  public void restore(Object instance, long keptVersion, DictValue parts) {
    try {
      restore((StateForm<?>) instance, keptVersion, parts);
    } catch (RuntimeException | Error e) { // of the class, too
      throw new IllegalStateException(type.getName() + " (state version " + version
          + ") cannot take the kept state of version " + keptVersion + ": "
          + (e instanceof IllegalStateException || e instanceof IllegalArgumentException ? e.getMessage() : e), e);
    }
  }

  @SuppressWarnings("unchecked") // the record is that of its state()
  private <S extends Record> void restore(StateForm<S> instance, long keptVersion, DictValue parts) {
    if (keptVersion > version) {
      throw new IllegalStateException("this version of the class is older than the state; run the newer class");
    }
    Object state;
    if (keptVersion == version) {
      requireKnown(parts);
      state = shape.toJava(parts);
    } else {
      state = instance.upgrade(keptVersion, plain(parts));
      if (state == null) {
        throw new IllegalStateException("upgrade() returned null; return the converted state");
      }
    }
    instance.restore((S) state);
  }

  /** A component that the record does not have would be lost silently. */
  private void requireKnown(DictValue parts) {
    Map<String, String> components = shape.components();
    for (Value name : parts.entries().keySet()) {
      if (!(name instanceof StringValue text) || !components.containsKey(text.value())) {
        throw new IllegalStateException("its record no longer has the component " + name + "; raise the class's "
            + "@StateVersion and implement upgrade()");
      }
    }
  }

  private static Map<String, Object> plain(DictValue parts) {
    Map<String, Object> plain = new LinkedHashMap<>();
    parts.entries().forEach((name, part) -> plain.put(((StringValue) name).value(), JavaValues.toJava(part)));
    return plain;
  }
}
