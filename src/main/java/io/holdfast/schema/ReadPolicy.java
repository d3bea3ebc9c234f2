package io.holdfast.schema;

import io.holdfast.schema.Fields.Field;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads values that another version of a class may have written, and decides whether a {@link Misfit} declines, warns
 * or passes; {@code docs/reference/class-versions.md} has the rule as a table. To decline, it throws an
 * {@link IllegalArgumentException} with the path and the cure. Whoever makes objects of the result checks the types.
 *
 * <p>Before version 1.0, a class could be lenient, and run on values that lacked a field. What it has stored must open.
 * So a stored value that may be of such a class is read with a warning, unless that is surely wrong.
 *
 * @param versions what the known versions of the class say about the whole value, the earliest first
 * @param wasLenient whether one of those versions was lenient
 */
@ApiStatus.Internal
public record ReadPolicy(ReadFor purpose, Warnings warnings, Supplier<List<Type>> versions,
    BooleanSupplier wasLenient) {
  private static final String IF_RENAMED = "If it was renamed, mark its successor @Formerly, unless its unit or "
      + "meaning changes";
  private static final BinaryOperator<Value> THE_COPY = (original, copy) -> copy;
  private static final Warnings FOR_LOG = new Warnings();
  private static final ThreadLocal<Boolean> STRICTLY = new ThreadLocal<>();

  /** For values that no class has stored, or a purpose that refuses nothing. */
  public ReadPolicy(ReadFor purpose, Supplier<List<Type>> versions) {
    this(purpose, FOR_LOG, versions, () -> false);
  }

  /** For the values at one place of a class that has had these schemas. */
  public static ReadPolicy of(ReadFor purpose, Warnings warnings, List<ClassSchema> known,
      Function<ClassSchema, Type> place) {
    return new ReadPolicy(purpose, warnings, among(known, place),
        () -> known.stream().anyMatch(ClassSchema::wasLenient));
  }

  /** Runs work that reads values which are only about to be stored, so that none passes with a warning. */
  public static <T> T strictly(Supplier<T> work) {
    STRICTLY.set(true);
    try {
      return work.get();
    } finally {
      STRICTLY.remove();
    }
  }

  /** Selects one place from the schemas of a class, only when a reader asks for it. The place may be null. */
  public static Supplier<List<Type>> among(List<ClassSchema> known, Function<ClassSchema, Type> place) {
    return () -> known.stream().map(place).filter(Objects::nonNull).toList();
  }

  public OtherVersions others() {
    return new OtherVersions(versions.get());
  }

  /** A value that needs no change is not copied. */
  public Value read(Value value, Type type) {
    return type.isLeaf() ? value : read(value, type, THE_COPY);
  }

  /** The function gets each collection and its copy, and returns the copy. */
  public Value read(Value value, Type type, BinaryOperator<Value> copied) {
    if (type.core() instanceof Fields fields && value instanceof DictValue record && fields.areLeaves()
        && fields.areExactlyIn(record) && !(purpose == ReadFor.CALL && fields.owner().isBean())) {
      return value;
    }
    Resolver resolver = new Resolver(purpose, versions, copied);
    Value read = resolver.visit(value, type, null);
    if (!purpose.refusesNothing()) {
      judge(resolver, null);
    }
    return read;
  }

  /**
   * Reads arguments by their names. Those that have no parameter, or are missing, are left for the caller to refuse.
   *
   * @param written the names that the sender's version has for the positions; null if they are not known
   */
  public DictValue arguments(String operation, DictValue given, List<Value> written, Fields parameters) {
    Resolver resolver = new Resolver(purpose, versions, THE_COPY);
    if (given.entries().keySet().equals(parameters.names())) {
      DictValue read = resolver.record(given, parameters, null);
      judge(resolver, operation);
      return read;
    }
    Map<Value, Value> read = new LinkedHashMap<>();
    Misfit top = resolver.match(given, parameters, null, read);
    judge(resolver, operation);
    judgeCollections(top, operation);
    read.keySet().removeIf(name -> parameters.part(name) == null && !top.unknown().contains(name)
        && (written != null || top.others().have(name))); // a client's misspelled name is refused, whatever its value
    return new DictValue(read);
  }

  /** The operation is null unless the value is its arguments. */
  private void judge(Resolver resolver, String operation) {
    if (resolver.repeatedKey != null) {
      throw new IllegalArgumentException("two keys of a map" + where(resolver.repeatedKey.outer()) + " would become "
          + "the same; raise the version, and merge them in its upgrade");
    }
    if (purpose == ReadFor.CALL) {
      judgeInput(resolver, operation);
      return;
    }
    for (Misfit misfit : resolver.misfits) {
      judgeNames(misfit);
      if (operation != null) {
        judgeCollections(misfit, operation);
        if (misfit.type().owner().isBean() && !misfit.unused().isEmpty()) { // a record takes them only if it says so
          adviseOfUnused(misfit, misfit.unused(), operation);
        }
      }
    }
    for (Misfit each : resolver.unchecked) {
      if (operation != null && each.unknown().size() + each.unused().size() > 0) {
        adviseOfUnused(each, each.unused().isEmpty() ? each.unknown() : each.unused(), operation);
      }
    }
  }

  /** Somebody waits for this call, and can correct it. So nothing is dropped or made up. */
  private void judgeInput(Resolver resolver, String operation) {
    for (List<Misfit> misfits : List.of(resolver.misfits, resolver.unchecked)) {
      for (Misfit misfit : misfits) {
        judgeNames(misfit);
        judgeCollections(misfit, operation);
      }
    }
    Walk.Place at = resolver.nullPrimitive;
    if (at != null) {
      throw new IllegalArgumentException("the call has null for " + at.key() + where(at.outer()) + ", which is a "
          + "primitive; pass a value, or give the field a type such as Integer");
    }
  }

  private void judgeNames(Misfit misfit) {
    Field required = misfit.missing().stream().filter(Field::isRequired).findFirst().orElse(null);
    boolean isLost = purpose.isStored() && !misfit.type().owner().isBean()
        && (!misfit.wasUnchecked() || misfit.isWriterKnown());
    if (misfit.successor() != null) {
      decline(misfit, isLost || required != null && isSurelyRenamed(misfit),
          lacks(misfit, misfit.unknown()) + ", and the value lacks " + misfit.successor().name() + ". " + IF_RENAMED);
    } else if (!misfit.unknown().isEmpty() && !purpose.onlyLooks()
        && (purpose != ReadFor.STATE || misfit.at() != null)) {
      decline(misfit, isLost, lacks(misfit, misfit.unknown()) + ", which would be lost. " + IF_RENAMED);
    } else if (required != null) {
      decline(misfit, false, "the value lacks the component " + required.name() + where(misfit.at()) + ", which has "
          + "no default. " + (misfit.type().owner().isBean() ? "Give the field an initial value other than 0, or mark "
              + "it @JsonInclude(NON_DEFAULT)" : "Make it an Optional, or mark it @Default"));
    }
  }

  /** A caller who forgets a collection may empty the stored one. */
  private void judgeCollections(Misfit misfit, String operation) {
    for (Field each : misfit.missing()) {
      if (each.isDemanded() && !mayPredateMark(misfit, each)) {
        throw new IllegalArgumentException("the call lacks " + each.name() + where(misfit.at()) + ", which is "
            + "required; pass it, even if it is empty, or mark it @Default");
      } else if (ImpliedDefaults.isOne(each.absent()) && misfit.others().allHave(each)) {
        warnings.advise("A call of " + operation + " lacked " + each.name() + where(misfit.at()) + ", and ran with "
            + "an empty collection, because it was stored like that. Correct its sender, or mark it @Default.");
      }
    }
  }

  /** Only a misspelled field is named, because ever new names would crowd out the other warnings. */
  private void adviseOfUnused(Misfit misfit, List<Value> names, String operation) {
    Set<String> declared = misfit.type().names().stream().map(ReadPolicy::letters).collect(Collectors.toSet());
    warnings.advise("A call of " + operation + " has run, although "
        + lacks(misfit, names.stream().filter(name -> declared.contains(letters(name))).toList())
        + ". Correct the caller; the class has " + misfit.type().names() + ".");
  }

  private static String letters(Value name) {
    return ValueParts.text(name).replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
  }

  /** A call that was right when it was stored must still run. Version 0.4 let the records of tasks lack anything. */
  private boolean mayPredateMark(Misfit misfit, Field demanded) {
    return purpose != ReadFor.CALL
        && (!misfit.others().allDemand(demanded.name()) || purpose == ReadFor.UNNAMED_CALL && misfit.at() != null);
  }

  private boolean isSurelyRenamed(Misfit misfit) {
    // A client may have fields of its own.
    return purpose == ReadFor.TYPED_READ && misfit.isWriterKnown() && misfit.others().have(misfit.successor().name());
  }

  /** This goes to the log, and a caller may have data as its keys. */
  private static String lacks(Misfit misfit, List<Value> names) {
    String name = names.isEmpty() ? "" : names.get(0).toString();
    return "the class does not have " + (name.matches("'[\\p{L}_][\\p{L}\\d_-]{0,60}'") ? "the component " + name
        : "one of the components") + where(misfit.at());
  }

  private void decline(Misfit misfit, boolean isSurelyWrong, String cause) {
    String why = cause + (purpose.isStored() ? "; or run the class that has stored it; or raise @StateVersion, and "
        + "convert it" : purpose == ReadFor.CALL ? "; or correct the call: the class has " + misfit.type().names()
        : "; or run the version of the class that has written it");
    if (isSurelyWrong || STRICTLY.get() != null || !mayBeOfLenientClass(misfit)) {
      throw new IllegalArgumentException(why);
    }
    warnings.add("A value was read although " + why + ".");
  }

  /** The cluster has no schemas of plain classes, nor of the classes of versions 0.3 and 0.4. */
  private boolean mayBeOfLenientClass(Misfit misfit) {
    return purpose.isStored() ? !misfit.isOfKnownVersion() || wasLenient.getAsBoolean()
        : purpose == ReadFor.TYPED_READ && wasLenient.getAsBoolean();
  }

  /** Keys of maps are data of users, so they are left out. */
  private static String where(Walk.Place at) {
    Deque<String> names = new ArrayDeque<>();
    for (Walk.Place step = at; step != null; step = step.outer()) {
      names.addFirst(step.type().isRecord() ? ValueParts.text(step.key()) : "*");
    }
    return at == null ? "" : " in '" + String.join(".", names) + "'";
  }
}
