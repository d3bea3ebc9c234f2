package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.system.UsedMembers;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds where a nested actor uses a member that {@link Actor} got in version 0.4, although a class around it has one of
 * the same name. Java takes the inherited member, so a program of 0.3 changes its meaning when it is compiled again.
 * But a program of 0.4 may mean the inherited one, so this mostly warns.
 */
@ApiStatus.Internal
public final class HiddenMembers {
  private static final String CANCEL = "cancelTask";
  private static final String TASK = "task";
  private static final List<Member> ADDED = membersOf(Actor.class)
      .filter(member -> Set.of(CANCEL, TASK, "request", "entries", "vertx").contains(member.getName())).toList();

  private final List<String> warnings = new ArrayList<>();
  private String mistakenCancel; // null unless a call of cancelTask can only mean the outer method

  /** Reads class files, so do not call this on an event loop. */
  public HiddenMembers(Class<?> implementation) {
    Set<String> usedNames = new HashSet<>();
    for (Class<?> type = implementation; type != Actor.class; type = type.getSuperclass()) {
      Set<String> used = UsedMembers.of(type);
      for (Member ours : ADDED) {
        if (used.contains(signature(ours))) {
          usedNames.add(ours.getName());
          noteHidden(type, ours);
        }
      }
    }
    if (usedNames.contains(TASK)) {
      mistakenCancel = null;
    } else if (usedNames.contains(CANCEL) && mistakenCancel == null) {
      warnings.add(implementation.getName() + " calls Actor.cancelTask, but makes no task. If it means a static import "
          + "of that name, write the name of its class before the call.");
    }
  }

  private void noteHidden(Class<?> type, Member ours) {
    try {
      if (lineage(type).flatMap(HiddenMembers::membersOf).anyMatch(own -> signature(own).equals(signature(ours)))) {
        return; // it has its own field vertx
      } else if (ours instanceof Field && type.getCanonicalName() == null) { // a hidden variable leaves no trace
        warnings.add(type.getName() + " uses Actor.vertx, which hides any local variable of that name around the "
            + "class. Rename the variable if you mean it. Otherwise declare the class outside the method.");
      }
      Stream.<Class<?>>iterate(type.getEnclosingClass(), Objects::nonNull, Class::getEnclosingClass)
          .flatMap(HiddenMembers::lineage).flatMap(HiddenMembers::membersOf)
          .filter(outer -> couldBeMeant(outer, ours, type)).findFirst().ifPresent(outer -> {
            String warning = type.getName() + " uses Actor." + ours.getName() + ", which hides "
                + outer.getDeclaringClass().getName() + "." + outer.getName() + ". Write the outer class before the "
                + "name if you mean its member, and rename that member if you do not.";
            warnings.add(warning);
            mistakenCancel = ours.getName().equals(CANCEL) ? warning : mistakenCancel;
          });
    } catch (LinkageError absent) {
      return; // the actor runs without its outer class, or without a library that only the outer class needs
    }
  }

  /** Leaves out the base classes of verticles, whose {@code vertx} is that of the actors which they deploy. */
  private static Stream<Class<?>> lineage(Class<?> type) {
    return Stream.iterate(type, each -> each != null && each != Actor.class && !each.getName().startsWith("io.vertx."),
        Class::getSuperclass);
  }

  private static Stream<Member> membersOf(Class<?> type) {
    return Stream.concat(Stream.of(type.getDeclaredFields()), Stream.of(type.getDeclaredMethods()));
  }

  private static boolean couldBeMeant(Member outer, Member ours, Class<?> actor) {
    boolean isReachable = Modifier.isStatic(outer.getModifiers()) || !Modifier.isStatic(actor.getModifiers());
    return isReachable && outer.getName().equals(ours.getName()) && (ours instanceof Method method
        ? outer instanceof Method other
            && (other.isVarArgs() || other.getParameterCount() == method.getParameterCount() - 1) // without Void...
        : outer instanceof Field);
  }

  private static String signature(Member member) {
    return member.getName() + (member instanceof Method method
        ? MethodType.methodType(method.getReturnType(), method.getParameterTypes()).descriptorString()
        : ((Field) member).getType().descriptorString());
  }

  public List<String> warnings() {
    return warnings;
  }

  /** Call this when an actor cancels a task that it does not have. */
  void requireCancelIsMeant() {
    if (mistakenCancel != null) {
      throw new IllegalStateException(mistakenCancel);
    }
  }
}
