package io.holdfast.kit;

import static io.holdfast.kit.Await.await;

import io.vertx.core.Vertx;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Collection;
import java.util.Comparator;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstancePreDestroyCallback;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Closes the value of a field after the last test that can use it, unless it is null. Unlike JUnit's
 * {@code AutoClose}, this takes collections too, and waits for hosts and Vert.x, which write files until they end.
 */
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Closing.Closer.class)
public @interface Closing {
  /** Closes Vert.x last, because the others may run on it. */
  final class Closer implements TestInstancePreDestroyCallback, AfterAllCallback {
    @Override
    public void preDestroyTestInstance(ExtensionContext test) {
      TestInstancePreDestroyCallback.preDestroyTestInstances(test,
          instance -> closeAll(AnnotationSupport.findAnnotatedFieldValues(instance, Closing.class)));
    }

    @Override
    public void afterAll(ExtensionContext tests) {
      closeAll(AnnotationSupport.findAnnotatedFieldValues(tests.getRequiredTestClass(), Closing.class));
    }

    private static void closeAll(Collection<?> values) {
      Assertions.assertAll(values.stream().sorted(Comparator.comparing(Vertx.class::isInstance))
          .map(value -> () -> close(value)));
    }

    private static void close(Object value) throws Exception {
      if (value instanceof Vertx vertx) {
        await(vertx.close(), "the end of Vert.x");
      } else if (value instanceof Collection<?> several) {
        closeAll(several);
      } else if (value instanceof TestHost host) {
        host.close();
        host.awaitEnd();
      } else if (value != null) {
        ((AutoCloseable) value).close();
      }
    }
  }
}
