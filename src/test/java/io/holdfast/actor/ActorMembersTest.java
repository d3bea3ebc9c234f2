package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.java.HiddenMembers;
import io.holdfast.model.ObjectCall;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** In a nested class, an inherited member hides all members of that name in the classes around it. */
class ActorMembersTest {
  abstract static class Counting extends Actor<ActorTest.Count> implements ActorTest.Tally {
    @Override
    protected ActorTest.Count initial() {
      return new ActorTest.Count(0);
    }
  }

  /** Has members with the names that {@link Actor} got in version 0.4. */
  static class Program {
    static Vertx vertx;

    static void cancelTask(String name) {
    }

    static void request(ObjectCall call, Class<?> result) {
    }

    static void task(Class<?> type, Consumer<Runnable> call) {
    }

    static void entries(String name, Class<?> keys, Class<?> values) {
    }

    static class Cancelling extends Counting {
      @Override
      public Future<Integer> count() {
        cancelTask("a");
        return Future.succeededFuture(1);
      }
    }

    static class Qualified extends Counting {
      @Override
      public Future<Integer> count() {
        Program.cancelTask("a" + Program.vertx + 1e300 * state().count());
        return Future.succeededFuture(1);
      }
    }

    static class UsingAll extends Counting {
      final Entries<Long, Long> lines = entries("lines", Long.class, Long.class);

      @Override
      public Future<Integer> count() {
        cancelTask("a");
        task(Buyer.Bank.class, Buyer.Bank::ring).named("a");
        request(ObjectCall.of("jobs", "size"), Object.class);
        return vertx.executeBlocking(() -> 1);
      }
    }
  }

  /** It may mean a static import, or the tasks of its earlier version. */
  static class OnlyCancelling extends Counting {
    @Override
    public Future<Integer> count() {
      cancelTask("a");
      return Future.succeededFuture(1);
    }
  }

  private static List<String> warningsOf(Class<? extends Counting> type) {
    ActorKit<ActorTest.Tally> kit = ActorKit.of(type, "1");
    assertThat(kit.actor().count().result()).isOne();
    return kit.warnings();
  }

  @Test
  void aCallThatCanOnlyMeanTheOuterCancelTaskFails() {
    assertThat(ActorKit.<ActorTest.Tally>of(Program.Cancelling.class, "1").actor().count().cause())
        .hasMessageContaining("Program.cancelTask");
    assertThat(warningsOf(Program.Qualified.class)).isEmpty();
  }

  @Test
  void aUseThatMayMeanEitherMemberRunsWithAWarning() {
    List<String> warnings = warningsOf(Program.UsingAll.class);
    assertThat(List.of("cancelTask", "entries", "request", "task", "vertx")).hasSameSizeAs(warnings)
        .allMatch(name -> warnings.stream().anyMatch(warning -> warning.contains("Program." + name)));
    assertThat(warningsOf(OnlyCancelling.class)).singleElement().asString().contains("static import");
  }

  private static Class<? extends Counting> localClass(Vertx vertx) {
    class Capturing extends Counting {
      @Override
      public Future<Integer> count() {
        return vertx.executeBlocking(() -> 1);
      }
    }

    return Capturing.class;
  }

  @Test
  void aLocalClassThatMayMeanAVariableVertxGetsAWarning() {
    assertThat(new HiddenMembers(localClass(null)).warnings()).singleElement().asString().contains("local variable");
  }

  /**
   * Do not extend this list. A new name hides one of a user, and a new overload may collide with a subclass, unless it
   * takes a {@link MethodRef}, which no released program knows.
   */
  @Test
  void subclassesInheritNoMemberBeyondThoseOfVersion04() {
    assertThat(Stream.<Member>concat(Stream.of(Actor.class.getDeclaredFields()),
        Stream.of(Actor.class.getDeclaredMethods())).filter(member -> isInherited(member.getModifiers()))
        .filter(member -> !takesReference(member) || !List.of("send", "request", "task", "remind", "remindEvery")
            .contains(member.getName()))
        .map(Member::getName)).containsExactlyInAnyOrder("ask", "ask", "cancelReminder", "cancelTask", "delete",
            "entries", "initial", "key", "now", "refused", "remind", "remind", "remindEvery", "reminder", "request",
            "request", "send", "send", "setState", "state", "task", "upgrade", "vertx");
    assertThat(Actor.class.getDeclaredClasses()).noneMatch(type -> isInherited(type.getModifiers()));
    assertThat(Actor.class.getSuperclass()).isEqualTo(Object.class);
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
