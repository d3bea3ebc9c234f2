package io.holdfast.model.binding.beans;

import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.OneWarning;
import io.holdfast.system.PerClass;
import org.jetbrains.annotations.ApiStatus;

/** Recognises the publishers that are data, too: a user's class with getters. */
@ApiStatus.Internal
public final class PublishingBeans {
  private static final ClassValue<Boolean> IS_ONE = new PerClass<>(type -> {
    if (!PendingWork.isOwnPublisher(type)) {
      return false;
    }
    try {
      return !ClassFields.writtenBy(BeanConversion.MAPPER, BeanConversion.MAPPER.constructType(type)).isEmpty();
    } catch (IllegalArgumentException | IllegalStateException | LinkageError noBean) {
      return false;
    }
  });

  private PublishingBeans() {
  }

  public static boolean isOne(Class<?> type) {
    return IS_ONE.get(type);
  }

  /** Its author may mean the getters, and then the publisher may never complete. */
  public static void warnOfSubscription(Class<?> type) {
    if (isOne(type)) {
      OneWarning.log(PublishingBeans.class, type.getName() + " has getters and is a publisher. A call that returns it "
          + "waits until it completes, unless a Java caller declares that class as its result. To send the getters to "
          + "every caller, return a record of them. If you mean the items, declare the method's result as a "
          + "Publisher.");
    }
  }
}
