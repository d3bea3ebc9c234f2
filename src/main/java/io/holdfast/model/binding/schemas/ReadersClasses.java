package io.holdfast.model.binding.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.holdfast.model.TypeModel;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.SchemaComparison;
import io.holdfast.schema.SchemaComparison.Difference;
import io.holdfast.schema.SchemaComparison.DifferenceKind;
import io.holdfast.schema.Type;
import io.holdfast.system.PerClass;
import io.holdfast.value.Value;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the version of an actor's class that a Java program is written for, from the classes with which it reads.
 *
 * <p>A class <i>claims</i> the {@link StateVersion} of itself or of a class around it. The schema of each version has
 * the claims of its own classes, so a class of the same name without a claim belongs to an earlier version.
 *
 * @param type of the actors
 * @param declaration their interface; null if the program has given a name
 * @param value the class of the states or entries
 * @param entries their name; null for states
 */
@ApiStatus.Internal
public record ReadersClasses(String type, Class<?> declaration, Class<?> value, String entries) {
  private static final ClassValue<Value> SCHEMAS = new PerClass<>(state -> new CallSchemas().ofState(state));

  /** Returns the claims of those classes that make one, by their names. */
  static Map<String, Long> claimsOf(String type, Stream<Class<?>> classes) {
    Map<String, Long> claims = new TreeMap<>();
    classes.filter(each -> claimOf(type, each) > 0).forEach(each -> claims.put(each.getName(), claimOf(type, each)));
    return claims;
  }

  private static long claimOf(String type, Class<?> inner) {
    for (Class<?> each = inner; each != null; each = each.getEnclosingClass()) {
      Class<?> shared = each.isAnnotationPresent(SharedType.class) ? each : TypeModel.declarationOf(each);
      boolean isOfType = shared != null && shared.getAnnotation(SharedType.class).value().equals(type);
      if (each.isAnnotationPresent(StateVersion.class) && (isOfType || each.isRecord() && shared == null)) {
        return each.getAnnotation(StateVersion.class).value();
      } else if (isOfType && isActor(each)) {
        return 1;
      }
    }
    return 0;
  }

  /** By name, because this package must not depend on that of actors. */
  private static boolean isActor(Class<?> type) {
    return type != null && (type.getName().equals("io.holdfast.actor.Actor") || isActor(type.getSuperclass()));
  }

  /** False for a {@code Map}, a {@code Value} and the like, which take what is stored. */
  public boolean hasVersion() {
    return TypedReads.hasFields(value)
        || entries != null && !Value.class.isAssignableFrom(value) && value != Object.class
            && !Map.class.isAssignableFrom(value) && value != JsonObject.class && value != JsonNode.class;
  }

  /** Whether the interface or the record has a mark, which only readers need. */
  public boolean isMarked() {
    return Stream.of(declaration, value, value.getEnclosingClass())
        .anyMatch(each -> each != null && each.isAnnotationPresent(StateVersion.class) && !isActor(each));
  }

  public List<Value> fields() {
    return JavaSchemas.of(value).fields().components().stream().<Value>map(Field::name).toList();
  }

  /** Empty if a host would not take it. */
  public Optional<Value> schema() {
    return Optional.of(SCHEMAS.get(value)).filter(own -> !ClassSchema.isTooLarge(own));
  }

  private Type placeIn(ClassSchema schema) {
    return entries == null ? schema.state() : schema.entries().get(entries);
  }

  /** Returns the versions that the program may mean, which is none if nothing tells. */
  public List<Long> versions(TypedReads host) {
    List<Class<?>> classes = Stream.of(declaration, value).filter(Objects::nonNull).toList();
    Map<String, Long> claims = claimsOf(type, classes.stream());
    List<ClassSchema> known = Stream.concat(host.known().stream(), Stream.ofNullable(host.running()))
        .filter(each -> !each.isOfFields()).toList(); // those of a plain class have no version
    List<ClassSchema> fitting = known.stream().filter(each -> fits(each, known)).toList();
    if (!claims.isEmpty()) {
      long claim = Collections.max(claims.values());
      // A record for an earlier form may be declared in the present class.
      if (fitting.isEmpty() || !versionsOf(known).contains(claim) || versionsOf(fitting).contains(claim)) {
        // A later class may share its record with its superclass.
        return Stream.concat(Stream.of(claim), known.stream().filter(each -> claims.entrySet().stream()
            .allMatch(own -> each.claimOf(own.getKey()) == own.getValue())).map(ClassSchema::version)).distinct()
            .toList();
      }
    }
    List<ClassSchema> possible = fitting.stream().filter(each -> !claims.isEmpty()
        || classes.stream().allMatch(own -> each.claimOf(own.getName()) == 0)).toList();
    return versionsOf(best(best(possible, this::otherTypes), each -> isSameRecord(each) ? 0 : 1));
  }

  private static List<ClassSchema> best(List<ClassSchema> all, ToLongFunction<ClassSchema> flaws) {
    long least = all.stream().mapToLong(flaws).min().orElse(0);
    return all.stream().filter(each -> flaws.applyAsLong(each) == least).toList();
  }

  /** A reader may declare another type than the class, above all one of another language, or a shorter number. */
  private long otherTypes(ClassSchema schema) {
    return differences(schema, DifferenceKind.OTHER_TYPE).map(Difference::detail)
        .filter(types -> !List.of(List.of("integer", "int32"), List.of("number", "float")).contains(types)).count();
  }

  private Stream<Difference> differences(ClassSchema schema, DifferenceKind kind) {
    return SchemaComparison.forClient(placeIn(schema), JavaSchemas.of(value), true).stream()
        .filter(each -> each.kind() == kind);
  }

  private static List<Long> versionsOf(List<ClassSchema> schemas) {
    return schemas.stream().map(ClassSchema::version).distinct().toList();
  }

  /** A class of Java tells its entries only when it has an instance. */
  private boolean fits(ClassSchema schema, List<ClassSchema> known) {
    Type its = placeIn(schema);
    Type own = JavaSchemas.of(value);
    return its == null ? known.stream().noneMatch(each -> each.version() == schema.version() && placeIn(each) != null)
        : own.fields().components().stream().allMatch(each -> its.part(each.name()) != null)
            && differences(schema, DifferenceKind.MISSING_FIELD).findAny().isEmpty();
  }

  /** The {@code State} of an interface has all fields of its version. Another record may be a part of a later one. */
  private boolean isSameRecord(ClassSchema schema) {
    Fields own = JavaSchemas.of(value).fields();
    Type its = placeIn(schema);
    return its != null && its.isRecord() && its.fields().names().equals(own.names())
        && value.getEnclosingClass() != null && value.getEnclosingClass().isAnnotationPresent(SharedType.class)
        && value.getSimpleName().equals("State");
  }
}
