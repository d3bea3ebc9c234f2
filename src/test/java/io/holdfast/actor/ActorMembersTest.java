package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** In a nested class, an inherited member hides all members of that name in the classes around it. */
class ActorMembersTest {
  /**
   * Do not extend this list. A new name hides one of a user, and a new overload may collide with a subclass, unless it
   * takes a {@link MethodRef}, which no released program knows.
   */
  @Test
  void subclassesInheritNoMemberBeyondThese() {
    assertThat(Stream.<Member>concat(Stream.of(Actor.class.getDeclaredFields()),
        Stream.of(Actor.class.getDeclaredMethods())).filter(member -> isInherited(member.getModifiers()))
        .filter(member -> !takesReference(member) || !List.of("send", "request", "task", "remind", "remindEvery")
            .contains(member.getName()))
        .map(Member::getName)).containsExactlyInAnyOrder("ask", "ask", "cancelReminder", "cancelTask", "delete",
            "entries", "initial", "key", "now", "refused", "reminder", "request", "send", "setState", "state",
            "upgrade", "vertx");
    assertThat(Actor.class.getDeclaredClasses()).noneMatch(type -> isInherited(type.getModifiers()));
    assertThat(Actor.class.getSuperclass()).isEqualTo(EntryOwner.class);
    assertThat(EntryOwner.class.getSuperclass()).isEqualTo(Object.class);
    assertThat(Stream.<Member>concat(Stream.of(EntryOwner.class.getDeclaredFields()),
        Stream.of(EntryOwner.class.getDeclaredMethods()))).noneMatch(member -> isInherited(member.getModifiers()));
    assertThat(Actor.class.getInterfaces()).containsExactly(Cloneable.class);
  }

  private static boolean takesReference(Member member) {
    return member instanceof Method method
        && Stream.of(method.getParameterTypes()).anyMatch(MethodRef.class::isAssignableFrom);
  }

  private static boolean isInherited(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }
}
