package io.holdfast.spring;

import io.holdfast.client.exceptions.NamedExceptions;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.vertx.core.Vertx;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.BridgeMethodResolver;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/** Passes the calls of a {@link Durable} bean to its object. Thread-safe. */
final class DurableProxy implements MethodInterceptor {
  private final DurableBean bean;
  private final Supplier<InvocationHandler> calls;

  private DurableProxy(DurableBean bean, ConfigurableListableBeanFactory beans) {
    this.bean = bean;
    calls = SingletonSupplier.of(() -> {
      NamedExceptions all = new NamedExceptions(beans.getBean(Vertx.class));
      all.add(Exception.class, beans.getBeanClassLoader());
      return beans.getBean(HostAccess.class).objects().blocking().callsOf(bean.type(), bean.objectName(), all);
    });
  }

  /** Returns an instance of a subclass, for which no constructor has run. */
  static Object of(DurableBean bean, ConfigurableListableBeanFactory beans) {
    ProxyFactory factory = new ProxyFactory();
    factory.setTargetClass(bean.type());
    factory.setProxyTargetClass(true);
    factory.addAdvice(new DurableProxy(bean, beans));
    return factory.getProxy(beans.getBeanClassLoader());
  }

  @Override
  public Object invoke(MethodInvocation call) throws Throwable {
    Method method = BridgeMethodResolver.findBridgedMethod(call.getMethod());
    if (ReflectionUtils.isToStringMethod(method)) {
      return "the durable object '" + bean.objectName() + "'";
    } else if (!Modifier.isPublic(method.getModifiers())) {
      throw new NoSuchOperation(bean.type().getName() + "." + method.getName() + " is not public, so other beans "
          + "cannot call it on a @Durable bean; make it public");
    }
    try {
      return calls.get().invoke(((ProxyMethodInvocation) call).getProxy(), method, call.getArguments());
    } catch (Failed failed) {
      // The client leaves this one class as Failed, which is its subclass.
      throw failed.type().equals(RuntimeException.class.getName()) ? new RuntimeException(
          failed.getMessage().equals(failed.type()) ? null : failed.getMessage(), failed) : failed;
    }
  }
}
