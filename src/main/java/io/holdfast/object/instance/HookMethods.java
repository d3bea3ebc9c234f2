package io.holdfast.object.instance;

import io.holdfast.model.fields.CalledMethods;
import io.holdfast.system.UsedMembers;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Finds the methods of a class that its {@code afterRestore} hooks call. It may read class files. */
@ApiStatus.Internal
public final class HookMethods {
  private HookMethods() {
  }

  /** The Java names of the methods that a hook refers to, or that its lambda calls directly. */
  public static Set<String> of(Recipe recipe) {
    return recipe.hooks().stream().map(Object::getClass).flatMap(hook -> CalledMethods.of(hook)
        .flatMap(called -> nameOf(called).startsWith("lambda$") ? inLambda(hook, called) : Stream.of(called))
        .filter(called -> ownerOf(hook, called).anyMatch(owner -> areRelated(owner, recipe.type()))))
        .map(HookMethods::nameOf).collect(Collectors.toSet());
  }

  /** The body of a lambda is a method of the class in which it was written. */
  private static Stream<String> inLambda(Class<?> hook, String lambda) {
    return ownerOf(hook, lambda).flatMap(owner -> UsedMembers.byMethod(owner).stream())
        .filter(body -> body.method().startsWith(nameOf(lambda) + "(")).flatMap(body -> body.members().stream())
        .filter(member -> member.contains("()"))
        .map(member -> member.substring(0, member.indexOf('(')).replace('/', '.'));
  }

  private static boolean areRelated(Class<?> owner, Class<?> type) {
    return owner.isAssignableFrom(type) || type.isAssignableFrom(owner);
  }

  private static Stream<Class<?>> ownerOf(Class<?> hook, String method) {
    try {
      return Stream.of(Class.forName(method.substring(0, method.lastIndexOf('.')), false, hook.getClassLoader()));
    } catch (ClassNotFoundException | LinkageError hiddenOrMissing) {
      return Stream.empty();
    }
  }

  private static String nameOf(String method) {
    return method.substring(method.lastIndexOf('.') + 1);
  }
}
