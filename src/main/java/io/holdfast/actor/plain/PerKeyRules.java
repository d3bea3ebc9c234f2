package io.holdfast.actor.plain;

import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.fields.CalledMethods;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.reference.ListenerRemoval;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** What a class cannot do if its instances leave the heap between calls. */
@ApiStatus.Internal
public final class PerKeyRules {
  static final String USE_REMINDER = "Set a reminder with its Self instead (docs/keys.md)";
  static final String AWAIT_CHANGE = "Let the method return a Future that completes after the change, or let the "
      + "callback call the object";
  private static final Pattern TIMER = Pattern.compile("io\\.vertx\\.[\\w.]*Vertx\\.set(Timer|Periodic)"
      + "|java\\.util\\.(Timer|concurrent\\.Scheduled\\w*Executor\\w*)\\.schedule\\w*");

  private PerKeyRules() {
  }

  static String nameRemoval(Recipe recipe) {
    return "Name the method that removes one, as in listenerRemoval(" + recipe.type().getSimpleName()
        + ".class, \"removeListener\"); it may be private";
  }

  /**
   * Checks a class before it has run.
   *
   * @throws IllegalArgumentException if it cannot work
   */
  public static void check(Recipe recipe, TypeModel model) {
    if (!ActorNames.TYPE.matcher(recipe.name()).matches()) {
      throw new IllegalArgumentException("perKey cannot have the name '" + recipe.name() + "'; use up to 100 "
          + "lower-case letters, digits and underscores, a letter first");
    }
    List<OperationModel> methods = model.operations().stream()
        .flatMap(each -> Stream.concat(Stream.of(each), each.overloads().stream()))
        .filter(each -> each.plain() != null).toList();
    ListenerRemoval.firstTakingListener(model).filter(any -> !recipe.removesListeners()).ifPresent(each -> {
      throw new IllegalArgumentException(recipe.type().getName() + "." + each.getName() + " takes a listener, which "
          + "would stay in the state after its client has gone. " + nameRemoval(recipe) + ". If callers do not need "
          + each.getName() + ", name the other methods in perKey");
    });
    Optional<String> timer = CalledMethods.of(recipe.type()).filter(TIMER.asMatchPredicate()).findFirst()
        .map(method -> "calls " + method.replaceFirst("^.*\\.(\\w+\\.\\w+)$", "$1"));
    // A method that returns a Future may rightly wait for its timer.
    if (timer.isPresent() && methods.stream().allMatch(each -> each.plain().shape().future() == null)) {
      throw new IllegalArgumentException(recipe.type().getName() + " " + timer.get() + ", but an object of perKey "
          + "would lose its timers when it is idle. " + USE_REMINDER);
    }
    List<String> late = LateCallbacks.of(recipe.type(), recipe.fields());
    if (!late.isEmpty()) {
      throw new IllegalArgumentException(recipe.type().getName() + " would lose changes, because an object of perKey "
          + "may leave the heap when its call has ended: a callback in " + String.join("; a callback in ", late) + ". "
          + AWAIT_CHANGE + ". If the field need not be stored, name it in without");
    }
  }
}
