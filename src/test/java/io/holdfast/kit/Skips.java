package io.holdfast.kit;

import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * With {@code CI=true} in the environment, a test that would be skipped fails: a green build must not mean that a tool
 * was missing. The only exception is {@link #assumeMachine}. JUnit finds this class as a service.
 */
public final class Skips
    implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler, InvocationInterceptor {
  /** A configuration parameter of JUnit that counts instead of the environment. */
  static final String FAIL = "holdfast.skips.fail";
  private static final String REFUSAL = "with CI=true, no test is skipped; install what it needs: ";

  static final class OtherMachine extends TestAbortedException {
    OtherMachine(String why) {
      super(why);
    }
  }

  /** Skips the test for what no installation can mend, such as the operating system or the rights of root. */
  public static void assumeMachine(boolean suits, String otherwise) {
    if (!suits) {
      System.out.println("NOT TESTED HERE: " + otherwise); // .ci/steps shows these lines
      throw new OtherMachine(otherwise);
    }
  }

  /** A test that does less without this tool may go on, but not with {@code CI=true}. */
  public static void goOnWithout(String tool) {
    if (Boolean.parseBoolean(System.getenv("CI"))) {
      throw new AssertionError(REFUSAL + tool);
    }
  }

  private static Throwable judged(ExtensionContext test, Throwable thrown) {
    boolean fails = Boolean.parseBoolean(test.getConfigurationParameter(FAIL).orElse(System.getenv("CI")));
    return fails && thrown instanceof TestAbortedException && !(thrown instanceof OtherMachine)
        ? new AssertionError(REFUSAL + thrown.getMessage(), thrown) : thrown;
  }

  @Override
  public void handleTestExecutionException(ExtensionContext test, Throwable thrown) throws Throwable {
    throw judged(test, thrown);
  }

  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext test, Throwable thrown) throws Throwable {
    throw judged(test, thrown);
  }

  @Override
  public void handleBeforeEachMethodExecutionException(ExtensionContext test, Throwable thrown) throws Throwable {
    throw judged(test, thrown);
  }

  @Override
  public <T> T interceptTestFactoryMethod(Invocation<T> factory, ReflectiveInvocationContext<Method> method,
      ExtensionContext test) throws Throwable {
    return judging(factory, test);
  }

  @Override
  public void interceptDynamicTest(Invocation<Void> body, DynamicTestInvocationContext dynamic, ExtensionContext test)
      throws Throwable {
    judging(body, test);
  }

  private static <T> T judging(Invocation<T> invocation, ExtensionContext test) throws Throwable {
    try {
      return invocation.proceed();
    } catch (TestAbortedException skip) {
      throw judged(test, skip);
    }
  }
}
