package io.holdfast.host.routing;

import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.value.StringValue;

/** Turns a call of a child into one of its parent, which has the child's place, permissions and turn. */
final class ChildCalls {
  private ChildCalls() {
  }

  static boolean include(Call call) {
    return ReferenceNames.childIn(nameIn(call)) != null;
  }

  static Call atParent(Call call) {
    String name = nameIn(call);
    boolean finds = call.target().name().isEmpty();
    return Router.inPlaceOf(call, call.data().asking(
        new CallTarget(ReferenceNames.rootOf(name), call.target().incarnation()),
        ReferenceNames.operationOf(ReferenceNames.childIn(name), finds ? ReferenceNames.FIND : call.operation()),
        call.arguments()));
  }

  /** The object that the call is for, or that it asks the host to find. */
  private static String nameIn(Call call) {
    return call.target().name().isEmpty() && call.operation().equals("find") && call.arguments().size() == 1
        && call.arguments().value(0) instanceof StringValue wanted ? wanted.value() : call.target().name();
  }
}
