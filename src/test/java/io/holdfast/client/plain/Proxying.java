package io.holdfast.client.plain;

import java.security.ProtectionDomain;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.SmartClassLoader;

/** The ways in which Spring puts advice around a bean. */
enum Proxying {
  BARE, SUBCLASS, INTERFACES;

  /** Without it, Spring cannot define a subclass of one of the JDK's classes. */
  public static final class OpenLoader extends ClassLoader implements SmartClassLoader {
    static final ClassLoader SHARED = new OpenLoader();

    OpenLoader() {
      super(Proxying.class.getClassLoader());
    }

    @Override
    public Class<?> publicDefineClass(String name, byte[] code, ProtectionDomain domain) {
      return defineClass(name, code, 0, code.length, domain);
    }
  }

  Object around(Object bean) {
    return around(bean, call -> call.proceed());
  }

  Object around(Object bean, MethodInterceptor advice) {
    ProxyFactory factory = new ProxyFactory(bean);
    factory.setProxyTargetClass(this == SUBCLASS);
    factory.addAdvice(advice);
    return this == BARE ? bean
        : bean.getClass().getClassLoader() == null ? factory.getProxy(OpenLoader.SHARED) : factory.getProxy();
  }
}
