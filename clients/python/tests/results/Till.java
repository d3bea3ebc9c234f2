import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.actor.Actor;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Returns more than it declares. */
@SharedType("till")
public interface Till {
  Future<Payment> card();

  Future<Map<String, List<Payment>>> cards();

  Future<String> scan(Scan scan);

  class Payment {
    public long cents = 250;
  }

  class Card extends Payment {
    public String holder = "Ann Private";
    @JsonIgnore
    public String pin = "hunter2";
  }

  class Picture {
    public byte[] data;
  }

  record Scan(@JsonProperty("raw") byte[] data, Picture picture) { }

  record State(int count) { }

  class Code extends Actor<State> implements Till {
    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    public Future<Payment> card() {
      return Future.succeededFuture(new Card());
    }

    @Override
    public Future<Map<String, List<Payment>>> cards() {
      return Future.succeededFuture(Map.of("today", List.of(new Payment(), new Card())));
    }

    @Override
    public Future<String> scan(Scan scan) {
      return Future.succeededFuture(Arrays.toString(scan.data()) + Arrays.toString(scan.picture().data));
    }
  }
}
