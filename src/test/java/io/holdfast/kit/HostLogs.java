package io.holdfast.kit;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Prints what the hosts of a class of tests have said when a test fails. A timeout alone does not name its cause. */
public final class HostLogs implements TestWatcher, AfterAllCallback {
  @Override
  public void testFailed(ExtensionContext test, Throwable cause) {
    TestHost.STARTED.forEach(host -> System.out.println(host.log()));
  }

  @Override
  public void afterAll(ExtensionContext tests) {
    TestHost.STARTED.clear();
  }
}
