package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.Guice;
import com.google.inject.matcher.Matchers;
import io.holdfast.model.Arguments;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.implementation.SuperMethodCall;
import net.bytebuddy.matcher.ElementMatchers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shares beans whose classes a framework has generated. */
class FrameworkProxiesTest extends WithHost {
  public interface Years {
    boolean hasYear(Set<Integer> years);
  }

  public interface Finder<T> {
    boolean finds(T key);
  }

  public static class Almanac implements Years, Finder<Short> {
    @Override
    public boolean hasYear(Set<Integer> years) {
      return years.contains(2027);
    }

    @Override
    public boolean finds(Short key) {
      return key == 7;
    }
  }

  public static class Joiner extends Almanac {
    public int join(List<Thread> threads) {
      return threads.size();
    }
  }

  private void checkAlmanac(Object bean, String... exposed) {
    String name = share(bean, exposed);
    assertThat(objects.blocking().existing(Years.class, name).hasYear(Set.of(2027))).isTrue();
    assertThat(call(name, "finds", 7)).isEqualTo(true);
    assertThat(detail(name, "operations")).isEqualTo(List.of("finds", "has_year"));
  }

  @ParameterizedTest
  @EnumSource(names = {"SUBCLASS", "INTERFACES"})
  void aBeanOfSpringHasTheMethodsOfItsClassAndItsAdviceRuns(Proxying way) {
    AtomicInteger advised = new AtomicInteger();
    checkAlmanac(way.around(new Almanac(), call -> {
      advised.incrementAndGet();
      return call.proceed();
    }));
    assertThat(advised).hasValue(2);
    checkAlmanac(way.around(new Almanac()), "hasYear", "finds");
    checkAlmanac(way.around(way.around(new Almanac())));
  }

  @Test
  void theSubclassesOfGuiceAndByteBuddyKeepTheirTypeArguments() throws Exception {
    checkAlmanac(Guice.createInjector(binder -> binder.bindInterceptor(Matchers.any(),
        method -> !method.isSynthetic(), call -> call.proceed())).getInstance(Almanac.class));
    checkAlmanac(new ByteBuddy().subclass(Almanac.class).method(ElementMatchers.isDeclaredBy(Almanac.class))
        .intercept(SuperMethodCall.INSTANCE).make().load(getClass().getClassLoader()).getLoaded().getConstructor()
        .newInstance());
  }

  @Test
  void aLambdaAndAProxyOfTheJdkHaveTheTypesOfTheirInterface() {
    Years lambda = years -> years.contains(2027);
    Object proxy = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Years.class},
        (self, method, arguments) -> method.invoke(lambda, arguments));
    assertThat(call(share(lambda), "has_year", Set.of(2027))).isEqualTo(true);
    assertThat(call(share(proxy), "has_year", Set.of(2027))).isEqualTo(true);
  }

  @Test
  void aParameterHasItsOwnNameAndThatOfTheProxy() {
    String name = share(Proxying.SUBCLASS.around(new Almanac()));
    for (String parameter : List.of("key", "arg0")) {
      assertThat(await(objects.call(name, "finds", Arguments.named(DictValue.of(parameter, 7)))))
          .isEqualTo(Value.of(true));
    }
  }

  @Test
  void aDeploymentMayNameAMethodOfTheFrameworkButNoneThatCannotWork() {
    assertThat(call(share(Proxying.SUBCLASS.around(new Joiner()), "isFrozen"), "is_frozen")).isEqualTo(false);
    assertThatThrownBy(() -> share(Proxying.SUBCLASS.around(new Joiner()), "join"))
        .hasMessageContaining("java.lang.Thread");
  }

  public interface Counter {
    int next();
  }

  @Test
  void errorsNameTheClassOrTheInterfaceBehindTheProxy() {
    Counter likeBuiltIn = () -> 1;
    Map.of("almanac", Proxying.SUBCLASS.around(new Almanac()), "years", Proxying.INTERFACES.around(new Almanac()),
        "plain_counter", likeBuiltIn).forEach((type, bean) -> assertThatThrownBy(() -> call(share(bean), "absent"))
            .hasMessageContaining(type + " has no operation"));
  }
}
