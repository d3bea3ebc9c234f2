package io.holdfast.spring;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Self;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

class SpringKeysTest {
  @TempDir
  Path data;
  @Closing
  final Applications applications = new Applications();

  public static class Mailer {
    final List<String> sent = new ArrayList<>();
  }

  public static class Customer {
    private final Mailer mailer;
    private long greetings;

    Customer(Mailer mailer) {
      this.mailer = mailer;
    }

    public void greet() {
      mailer.sent.add("greeting " + ++greetings);
    }
  }

  @Test
  void singletonsAreDependenciesOfEachKeyAlsoThoseThatAppearLater() {
    for (long run = 1; run <= 2; run++) {
      try (AnnotationConfigApplicationContext context = applications.start(beans -> {
        beans.registerBean("early", Mailer.class, Mailer::new);
        beans.registerBean("late", Mailer.class, Mailer::new, definition -> definition.setLazyInit(true));
        beans.registerBean(SharedVerticle.class, () -> SharedVerticle.perKey("customer", Customer.class,
            key -> new Customer(beans.getBean(key, Mailer.class))).without("mailer"));
      }, "holdfast.enabled=true", "holdfast.data=" + data)) {
        SharedObjects objects = context.getBean(SharedObjects.class);
        for (String key : List.of("early", "late")) {
          await(objects.call("customer/" + key, "greet"));
          assertThat(context.getBean(key, Mailer.class).sent).containsExactly("greeting " + run);
          assertThat((Object) await(objects.state("customer/" + key, Map.class)).state())
              .isEqualTo(Map.of("greetings", run));
        }
      }
    }
  }

  public static class Postman {
    public String deliver(String letter) {
      return "delivered " + letter;
    }
  }

  public static class Sender {
    private final Self<Sender> self;
    private String receipt = "";

    Sender(Self<Sender> self) {
      this.self = self;
    }

    public void send(String letter) {
      self.task(Postman.class, Postman::deliver, letter).then(Sender::keep);
    }

    void keep(String given) {
      receipt = given;
    }

    public String receipt() {
      return receipt;
    }
  }

  @Test
  void aBeanRunsTasksWithItsAdvice() {
    ProxyFactory advised = new ProxyFactory(new Postman());
    advised.addAdvice((MethodInterceptor) call ->
        call.getMethod().getName().equals("deliver") ? call.proceed() + ", as advised" : call.proceed());
    try (AnnotationConfigApplicationContext context = applications.start(beans -> {
      beans.registerBean(Postman.class, () -> (Postman) advised.getProxy());
      beans.registerBean(SharedVerticle.class, () -> SharedVerticle.perKey("sender", Sender.class,
          (key, self) -> new Sender(self)).withTasks(Postman.class, beans.getBean(Postman.class)));
    }, "holdfast.enabled=true", "holdfast.data=" + data)) {
      SharedObjects objects = context.getBean(SharedObjects.class);
      await(objects.call("sender/ann", "send", "a card"));
      until("the receipt has come", () -> await(objects.call("sender/ann", "receipt")).truth());
      assertThat(await(objects.call("sender/ann", "receipt"))).isEqualTo(Value.of("delivered a card, as advised"));
    }
  }

  @Test
  void keysShareOneIndexOfTheBeansUntilThoseChange() {
    DefaultListableBeanFactory parent = new DefaultListableBeanFactory();
    DefaultListableBeanFactory factory = new DefaultListableBeanFactory(parent);
    AtomicLong nanos = new AtomicLong();
    SingletonBeans beans = new SingletonBeans(factory, nanos::get);
    factory.registerSingleton("made", new FactoryBean<Mailer>() {
      @Override
      public Mailer getObject() {
        return new Mailer();
      }

      @Override
      public Class<?> getObjectType() {
        return Mailer.class;
      }
    });
    assertThat(beans.get(true)).isSameAs(beans.get(true)).isNotSameAs(beans.get(false));

    parent.registerSingleton("mailer", new Mailer());
    assertThat(beans.get(true)).containsEntry("mailer", parent.getBean("mailer"));
    factory.registerDependentBean("made", "user");
    assertThat(beans.get(true)).containsEntry("made", factory.getBean("made"));

    parent.destroySingleton("mailer");
    parent.registerSingleton("mailer", new Mailer());
    nanos.set(1_000_000_000);
    assertThat(beans.get(true)).containsEntry("mailer", parent.getBean("mailer"));
  }
}
