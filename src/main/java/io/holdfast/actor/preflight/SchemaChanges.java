package io.holdfast.actor.preflight;

import io.holdfast.actor.preflight.NewCode.Declared;
import io.holdfast.actor.preflight.Trial.Objection;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ClassSchema.CallSchema;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.SchemaComparison;
import io.holdfast.schema.SchemaComparison.Difference;
import io.holdfast.schema.SchemaComparison.DifferenceKind;
import io.holdfast.schema.Type;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares the new schema of one type with the running one, for what no stored value shows. */
record SchemaChanges(Declared type, ClassSchema running, ClassSchema next) {
  /** @param ofPrograms the severity of what running callers and consumers would meet */
  void addOfPrograms(Findings report, Severity ofPrograms) {
    running.operations().forEach((name, old) -> {
      Consumer<String> ofCall = why -> report.add(type.name(), "arguments", ofPrograms,
          "running callers of '" + name + "' would fail: " + why);
      CallSchema now = successor(name, ClassSchema::operations);
      if (now == null) {
        ofCall.accept("the operation is gone; keep it until they are replaced, or mark its successor "
            + mark(name));
        return;
      }
      relevant(SchemaComparison.forClass(old.parameters(), now.parameters())).map(this::ofArgument).forEach(ofCall);
      movedParameter(name, false, Integer.MAX_VALUE).ifPresent(ofCall);
      if (old.result() != Type.NULL) { // such a caller ignores the result
        unreadable(now.result(), old.result(), !type.isJava()).forEach(why -> report.add(type.name(), "result",
            ofPrograms, "running callers could not read the result of '" + name + "': " + why));
      }
    });
    boolean isRaised = next.version() > running.version();
    // A program that reads a state learns its new names from the host. A consumer of the changes does not.
    unreadable(next.state(), running.state(), !type.sendsChanges()).forEach(why -> report.add(type.name(),
        "changes", type.sendsChanges() ? ofPrograms : Severity.NOTE, (type.sendsChanges() ? "running consumers"
            : (isRaised ? "if the new class has no downgrade, " : "") + "programs with the running class")
            + " may not be able to read new states: " + why));
    if (isRaised && type.isJava() && !next.hasClaims()
        && SchemaComparison.forClient(next.state(), running.state(), true).isEmpty()) {
      report.add(type.name(), "changes", ofPrograms == Severity.NOTE ? ofPrograms : Severity.WARNING, "Java programs "
          + "cannot tell the two versions apart, so old ones would read the new values; put @StateVersion("
          + next.version() + ") on the interface, too");
    }
  }

  void addOfStored(Findings report) {
    if (running.version() == next.version()) { // else an upgrade gets the tuples as they are
      addMovedKeys(report, "state", "states", running.state(), next.state());
      running.entries().forEach((name, old) ->
          addMovedKeys(report, "entry", "the entries '" + name + "'", old, next.entries().get(name)));
    }
  }

  /** Returns why a running program could not read what the new class writes. */
  private Stream<String> unreadable(Type written, Type read, boolean asksHost) {
    List<Difference> despiteMarks = SchemaComparison.forClient(written, read, true);
    return relevant(SchemaComparison.forClient(written, read, asksHost)).map(each -> despiteMarks.contains(each)
        ? ofResult(each)
        : subject(each) + (each.kind() == DifferenceKind.UNKNOWN_CHOICE ? " has a choice with" : " has")
            + " a new name. The mark is right, but these programs do not have it yet; replace them first");
  }

  private void addMovedKeys(Findings report, String place, String what, Type old, Type now) {
    movedKeys(old, now).forEach(why ->
        report.add(type.name(), place, Severity.LOSS, what + " would be misread: " + why));
    SchemaComparison.forClass(old, now).stream().filter(each -> each.kind() == DifferenceKind.MOVED_IN_TUPLE)
        .forEach(each ->
            report.add(type.name(), place, Severity.WARNING, what + " would be misread: " + ofArgument(each)));
  }

  private Stream<String> movedKeys(Type old, Type now) {
    return relevant(SchemaComparison.forClass(old, now)).filter(each -> each.kind() == DifferenceKind.MOVED_IN_KEY)
        .map(this::ofArgument);
  }

  /** Only Java stores records as tuples. A named tuple only causes a warning, because a validator may reorder it. */
  private Stream<Difference> relevant(List<Difference> all) {
    return all.stream().filter(each -> type.isJava() || each.kind() != DifferenceKind.MOVED_IN_KEY)
        .filter(each -> each.kind() != DifferenceKind.MOVED_IN_TUPLE);
  }

  /** Null if the new code has none. */
  private CallSchema successor(String name, Function<ClassSchema, Map<String, CallSchema>> section) {
    CallSchema old = section.apply(running).get(name);
    Map<String, CallSchema> all = section.apply(next);
    return all.containsKey(name) ? all.get(name) : all.entrySet().stream().filter(each ->
        each.getValue().formerly().contains(name) || old != null && old.formerly().contains(each.getKey()))
        .map(Map.Entry::getValue).findFirst().orElse(null);
  }

  private Optional<String> movedParameter(String name, boolean isTask, int count) {
    Function<ClassSchema, Map<String, CallSchema>> section = isTask ? ClassSchema::tasks : ClassSchema::operations;
    Fields old = section.apply(running).get(name).parameters();
    List<Value> moved = SchemaComparison.moved(old, successor(name, section).parameters());
    return old.names().stream().limit(count).filter(moved::contains)
        .filter(parameter -> !old.get(parameter).isKeywordOnly()).findFirst()
        .map(parameter -> "the parameter " + parameter
            + " has moved, so an argument by position would reach another one; restore the order, and add new "
            + "parameters at the end");
  }

  /**
   * Returns why a stored call would be misread, although its arguments fit.
   *
   * @param unnamed how many of its arguments have only a position
   */
  List<Objection> ofCall(String name, boolean isTask, int unnamed) {
    Function<ClassSchema, Map<String, CallSchema>> section = isTask ? ClassSchema::tasks : ClassSchema::operations;
    CallSchema old = section.apply(running).get(name);
    CallSchema now = successor(name, section);
    return old == null || now == null ? List.of()
        : Stream.concat(movedParameter(name, isTask, unnamed).stream(), movedKeys(old.parameters(), now.parameters()))
            .map(why -> new Objection(Severity.LOSS, "in '" + name + "', " + why)).toList();
  }

  /**
   * Returns why a stored continuation could not take its result. Types need not be equal to work together, so what
   * already differs today is left out.
   *
   * @param parameter the name or the position that the result gets
   */
  List<Objection> ofOutcome(String name, Value parameter, Type resultToday, Type resultThen) {
    List<Difference> today = SchemaComparison.forClass(resultToday, parameter(running.call(name), parameter));
    return relevant(SchemaComparison.forClass(resultThen,
        parameter(successor(name, ClassSchema::operations), parameter))).filter(each -> !today.contains(each))
        .map(each -> new Objection(Severity.STUCK, "'" + name + "' could not take the result that it waits for: "
            + ofArgument(each))).toList();
  }

  /** The same for a result of code that stays as it is. Only the running parameter says what that may be. */
  List<Objection> ofOutcome(String name, Value parameter) {
    Type result = parameter(running.call(name), parameter);
    return ofOutcome(name, parameter, result, result);
  }

  private static Type parameter(CallSchema call, Value which) {
    Stream<Field> all = call == null ? Stream.empty() : call.parameters().all().stream();
    return (which instanceof IntValue position ? all.skip(position.value())
        : all.filter(each -> each.name().equals(which) || each.formerly().contains(which)))
        .map(Field::type).findFirst().orElse(Type.ANYTHING);
  }

  private String ofArgument(Difference one) {
    return subject(one) + switch (one.kind()) {
      case MISSING_FIELD -> " is new, and has no default; give it one";
      case UNKNOWN_FIELD -> " is gone, so a call that sets it does not fit; keep it. If only its name changes, mark "
          + "its successor " + mark(one.path().substring(one.path().lastIndexOf('.') + 1)) + ". That converts nothing, "
          + "so add a new operation for another unit or meaning";
      case UNKNOWN_CHOICE -> " no longer takes " + one.detail().get(0) + "; keep that, or mark its successor with "
          + "its former name";
      case OTHER_TYPE -> " would get " + one.detail().get(0) + ", and takes " + one.detail().get(1)
          + "; keep the type, and add a field or an operation for the new one";
      case MOVED_IN_KEY -> " has moved, and a record in a set or in a key is stored by position; restore the order";
      case MOVED_IN_TUPLE -> " has moved, and a named tuple in a model is stored by position; restore the order, or "
          + "raise the version and convert it";
    };
  }

  private String ofResult(Difference one) {
    return switch (one.kind()) {
      case MISSING_FIELD -> subject(one) + " is gone or renamed; keep it, or replace these programs first";
      case UNKNOWN_CHOICE -> subject(one) + " can now be " + one.detail().get(0) + "; replace these programs first";
      case OTHER_TYPE -> subject(one) + " changes from " + one.detail().get(1) + " to " + one.detail().get(0)
          + "; keep the type, and add a field or an operation for the new one";
      default -> ofArgument(one);
    };
  }

  private static String subject(Difference one) {
    return one.path().isEmpty() ? "it" : "'" + one.path() + "'";
  }

  private String mark(String former) {
    return (type.isJava() ? "@" : "holdfast.") + "Formerly(\"" + former + "\")";
  }
}
