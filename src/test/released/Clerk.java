import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.holdfast.actor.TaskAttempt;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

@SharedType("clerk")
interface Paperwork {
  Future<Void> begin(int invoices);

  @Internal
  Future<Void> report(String outcome);

  @Operation(reads = true)
  Future<String> summary();

  @Operation(reads = true)
  Future<List<String>> invoices();
}

/** The actor of clerks.py. It has entries, annotated records, a request, a task and a message that fails. */
public class Clerk extends Actor<Clerk.State> implements Paperwork {
  public record Invoice(@JsonProperty("orderId") long orderId, @JsonFormat(pattern = "dd.MM.yyyy") LocalDate due,
      @JsonInclude(JsonInclude.Include.NON_NULL) String note, Term term) {}

  public record Term(
      @JsonSerialize(converter = ToSeconds.class) @JsonDeserialize(converter = ToMillis.class) Long millis) {}

  public record State(Invoice first, Map<String, Integer> outcomes) {}

  public static class ToSeconds extends StdConverter<Long, Long> {
    @Override
    public Long convert(Long millis) {
      return millis / 1000;
    }
  }

  public static class ToMillis extends StdConverter<Long, Long> {
    @Override
    public Long convert(Long seconds) {
      return seconds * 1000;
    }
  }

  public interface Printer {
    String print(Invoice invoice);
  }

  public static class JammedPrinter implements Printer {
    @Override
    public String print(Invoice invoice) {
      if (TaskAttempt.current().number() == 1) {
        throw new IllegalStateException("the paper is jammed");
      }
      return "printed " + invoice.term().millis();
    }
  }

  private final Entries<Long, Invoice> invoices = entries("invoices", Long.class, Invoice.class);

  @Override
  protected State initial() {
    return new State(null, Map.of());
  }

  private static Invoice invoice(long number) {
    return new Invoice(number, LocalDate.of(2026, 1, 31), null, new Term(31_000L));
  }

  @Override
  public Future<Void> begin(int count) {
    setState(new State(invoice(0), new TreeMap<>(Map.of("started", 1))));
    for (long number = 0; number < count; number++) {
      invoices.put(number, invoice(number));
    }
    request(ObjectCall.of("clerk_answers", "get"), String.class).then(Paperwork::report);
    task(Printer.class, Printer::print, invoice(0)).pauses(Duration.ofDays(30), Duration.ofDays(30))
        .then(Paperwork::report);
    send(ObjectCall.of("clerk_list", "remove", key()));
    send(ObjectCall.of("clerk_invoices", "put", invoice(0)));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> report(String outcome) {
    state().outcomes().merge(outcome, 1, Integer::sum);
    return Future.succeededFuture();
  }

  @Override
  public Future<String> summary() {
    return Future.succeededFuture(state().first() + " " + state().outcomes());
  }

  @Override
  public Future<List<String>> invoices() {
    return invoices.from(0L).ascending(1_000).map(all -> all.stream().map(one -> one.getValue().toString()).toList());
  }
}
