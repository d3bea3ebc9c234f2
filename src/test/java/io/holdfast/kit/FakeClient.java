package io.holdfast.kit;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.model.Call;
import io.holdfast.model.TypeModel;
import io.holdfast.object.ObjectClient;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** What an object calls. Its calls wait for an answer, unless somebody {@link #answers}. */
public final class FakeClient implements ObjectClient {
  private final List<Call> calls = new ArrayList<>();
  private final Map<String, TypeModel> types = new HashMap<>();
  private Consumer<Call> target = call -> { };
  private HoldfastException refusal;
  private String session = "";
  private int sessions;
  private boolean isPaused;

  public void setPaused(boolean paused) {
    isPaused = paused;
  }

  @Override
  public boolean pausesSchedules() {
    return isPaused;
  }

  /** From now on this answers all calls. */
  public void answers(Consumer<Call> anybody) {
    target = anybody;
  }

  /** From now on there is no connection for this reason; null for none. */
  public void refuses(HoldfastException why) {
    refusal = why;
  }

  /** The session has ended: nobody can resume it. */
  public void endSession() {
    session = "";
  }

  /** From now on there is an object with this name and declaration. */
  public void knows(String name, Class<?> declaration) {
    types.put(name, TypeModel.of(declaration));
  }

  @Override
  public TypeModel typeOf(String name) {
    return types.get(name);
  }

  /** All calls that were made, the first one first. */
  public List<Call> calls() {
    return calls;
  }

  @Override
  public Future<String> connect(String id) {
    if (refusal != null) {
      return Future.failedFuture(refusal);
    } else if (id.isEmpty()) {
      session = "session " + ++sessions;
    } else if (!id.equals(session)) {
      return Future.failedFuture(new Denied("the session has ended"));
    }
    return Future.succeededFuture(session);
  }

  @Override
  public void call(Call call) {
    calls.add(call);
    target.accept(call);
  }
}
