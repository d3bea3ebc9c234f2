package io.holdfast.drill;

import java.util.random.RandomGenerator;

/** What an operator does, or suffers. It works with either version of the code, and leaves all processes running. */
interface Act {
  void perform(Drill drill, RandomGenerator random) throws Exception;

  default String name() {
    return getClass().getSimpleName();
  }
}
