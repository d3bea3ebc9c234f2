package io.holdfast.actor.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.holdfast.actor.Index;
import io.holdfast.actor.Refusals;
import io.holdfast.actor.Strict;
import io.holdfast.actor.TaskPolicy;
import io.holdfast.actor.TaskRate;
import io.holdfast.actor.TimeLimit;
import io.holdfast.actor.UnchangedFields;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Directories;
import io.holdfast.kit.HostPerTest;
import io.holdfast.model.ChangesTo;
import io.holdfast.model.Default;
import io.holdfast.model.Formerly;
import io.holdfast.model.Internal;
import io.holdfast.model.OnWorker;
import io.holdfast.model.Operation;
import io.holdfast.model.PlainForm;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each annotation of ours has an effect on a plain class, or fails its deployment. */
class PlainMarksTest extends HostPerTest {
  private static final String ALL = "perKey durable singleton";

  public static class Base {
    private int count;

    public int add() {
      return ++count;
    }
  }

  @Index("count")
  public static class WithIndex extends Base {
  }

  @Index("count")
  @Index("count")
  public static class WithIndexes extends Base {
  }

  @Refusals(IllegalStateException.class)
  public static class WithRefusals extends Base {
  }

  @TimeLimit(30)
  public static class WithTimeLimit extends Base {
  }

  @TimeLimit(0)
  public static class WithoutTime extends Base {
  }

  @Strict
  public static class WithStrict extends Base {
  }

  @ChangesTo("changes")
  public interface Feeding {
  }

  public static class WithChanges extends Base implements Feeding {
  }

  @UnchangedFields("count")
  public static class WithUnchanged extends Base {
  }

  @UnchangedFields("count")
  @UnchangedFields("count")
  public static class WithSeveral extends Base {
  }

  @OnWorker
  public static class WithWorker extends Base {
  }

  @StateVersion(2)
  public static class WithVersion extends Base {
  }

  @SharedType("other")
  public static class WithType extends Base {
  }

  @PlainForm
  public static class WithForm extends Base {
  }

  public static class WithPolicy extends Base {
    @TaskPolicy(attempts = 3)
    public void mail() {
    }
  }

  public static class WithRate extends Base {
    @TaskRate(3)
    public void mail() {
    }
  }

  public static class WithInternal extends Base {
    @Internal
    void expire() {
    }
  }

  public static class WithRenamedField extends Base {
    @Formerly("old")
    private int value;
  }

  public static class WithRenamedParameter extends Base {
    public void set(@Formerly("old") int value) {
    }
  }

  public static class WithRenamedHelper extends Base {
    @Formerly("old")
    private void help() {
    }
  }

  public interface Renaming {
    @Formerly("plus")
    int add();
  }

  public static class WithOverriddenRename extends Base implements Renaming {
  }

  public static class WithMarkedHelper extends Base {
    @Operation(reads = true)
    void help(@Default("1") int times) {
    }
  }

  /** It serves callers, or a deployment of tasks. */
  @SharedType("view")
  @StateVersion(1)
  public interface View {
    @TaskPolicy(attempts = 3)
    Future<Integer> get(int times);
  }

  public static class WithMarkedMethod extends Base implements View {
    @Override
    @Formerly("old")
    @Operation(reads = true)
    public Future<Integer> get(@Default("1") int times) {
      return Future.succeededFuture(times);
    }
  }

  /** @param kinds the deployments that accept it */
  private record Case(Class<?> mark, Class<? extends Base> type, String kinds) {
  }

  private static final List<Case> CASES = List.of(new Case(Index.class, WithIndex.class, "perKey"),
      new Case(Index.Indexes.class, WithIndexes.class, "perKey"),
      new Case(Refusals.class, WithRefusals.class, "perKey"), new Case(TimeLimit.class, WithTimeLimit.class, ALL),
      new Case(TimeLimit.class, WithoutTime.class, ""), new Case(Strict.class, WithStrict.class, ALL),
      new Case(ChangesTo.class, WithChanges.class, ""), new Case(UnchangedFields.class, WithUnchanged.class, ""),
      new Case(UnchangedFields.Several.class, WithSeveral.class, ""), new Case(OnWorker.class, WithWorker.class, ""),
      new Case(StateVersion.class, WithVersion.class, ""), new Case(SharedType.class, WithType.class, ""),
      new Case(PlainForm.class, WithForm.class, ""), new Case(TaskPolicy.class, WithPolicy.class, ""),
      new Case(TaskRate.class, WithRate.class, ""), new Case(Internal.class, WithInternal.class, "perKey"),
      new Case(Formerly.class, WithRenamedField.class, "perKey durable"),
      new Case(Formerly.class, WithRenamedParameter.class, "perKey"),
      new Case(Formerly.class, WithRenamedHelper.class, ""), new Case(Formerly.class, WithOverriddenRename.class, ""),
      new Case(Operation.class, WithMarkedHelper.class, ""), new Case(Default.class, WithMarkedHelper.class, ""),
      new Case(Operation.class, WithMarkedMethod.class, ALL));

  private static <T> SharedVerticle deployment(String kind, String name, Class<T> type) {
    Supplier<T> factory = () -> {
      try {
        return type.getConstructor().newInstance();
      } catch (ReflectiveOperationException e) {
        throw new AssertionError(e);
      }
    };
    return switch (kind) {
      case "perKey" -> SharedVerticle.perKey(name, type, key -> factory.get());
      case "durable" -> SharedVerticle.durable(name, type, factory);
      default -> SharedVerticle.singleton(name, type, factory);
    };
  }

  /** Those of the API, with their containers. Spring reads its own before any deployment. */
  private static List<Class<?>> ourAnnotations() throws IOException, ClassNotFoundException {
    List<Class<?>> all = new ArrayList<>();
    Path root = Path.of("src/main/java");
    for (Path file : Directories.walk(root).filter(Files::isRegularFile).toList()) {
      String source = Files.readString(file);
      if (source.contains("\npublic @interface ") && !source.contains("@ApiStatus.Internal")
          && !file.getParent().endsWith("spring")) {
        all.add(Class.forName(root.relativize(file).toString().replace(".java", "").replace(File.separatorChar, '.')));
        all.addAll(List.of(all.getLast().getDeclaredClasses()));
      }
    }
    return all;
  }

  @TestFactory
  Stream<DynamicTest> eachAnnotationHasAnEffectOrFailsTheDeployment() throws Exception {
    List<Class<?>> marks = ourAnnotations();
    assertThat(marks).containsAll(CASES.stream().<Class<?>>map(Case::mark).toList());
    return marks.stream().map(mark -> dynamicTest(mark.getName(), () ->
        assertThat(CASES).filteredOn(each -> each.mark == mark).as("its cases").isNotEmpty()
            .allSatisfy(each -> Stream.of(ALL.split(" ")).forEach(kind -> deploy(each, kind)))));
  }

  private void deploy(Case one, String kind) {
    String name = "case" + CASES.indexOf(one) + "_" + ALL.indexOf(kind);
    Future<String> deployed = vertx.deployVerticle(deployment(kind, name, one.type));
    if (one.kinds.contains(kind)) {
      await(deployed);
    } else {
      assertThat(failureOf(deployed)).hasMessageContainingAll(" with " + kind + ": ",
          "@" + one.mark.getName().replaceAll(".*\\.|\\$.*", "") + " has no effect on ");
    }
  }

  @Test
  void aMarkIsAcceptedWhereTheDeploymentGivesItAnEffect() {
    await(vertx.deployVerticle(deployment("durable", "blocking", WithWorker.class),
        new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
    await(vertx.deployVerticle(deployment("perKey", "own", WithPolicy.class)
        .withTasks(WithPolicy.class, new WithPolicy())));
  }

  @Test
  void aMarkOnASubclassThatOnlyTheFactoryKnowsFailsTheDeployment() {
    assertThat(failureOf(vertx.deployVerticle(SharedVerticle.perKey("hidden", Base.class, key -> new WithIndex()))))
        .hasMessageContaining("Name the class that the factory returns");
  }

  // ---------------------------------------------------------------- their effects

  @TimeLimit(value = 50, unit = TimeUnit.MILLISECONDS)
  public static class Hanging {
    public Future<Void> hang() {
      return Promise.<Void>promise().future();
    }
  }

  @TimeLimit(value = 1, unit = TimeUnit.DAYS)
  public static class Patient extends Hanging {
  }

  @ParameterizedTest
  @ValueSource(strings = {"perKey", "durable", "singleton"})
  void aTimeLimitOnTheClassWorksAsThatOfTheDeployment(String kind) {
    String key = kind.equals("perKey") ? "/a" : "";
    await(vertx.deployVerticle(deployment(kind, "marked", Hanging.class)));
    await(vertx.deployVerticle(deployment(kind, "limited", Patient.class).timeLimit(Duration.ofMillis(50))));

    assertThat(failureOf(objects.call("marked" + key, "hang"))).hasMessageContaining("50")
        .hasSameClassAs(failureOf(objects.call("limited" + key, "hang")));
  }

  public static class Shop {
    private final transient AtomicBoolean fails;

    Shop(AtomicBoolean fails) {
      this.fails = fails;
    }

    public int buy(boolean isSoldOut) {
      if (fails.get()) {
        throw isSoldOut ? new IllegalStateException("sold out") : new ArithmeticException("a bug");
      }
      return 1;
    }
  }

  @Refusals(IllegalStateException.class)
  public static class MarkedShop extends Shop {
    MarkedShop(AtomicBoolean fails) {
      super(fails);
    }
  }

  public interface ShopView {
    Future<Integer> buy(boolean isSoldOut);
  }

  private Future<Integer> buy(String type, boolean isSoldOut) {
    return objects.idempotent(objects.existing(ShopView.class, type + "/a"), "order-" + isSoldOut).buy(isSoldOut);
  }

  @Test
  void aRepeatGetsARefusalAgainButRunsAgainAfterABug() {
    AtomicBoolean fails = new AtomicBoolean(true);
    Stream.of(SharedVerticle.perKey("marked", MarkedShop.class, key -> new MarkedShop(fails)),
        SharedVerticle.perKey("named", Shop.class, key -> new Shop(fails)).refusals(IllegalStateException.class),
        SharedVerticle.perKey("silent", Shop.class, key -> new Shop(fails)))
        .forEach(each -> await(vertx.deployVerticle(each.without("fails"))));
    List<String> types = List.of("marked", "named", "silent");
    types.forEach(type -> Stream.of(true, false).forEach(isSoldOut -> failureOf(buy(type, isSoldOut))));
    fails.set(false);

    types.forEach(type -> assertThat(failureOf(buy(type, true))).hasMessageContaining("sold out"));
    assertThat(List.of(await(buy("marked", false)), await(buy("named", false)))).containsOnly(1);
    assertThat(failureOf(buy("silent", false))).hasMessageContaining("a bug");
  }
}
