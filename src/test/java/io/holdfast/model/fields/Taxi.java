package io.holdfast.model.fields;

import java.util.TreeSet;

/** Compares its fields with the constants of a class that is not in its state. */
final class Taxi {
  static final class Driver {
    final String name;

    Driver(String name) {
      this.name = name;
    }
  }

  private Driver driver;
  private Object place;
  private TreeSet<Driver> waiting;

  Taxi(Driver driver) {
    this.driver = driver;
  }

  void release() {
    driver = Drivers.NOBODY;
  }

  boolean isFree() {
    return driver == Drivers.NOBODY;
  }

  void park() {
    place = Drivers.depot();
    waiting = Drivers.newLine();
  }

  boolean isParked() {
    return place == Drivers.depot() && waiting.comparator() == Drivers.newLine().comparator();
  }
}
