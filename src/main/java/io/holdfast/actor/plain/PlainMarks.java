package io.holdfast.actor.plain;

import io.holdfast.actor.Index;
import io.holdfast.actor.Refusals;
import io.holdfast.actor.TaskPolicy;
import io.holdfast.actor.TaskRate;
import io.holdfast.actor.TimeLimit;
import io.holdfast.actor.UnchangedFields;
import io.holdfast.model.ChangesTo;
import io.holdfast.model.Default;
import io.holdfast.model.Formerly;
import io.holdfast.model.Internal;
import io.holdfast.model.Names;
import io.holdfast.model.OnWorker;
import io.holdfast.model.Operation;
import io.holdfast.model.OperationModel;
import io.holdfast.model.PlainForm;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.model.TypeModel;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.object.instance.CallRules;
import io.holdfast.object.instance.Recipe;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What our annotations mean on the class of a key, a durable object or a singleton, and on its supertypes. An interface
 * may keep those that serve its callers or its tasks.
 */
@ApiStatus.Internal
public record PlainMarks(Recipe recipe, TypeModel model, boolean isOnEventLoop) {
  private static final String OF_KEYS = "only keys and actors have it. Deploy the class with perKey, or remove it";
  private static final String NOT_CALLABLE = "no call reaches the method. Make it public, or remove the mark";

  /** Returns the rules with the class's {@link TimeLimit}, unless they have a limit. */
  public static CallRules rulesOf(Recipe recipe, CallRules given) {
    return given.timeLimitMs() > 0 ? given : PlainClass.supertypes(recipe.type())
        .map(each -> each.getAnnotation(TimeLimit.class)).filter(Objects::nonNull).findFirst()
        .map(limit -> new CallRules(millisOf(limit), given.isReentrant(), given.listenerRemoval())).orElse(given);
  }

  private static long millisOf(TimeLimit limit) {
    return limit.unit().toMillis(limit.value());
  }

  /** The paths of the indexes that the class and its deployment declare. */
  static List<List<String>> indexesOf(Recipe recipe) {
    return Stream.concat(PlainClass.supertypes(recipe.type())
        .flatMap(each -> Stream.of(each.getDeclaredAnnotationsByType(Index.class))).map(each -> List.of(each.value())),
        recipe.keyOptions().indexes().stream()).distinct().toList();
  }

  /** @throws IllegalArgumentException with all annotations that have no effect where they stand */
  public void check() {
    List<String> found = new ArrayList<>();
    PlainClass.supertypes(recipe.instanceType()).distinct().filter(each -> !RemoteTypes.isOfJdk(each)).forEach(type -> {
      look(type, type.getName(), mark -> objectionTo(mark, type), found);
      try {
        Stream.of(type.getDeclaredFields()).forEach(field -> look(field, type.getName() + "." + field.getName(),
            mark -> type.isRecord() ? null : objectionTo(mark, type), found));
        Stream.of(type.getDeclaredMethods()).filter(each -> !each.isSynthetic()).forEach(method -> {
          String name = type.getName() + "." + method.getName();
          look(method, name, mark -> objectionTo(mark, method), found);
          Stream.of(method.getParameters()).forEach(each -> look(each, "a parameter of " + name, mark ->
              mark instanceof Formerly ? objectionToFormerParameter(method) : objectionTo(mark, method), found));
        });
      } catch (LinkageError lacksLibrary) {
        // Its members name a class that is missing, so nothing else reads their marks either.
      }
    });
    if (!found.isEmpty()) {
      throw new IllegalArgumentException(String.join(". ", found.stream().sorted().distinct().toList()));
    }
  }

  private void look(AnnotatedElement place, String name, Function<Annotation, String> objection, List<String> found) {
    for (Annotation mark : place.getDeclaredAnnotations()) {
      String why = objection.apply(mark);
      if (why != null) {
        Class<?> kind = Objects.requireNonNullElse(mark.annotationType().getEnclosingClass(), mark.annotationType());
        found.add("@" + kind.getSimpleName() + " has no effect on " + name + " with " + recipe.kind() + ": " + why);
      }
    }
  }

  /** For a mark on a type or on one of its fields. This and the next methods return null if it has an effect. */
  private String objectionTo(Annotation mark, Class<?> type) {
    String ofSubclass = unless(type.isAssignableFrom(recipe.type()), "the deployment names "
        + recipe.type().getName() + ". Name the class that the factory returns, or move the mark");
    return switch (mark) {
      case Index _, Index.Indexes _, Refusals _ -> recipe.isPerKey() ? ofSubclass : OF_KEYS;
      case TimeLimit limit -> millisOf(limit) < 1 || millisOf(limit) > ChronoUnit.YEARS.getDuration().toMillis()
          ? "a limit is between a millisecond and a year. Correct it, or remove it" : ofSubclass;
      case ChangesTo _, UnchangedFields _, UnchangedFields.Several _ -> "only a subclass of Actor has it. Remove it";
      case OnWorker _ -> unless(!isOnEventLoop, "the deployment chooses the thread. Give it the threading model "
          + "WORKER or VIRTUAL_THREAD");
      case StateVersion _ -> unless(type.isInterface() || StateForm.class.isAssignableFrom(recipe.instanceType())
          || Modifier.isAbstract(recipe.instanceType().getModifiers()), "only a state form has a version. Implement "
          + "StateForm, or remove the mark");
      case SharedType _ -> unless(type.isInterface(), "the deployment names the object. Remove it");
      case PlainForm _ -> unless(type.isRecord(), "it is for records. Move it to one, or remove it");
      case Formerly _ -> unless(recipe.storesFields(), "a singleton stores no fields. Remove it");
      default -> null;
    };
  }

  /** For a mark on a method or on one of its parameters. A public method may be shared by another deployment. */
  private String objectionTo(Annotation mark, Method method) {
    Class<?> owner = method.getDeclaringClass();
    List<OperationModel> own = operationsNamedAs(method);
    boolean isCallable = !Modifier.isStatic(method.getModifiers())
        && (Modifier.isPublic(method.getModifiers()) || !own.isEmpty());
    return switch (mark) {
      case Internal _ -> recipe.isPerKey() ? unless(isCallable, NOT_CALLABLE) : OF_KEYS;
      case TaskPolicy _, TaskRate _ -> unless(owner.isInterface()
          || recipe.keyOptions().tasks().stream().anyMatch(each -> owner.isAssignableFrom(each.type())),
          "the method is not a task. Put it on a method of the class that withTasks names");
      case Formerly _ -> !isCallable ? NOT_CALLABLE + ". For the stored calls of a key, mark it @Internal"
          : unless(own.isEmpty() || own.stream().anyMatch(each -> each.formerly().containsAll(Names.formerOf(method))),
              "another method overrides it. Put the mark there, too");
      case Operation _, Default _ -> unless(isCallable, NOT_CALLABLE);
      default -> null;
    };
  }

  private String objectionToFormerParameter(Method method) {
    return unless(method.getDeclaringClass().isInterface() || recipe.isPerKey() && !operationsNamedAs(method).isEmpty(),
        "only the reminders and continuations of a key find their parameters by name. Remove it");
  }

  private List<OperationModel> operationsNamedAs(Method method) {
    return Stream.concat(model.operations().stream(), model.internal().stream())
        .flatMap(each -> Stream.concat(Stream.of(each), each.overloads().stream()))
        .filter(each -> each.method() != null && each.method().getName().equals(method.getName())).toList();
  }

  private static String unless(boolean hasEffect, String objection) {
    return hasEffect ? null : objection;
  }
}
