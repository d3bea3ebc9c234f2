package io.holdfast.actor.plain;

import io.holdfast.model.fields.FieldChoice;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.UsedMembers;
import io.holdfast.system.UsedMembers.MemberUse;
import io.holdfast.system.UsedMembers.MethodBody;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds, in the files of a class, the callbacks that change a stored field although no call waits for them. It reports
 * only clear cases: a lambda goes to an asynchronous method, nobody keeps the result, and the lambda signals nobody.
 * {@link InstanceLife} notices other such changes when they happen.
 */
final class LateCallbacks {
  private static final String FUTURE = "(io/vertx/core/(Future|CompositeFuture|Timer)"
      + "|java/util/concurrent/(CompletableFuture|CompletionStage))";
  private static final Pattern RUNS_LATER = Pattern.compile(FUTURE
      + "\\.(on|then|when|handle|exceptionally|andThen|compose|flatMap|map|transform|recover|otherwise|eventually"
      + "|runAsync|supplyAsync).*|io/vertx/core/\\w+\\.(runOnContext|executeBlocking)\\(.*"
      + "|java/util/concurrent/\\w*(Executor|Pool)\\w*\\.(execute|submit|schedule).*"
      + "|java/lang/Thread\\.(<init>|startVirtualThread)\\(.*");
  private static final Pattern OF_FUTURE = Pattern.compile(FUTURE + "\\..*");
  private static final Pattern WAITS = Pattern.compile("(io/vertx|java/util/concurrent|java/lang/(Thread|Object))"
      + "[\\w/]*(\\.(join|await\\w*|wait|acquire|take|invokeAll)|Future\\.get)\\(.*");
  private static final Pattern SIGNALS = Pattern.compile("(io/vertx/core/(Promise|Completable|Handler)\\."
      + "|java/util/concurrent/\\w+\\.(complete|countDown|release)|java/lang/Object\\.notify).*");
  private static final Pattern GIVES_RESULT = Pattern.compile(FUTURE + "\\.(succeeded|completed)Future\\(.*");
  /** A method with such a parameter or result may share a Future with its caller. */
  private static final Pattern ASYNCHRONOUS_TYPE = Pattern.compile(
      "L[\\w/]*(Future|Stage|Promise|Completable|Mono|Flux|Uni|Single|Maybe|Publisher);");
  private static final Pattern CHANGES = Pattern.compile("(java/util/[\\w/]+|java/lang/StringBu\\w+)\\.(add|put|remove"
      + "|clear|set|offer|push|pop|poll|merge|compute|replace|append|increment|decrement|getAnd|updateAnd).*");

  private final Map<String, MethodBody> methods = new LinkedHashMap<>(); // by name and descriptor; overriding ones win
  private final Map<String, Field> stored = new HashMap<>(); // by name
  private final List<String> lineage = new ArrayList<>(); // as class files name them

  private LateCallbacks(Class<?> type, FieldChoice choice) {
    for (Class<?> each = type; each != null && !RemoteTypes.isOfJdk(each); each = each.getSuperclass()) {
      lineage.add(nameOf(each));
      UsedMembers.byMethod(each).forEach(body -> methods.putIfAbsent(body.method(), body));
      Stream.of(each.getDeclaredFields()).filter(field -> !Modifier.isStatic(field.getModifiers())
          && !Modifier.isTransient(field.getModifiers()) && !choice.leavesOut(field, type, type))
          .forEach(field -> stored.putIfAbsent(field.getName(), field));
    }
  }

  /** Returns a phrase for each, such as "refresh, line 12, changes the field 'price'". Blocks. */
  static List<String> of(Class<?> type, FieldChoice choice) {
    LateCallbacks code = new LateCallbacks(type, choice);
    return code.methods.values().stream().flatMap(body -> body.lambdas().stream()
        .filter(lambda -> code.outlastsCall(body, lambda))
        .flatMap(lambda -> code.fieldChangedBy(body, lambda).stream().map(field -> sourceNameOf(body)
            + (lambda.line() < 0 ? "" : ", line " + lambda.line() + ",") + " changes the field '" + field + "'")))
        .distinct().toList();
  }

  private static String sourceNameOf(MethodBody body) {
    return body.method().replaceFirst("^(?:lambda\\$)?([^$(]*).*", "$1").replaceFirst("^(<init>|new)$",
        "the constructor");
  }

  private static String nameOf(Class<?> type) {
    return type.getName().replace('.', '/');
  }

  private boolean outlastsCall(MethodBody body, MemberUse lambda) {
    List<MemberUse> later = body.uses().stream().filter(use -> use.at() > lambda.at() && use.member().contains("("))
        .toList();
    if (later.isEmpty() || !matches(RUNS_LATER, later.get(0)) || !isForgotten(later)
        || body.uses().stream().anyMatch(use -> matches(WAITS, use))) {
      return false;
    }
    boolean signals = reachedFrom(body).stream().flatMap(each -> Stream.concat(each.uses().stream(),
        each.lambdas().stream())).anyMatch(use -> matches(SIGNALS, use));
    return !signals && (!ASYNCHRONOUS_TYPE.matcher(body.method()).find()
        || matches(GIVES_RESULT, later.get(later.size() - 1)));
  }

  /** Whether the chain of calls that begins with the first of these ends without a result that anybody keeps. */
  private static boolean isForgotten(List<MemberUse> calls) {
    for (MemberUse call : calls) {
      if (call != calls.get(0) && !matches(OF_FUTURE, call)) {
        return false;
      } else if (call.isDropped() || call.member().endsWith(")V")) {
        return true;
      }
    }
    return false;
  }

  private Optional<String> fieldChangedBy(MethodBody body, MemberUse lambda) {
    MethodBody own = ownMethod(lambda);
    if (own != null) {
      return reachedFrom(own).stream().flatMap(this::fieldsChangedIn).findFirst();
    }
    // A reference to a method of the field that was read last, such as items::add.
    return body.uses().stream().filter(use -> use.at() < lambda.at() && !use.member().contains("("))
        .reduce((earlier, later) -> later).map(this::storedField).filter(field -> changes(lambda, field))
        .map(Field::getName);
  }

  private Stream<String> fieldsChangedIn(MethodBody body) {
    return body.uses().stream().filter(use -> storedField(use) != null && (use.assigns()
            || body.uses().stream().anyMatch(call -> call.at() > use.at() && changes(call, storedField(use)))))
        .map(use -> storedField(use).getName());
  }

  private static boolean changes(MemberUse call, Field field) {
    return matches(CHANGES, call) && call.member().startsWith(nameOf(field.getType()) + ".");
  }

  /** The method, with the methods and lambdas of the class that it leads to. */
  private Set<MethodBody> reachedFrom(MethodBody first) {
    Set<MethodBody> found = new LinkedHashSet<>(List.of(first));
    List<MethodBody> open = new ArrayList<>(found);
    while (!open.isEmpty()) {
      MethodBody next = open.remove(open.size() - 1);
      Stream.concat(next.uses().stream(), next.lambdas().stream()).map(this::ownMethod).filter(Objects::nonNull)
          .filter(found::add).forEach(open::add);
    }
    return found;
  }

  private MethodBody ownMethod(MemberUse use) {
    return methods.get(ownPart(use));
  }

  /** Null unless the instruction reads or sets a stored field of the class. */
  private Field storedField(MemberUse use) {
    String own = ownPart(use);
    return own == null ? null : stored.values().stream()
        .filter(field -> own.equals(field.getName() + field.getType().descriptorString())).findAny().orElse(null);
  }

  /** The name and the descriptor; null for a member of another class. */
  private String ownPart(MemberUse use) {
    int dot = use.member().indexOf('.');
    return lineage.contains(use.member().substring(0, dot)) ? use.member().substring(dot + 1) : null;
  }

  private static boolean matches(Pattern members, MemberUse use) {
    return members.matcher(use.member()).matches();
  }
}
