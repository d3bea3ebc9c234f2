package io.holdfast.model.fields;

import io.holdfast.model.fields.Taxi.Driver;
import java.util.Comparator;
import java.util.TreeSet;

/** The constants of a {@link Taxi}. */
final class Drivers {
  static final Driver NOBODY = new Driver("nobody");
  private static final Comparator<Driver> BY_NAME = Comparator.comparing(driver -> driver.name);

  private static final class Places {
    static final Object DEPOT = new Object();
  }

  private Drivers() {
  }

  static Object depot() {
    return Places.DEPOT;
  }

  static TreeSet<Driver> newLine() {
    return new TreeSet<>(BY_NAME);
  }
}
