package io.holdfast.types.schedule;

import io.holdfast.kit.KitPerTest;
import io.holdfast.model.Call;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;

/** Gives each test a schedule. */
abstract class WithSchedule extends KitPerTest {
  WithSchedule() {
    object(ScheduleObject.class);
  }

  List<Call> calls() {
    return kit.client().calls();
  }

  void succeed() {
    kit.client().answers(call -> call.succeed(Value.none()));
  }

  Value of(String job, String part) {
    return ((DictValue) call("job", job)).get(part);
  }
}
