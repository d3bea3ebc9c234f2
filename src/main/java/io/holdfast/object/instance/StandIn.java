package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.Default;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Options;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * Stands in this host for an object that lives in another process: it has the name, takes the calls, and passes each on
 * when the one before is answered. It knows nothing of the other object's state.
 */
@ApiStatus.Internal
public final class StandIn extends OpaqueInstance {
  private final Elsewhere object;

  /** The object that lives in another process. Its methods are called on the context of the stand-in. */
  public interface Elsewhere {
    /**
     * Runs a method there. Fails by itself when the deadline of the call passes, or when the call is cancelled.
     *
     * @param call has the arguments
     */
    Future<Value> run(String method, Call call);

    /** The stand-in begins to serve under this name, also at each later owner of a cluster's objects. */
    void begin(String name);

    /** The stand-in has ended, and no other host goes on with it. */
    void forget();
  }

  /**
   * The options of such objects.
   *
   * @param args for the constructor of their class, by position
   * @param named the same by name
   */
  record Creation(@Default("[]") List<Value> args, @Default("{}") Map<String, Value> named) {
  }

  /** The options that objects of this type are made with. */
  public static Options options(String type) {
    return Options.of(type, Creation.class);
  }

  /** @param object what it stands for */
  public StandIn(Elsewhere object) {
    super(object);
    this.object = object;
  }

  @Override
  protected Object run(OperationModel operation, Arguments arguments) {
    Call call = running();
    if (!isDurable() || operation.reads()) {
      return object.run(operation.name(), call);
    }
    mayRunElsewhere();
    Promise<Value> answer = Promise.promise();
    host().run(() -> lastKept() // this turn is over then
        .compose(kept -> object.run(operation.name(), call)).onComplete(answer));
    return answer.future();
  }

  @Override
  protected boolean passesCallsOn() {
    return true;
  }

  @Override
  protected boolean changesState(OpaqueFact fact) {
    return false;
  }

  @Override
  protected void begins() {
    object.begin(objectName());
  }

  @Override
  protected boolean keepsDeadlines() {
    return true;
  }

  @Override
  protected void closed() {
    if (!isDurable() || whyEnded() instanceof ObjectGone) {
      object.forget();
    }
  }
}
