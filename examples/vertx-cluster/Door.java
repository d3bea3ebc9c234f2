import io.holdfast.model.SharedType;
import io.vertx.core.Future;

@SharedType("door")
public interface Door {
  /** Counts a visitor, and returns how many have come. */
  Future<Long> enter();
}
