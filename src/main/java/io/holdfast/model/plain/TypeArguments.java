package io.holdfast.model.plain;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.Value;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Applies the type arguments of a deployment or a typed proxy, and converts those of a proxy to text and back. */
@ApiStatus.Internal
public final class TypeArguments {
  /** The field of a call. Its text is like {@code java.util.Map;K=java.lang.Integer;V=java.lang.String}. */
  public static final String FIELD = "type_arguments";
  public static final int LONGEST = 1_000;
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();
  private static final Pattern CLASS_NAME = Pattern.compile("[^<>,]+");
  /** What an erased parameter gets anyway. */
  private static final Set<Class<?>> NATURAL = Set.of(Object.class, Value.class, String.class, Long.class,
      Double.class, Boolean.class, List.class, Set.class, Map.class);
  /** The only classes that a caller can name. */
  private static final Pattern KNOWN = Pattern.compile("java\\.("
      + "lang\\.(Object|String|Boolean|Character|Byte|Short|Integer|Long|Float|Double)|math\\.Big(Integer|Decimal)"
      + "|util\\.(List|Set|Map|UUID|Date|Locale|Currency)|net\\.URI|time\\.(Instant|Duration|Period|Year|YearMonth"
      + "|MonthDay|Month|DayOfWeek|ZoneId|Local(Date|Time|DateTime)|(Offset|Zoned)DateTime))");

  private TypeArguments() {
  }

  /** Throws an {@link IllegalArgumentException} unless there is one class for each type parameter. */
  public static JavaType of(Class<?> generic, Type... arguments) {
    JavaType[] types = Stream.of(arguments).map(TYPES::constructType).toArray(JavaType[]::new);
    if (types.length != generic.getTypeParameters().length || Stream.of(types).anyMatch(JavaType::isPrimitive)) {
      throw new IllegalArgumentException(generic.getName() + " has the type parameters "
          + Arrays.toString(generic.getTypeParameters()) + "; give a class for each, such as Integer.class");
    }
    return TYPES.constructParametricType(generic, types);
  }

  /** The class with what the arguments of its supertype say about its own type parameters. */
  static JavaType applyTo(JavaType own, JavaType supertype) {
    try {
      return TYPES.constructSpecializedType(supertype, own.getRawClass());
    } catch (IllegalArgumentException declaresOthers) {
      return own;
    }
  }

  /** Throws an {@link IllegalArgumentException} if a class cannot have this supertype. */
  static void requireFit(JavaType own, JavaType supertype) {
    Class<?> generic = supertype.getRawClass();
    if (!own.isTypeOrSubTypeOf(generic) || !IntStream.range(0, supertype.containedTypeCount())
        .allMatch(i -> supertype.containedType(i).isTypeOrSubTypeOf(declared(own, generic, i).getRawClass()))) {
      throw new IllegalArgumentException(own.getRawClass().getName() + " is not a " + supertype.toCanonical()
          + "; give the type arguments of its class, or of a class or interface that it inherits from");
    }
  }

  private static JavaType declared(JavaType own, Class<?> generic, int index) {
    return TYPES.resolveMemberType(generic.getTypeParameters()[index],
        MethodForm.supertype(own, generic).getBindings());
  }

  /** Whether a type variable of a class or a method is in this type. */
  static boolean areIn(Type type) {
    return type instanceof TypeVariable<?>
        || type instanceof GenericArrayType array && areIn(array.getGenericComponentType())
        || type instanceof WildcardType any && areIn(any.getUpperBounds()[0])
        || type instanceof ParameterizedType generic
            && Stream.of(generic.getActualTypeArguments()).anyMatch(TypeArguments::areIn);
  }

  // ---------------------------------------------------------------- as text

  /** What the calls of a proxy with this interface carry; null if it would make no difference. */
  public static String textOf(JavaType view) {
    boolean isNeeded = !areNatural(view) || !RemoteTypes.isOfJdk(view.getRawClass()) && needNames(view);
    return !isNeeded ? null : view.getRawClass().getName() + IntStream.range(0, view.containedTypeCount())
        .mapToObj(i -> ";" + view.getBindings().getBoundName(i) + "=" + view.containedType(i).toCanonical())
        .collect(Collectors.joining());
  }

  /** A generic class outside the JDK refuses numbers and dicts until somebody has named their types. */
  private static boolean needNames(JavaType type) {
    return type.getBindings().getTypeParameters().stream().anyMatch(each -> each.hasRawClass(Long.class)
        || each.hasRawClass(Double.class) || each.hasRawClass(Map.class) || needNames(each));
  }

  private static boolean areNatural(JavaType type) {
    return type.getBindings().getTypeParameters().stream()
        .allMatch(each -> NATURAL.contains(each.getRawClass()) && areNatural(each));
  }

  /**
   * Reads a caller's text as a supertype of a class. If the class does not implement the caller's interface, the names
   * of its own type parameters count.
   *
   * @param ignoring runs if an argument that the class leaves open cannot be used
   */
  static JavaType read(JavaType own, String text, Runnable ignoring) {
    String[] parts = text.split(";", -1);
    Class<?> generic = PlainClass.supertypes(own.getRawClass()).filter(each -> each.getName().equals(parts[0]))
        .findFirst().orElse(own.getRawClass());
    JavaType[] arguments = new JavaType[generic.getTypeParameters().length];
    for (int i = 0; i < arguments.length; i++) {
      String prefix = generic.getTypeParameters()[i].getName() + "=";
      JavaType declared = declared(own, generic, i);
      boolean isOpen = declared.isJavaLangObject() || declared.isAbstract() && !declared.isContainerType();
      Optional<JavaType> given = Stream.of(parts).filter(each -> isOpen && each.startsWith(prefix)).findFirst()
          .map(each -> known(each.substring(prefix.length())))
          .filter(each -> each.isTypeOrSubTypeOf(declared.getRawClass()));
      if (isOpen && given.isEmpty()) {
        ignoring.run();
      }
      arguments[i] = given.orElse(declared);
    }
    return of(generic, arguments);
  }

  /** Null if the text has any other name than those of the known classes. */
  private static JavaType known(String text) {
    try {
      return CLASS_NAME.matcher(text).results().allMatch(name -> KNOWN.matcher(name.group()).matches())
          ? TYPES.constructFromCanonical(text) : null;
    } catch (IllegalArgumentException malformed) {
      return null;
    }
  }
}
