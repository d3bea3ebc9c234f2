package io.holdfast.client.plain;

import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;

/** The ways in which Spring puts advice around a bean. */
enum Proxying {
  BARE, SUBCLASS, INTERFACES;

  Object around(Object bean) {
    return around(bean, call -> call.proceed());
  }

  Object around(Object bean, MethodInterceptor advice) {
    ProxyFactory factory = new ProxyFactory(bean);
    factory.setProxyTargetClass(this == SUBCLASS);
    factory.addAdvice(advice);
    return this == BARE ? bean : factory.getProxy();
  }
}
