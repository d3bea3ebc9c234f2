package io.holdfast.recipes;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.holdfast.actor.Refusals;
import io.holdfast.actor.TaskContext;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The patterns of {@code docs/recipes.md} as actors, for {@link RecipesPageTest}. */
final class Recipes {
  private Recipes() {
  }

  @SharedType("tender")
  @StateVersion(1)
  public interface Tender {
    Future<Void> open(@JsonProperty(required = true) Set<String> suppliers);

    @Operation(reads = true) Future<Map<String, Long>> prices(); // null until the tender has closed

    @Internal Future<Void> quoted(long cents, String supplier);

    @Internal Future<Void> settle(String supplier);

    @Internal Future<Void> finish();
  }

  public interface Suppliers {
    Future<Long> quote(String supplier);
  }

  @StateVersion(1)
  public static class TenderActor extends Actor<TenderActor.State> implements Tender {
    public record State(boolean opened, Set<String> waiting, Map<String, Long> prices) {}

    @Override protected State initial() {
      return new State(false, new HashSet<>(), new HashMap<>());
    }

    @Override public Future<Void> open(Set<String> suppliers) {
      if (state().opened()) {
        return Future.succeededFuture();
      }
      setState(new State(true, new HashSet<>(suppliers), new HashMap<>()));
      for (String supplier : suppliers) {
        task(Suppliers.class, Suppliers::quote, supplier).named(supplier)
            .then(Tender::quoted, supplier).orElse(Tender::settle, supplier);
      }
      remind("deadline", Duration.ofSeconds(20), Tender::finish);
      return suppliers.isEmpty() ? finish() : Future.succeededFuture();
    }

    @Override public Future<Map<String, Long>> prices() {
      return Future.succeededFuture(state().opened() && state().waiting().isEmpty() ? state().prices() : null);
    }

    @Override public Future<Void> quoted(long cents, String supplier) {
      state().prices().put(supplier, cents);
      return settle(supplier);
    }

    @Override public Future<Void> settle(String supplier) {
      state().waiting().remove(supplier);
      return state().waiting().isEmpty() ? finish() : Future.succeededFuture();
    }

    @Override public Future<Void> finish() {
      cancelReminder("deadline");
      state().waiting().forEach(supplier -> cancelTask(supplier));
      state().waiting().clear();
      send(ObjectCall.of("closed-tenders", "put", key())); // the next step, which happens once
      return Future.succeededFuture();
    }
  }

  @SharedType("chat")
  @StateVersion(1)
  public interface Chat {
    enum Status { IDLE, WRITING, DONE, FAILED }

    record Reply(Status status, String text) {}

    Future<Void> prompt(String question);

    @Operation(reads = true) Future<Reply> reply();

    @Internal Future<Void> begin();

    @Internal Future<Void> append(String part);

    @Internal Future<Void> end(Status status);
  }

  public interface Assistant {
    void answer(String question);
  }

  public record ModelAssistant(Function<String, Iterable<String>> model) implements Assistant {
    @Override public void answer(String question) {
      TaskContext task = TaskContext.current();
      task.report(Chat.class, Chat::begin); // drops the text of an earlier attempt
      for (String part : model.apply(question)) {
        if (task.isCancelled()) {
          return;
        }
        task.report(Chat.class, Chat::append, part);
      }
    }
  }

  @StateVersion(1)
  public static class ChatActor extends Actor<Chat.Reply> implements Chat {
    @Override protected Reply initial() {
      return new Reply(Status.IDLE, "");
    }

    @Override public Future<Void> prompt(String question) {
      task(Assistant.class, Assistant::answer, question).named("answer") // cancels the previous answer
          .timeout(Duration.ofMinutes(5)).attempts(3).then(Chat::end, Status.DONE).orElse(Chat::end, Status.FAILED);
      return begin();
    }

    @Override public Future<Reply> reply() {
      return Future.succeededFuture(state());
    }

    @Override public Future<Void> begin() {
      setState(new Reply(Status.WRITING, ""));
      return Future.succeededFuture();
    }

    @Override public Future<Void> append(String part) {
      setState(new Reply(Status.WRITING, state().text() + part));
      return Future.succeededFuture();
    }

    @Override public Future<Void> end(Status status) {
      setState(new Reply(status, state().text()));
      return Future.succeededFuture();
    }
  }

  @SharedType("expense")
  @StateVersion(1)
  public interface Expense {
    enum Status { NEW, PENDING, APPROVED, REJECTED, EXPIRED }

    Future<Void> submit();

    Future<Status> decide(boolean approved);

    @Internal Future<Status> end(Status status);
  }

  @StateVersion(1)
  public static class ExpenseActor extends Actor<ExpenseActor.State> implements Expense {
    public record State(Status status) {}

    @Override protected State initial() {
      return new State(Status.NEW);
    }

    @Override public Future<Void> submit() {
      if (state().status() == Status.NEW) {
        setState(new State(Status.PENDING));
        remind("deadline", Duration.ofDays(3), Expense::end, Status.EXPIRED);
      }
      return Future.succeededFuture();
    }

    @Override public Future<Status> decide(boolean approved) {
      return end(approved ? Status.APPROVED : Status.REJECTED);
    }

    @Override public Future<Status> end(Status status) {
      if (state().status() == Status.PENDING) {
        setState(new State(status));
        cancelReminder("deadline");
        if (status == Status.APPROVED) {
          send(ObjectCall.of("payouts", "put", key()));
        }
      }
      return Future.succeededFuture(state().status());
    }
  }

  @SharedType("address")
  @StateVersion(1)
  public interface Address {
    @Internal Future<Void> claim(String user);

    @Internal Future<Void> release(String user);
  }

  @SharedType("user")
  @StateVersion(1)
  public interface User {
    record State(String email, String wanted) {} // wanted is null unless a change is under way

    Future<Void> changeEmail(String email);

    @Internal Future<Void> settle(boolean claimed);
  }

  @StateVersion(1)
  public static class AddressActor extends Actor<AddressActor.State> implements Address {
    public record State(String owner) {}

    @Override protected State initial() {
      return new State(null);
    }

    @Override public Future<Void> claim(String user) {
      if (state().owner() != null && !state().owner().equals(user)) {
        return Future.failedFuture("this address is taken");
      }
      setState(new State(user));
      return Future.succeededFuture();
    }

    @Override public Future<Void> release(String user) {
      if (user.equals(state().owner())) {
        delete();
      }
      return Future.succeededFuture();
    }
  }

  @StateVersion(1)
  public static class UserActor extends Actor<User.State> implements User {
    @Override protected State initial() {
      return new State(null, null);
    }

    @Override public Future<Void> changeEmail(String email) {
      String wanted = email.toLowerCase(Locale.ROOT);
      if (state().wanted() != null) {
        return Future.failedFuture("another change is under way");
      } else if (!wanted.equals(state().email())) {
        setState(new State(state().email(), wanted));
        request(Address.class, wanted, Address::claim, key()).then(User::settle, true).orElse(User::settle, false);
      }
      return Future.succeededFuture();
    }

    @Override public Future<Void> settle(boolean claimed) {
      String unused = claimed ? state().email() : state().wanted();
      if (unused != null) {
        send(Address.class, unused, Address::release, key());
      }
      setState(new State(claimed ? state().wanted() : state().email(), null));
      return Future.succeededFuture();
    }
  }

  @SharedType("account")
  @StateVersion(1)
  public interface Account {
    record State(boolean opened, long cents) {}

    Future<Void> open();

    Future<Void> transfer(String to, long cents);

    @Internal Future<Void> credit(long cents);

    @Internal Future<Void> refund(HoldfastException error, long cents);
  }

  @Refusals
  @StateVersion(1)
  public static class AccountActor extends Actor<Account.State> implements Account {
    @Override protected State initial() {
      return new State(false, 0);
    }

    @Override public Future<Void> open() {
      return add(0);
    }

    @Override public Future<Void> transfer(String to, long cents) {
      if (cents <= 0 || cents > state().cents()) {
        return Future.failedFuture("the amount must be positive, and at most the balance");
      }
      request(Account.class, to, Account::credit, cents).orElse(Account::refund, cents);
      return add(-cents); // committed together with the request
    }

    @Override public Future<Void> credit(long cents) {
      return state().opened() ? add(cents) : Future.failedFuture("there is no such account");
    }

    @Override public Future<Void> refund(HoldfastException error, long cents) {
      return error.is(HoldfastException.Unknown.class) ? Future.failedFuture("was it credited?") : add(cents);
    }

    private Future<Void> add(long cents) {
      setState(new State(true, state().cents() + cents));
      return Future.succeededFuture();
    }
  }

  @SharedType("subscription")
  @StateVersion(1)
  public interface Subscription {
    record State(String plan) {}

    record Payment(LocalDate day, BigDecimal amount) {}

    Future<Void> pay(String plan, String invoice, Payment payment);
  }

  @StateVersion(1)
  public static class SubscriptionActor extends Actor<Subscription.State> implements Subscription {
    private final Entries<String, Payment> payments = entries("payments", String.class, Payment.class);

    @Override protected State initial() {
      return new State("free");
    }

    @Override public Future<Void> pay(String plan, String invoice, Payment payment) {
      if (payment.amount().signum() <= 0) {
        return Future.failedFuture("the amount must be positive");
      }
      setState(new State(plan));
      payments.put(invoice, payment);
      return Future.succeededFuture();
    }
  }
}
