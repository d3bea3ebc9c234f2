package io.holdfast.client.plain;

import io.holdfast.actor.Actor;
import io.holdfast.actor.MethodRef.Call0;
import io.holdfast.actor.MethodRef.Call1;
import io.holdfast.actor.MethodRef.Request0;
import io.holdfast.actor.MethodRef.Request1;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A class that has a method for each operation of every object, with its views and those who call it. */
final class Parcels {
  private Parcels() {
  }

  /** Each method notes and returns its own name. */
  public interface ParcelMethods {
    String batch();

    String cancel(long number);

    String changeOptions();

    String describe();

    String drop();

    String expireAfter(long ms);

    String facts();

    String neverExpire();

    String putBack(long number);

    String who();
  }

  public static class Parcel implements ParcelMethods {
    private final List<String> ran = new ArrayList<>();

    public String note(String what) {
      ran.add(what);
      return what;
    }

    public List<String> ran() {
      return ran;
    }

    @Override
    public String batch() {
      return note("batch");
    }

    @Override
    public String cancel(long number) {
      return note("cancel");
    }

    @Override
    public String changeOptions() {
      return note("changeOptions");
    }

    @Override
    public String describe() {
      return note("describe");
    }

    @Override
    public String drop() {
      return note("drop");
    }

    @Override
    public String expireAfter(long ms) {
      return note("expireAfter");
    }

    @Override
    public String facts() {
      return note("facts");
    }

    @Override
    public String neverExpire() {
      return note("neverExpire");
    }

    @Override
    public String putBack(long number) {
      return note("putBack");
    }

    @Override
    public String who() {
      return note("who");
    }
  }

  public interface ParcelView {
    Future<String> batch();

    Future<String> cancel(long number);

    Future<String> changeOptions();

    Future<String> describe();

    Future<String> drop();

    Future<String> expireAfter(long ms);

    Future<String> facts();

    Future<String> neverExpire();

    Future<String> putBack(long number);

    Future<String> who();
  }

  @SharedType("parcel")
  public interface KeyedParcel extends ParcelView {
  }

  /** Calls through a proxy in its state. */
  public static class Depot {
    private ParcelView parcel;

    public void store(ParcelView given) {
      parcel = given;
    }

    /** The next call gets an instance with the stored fields. */
    public void fail() {
      throw new IllegalStateException("on purpose");
    }

    public Future<String> relay(String method) {
      return callLater(parcel, method);
    }
  }

  public interface DepotView {
    Future<Void> store(ParcelView given);

    Future<Void> fail();

    Future<String> relay(String method);
  }

  @SharedType("courier")
  public interface Courier {
    Future<Void> tell(String key, String method);

    Future<Void> order(String key, String method);

    Future<Void> tellByName(String name, String operation);

    Future<Void> orderByName(String name, String operation);

    @Internal(false)
    Future<Void> heard(String answer);
  }

  public static class CourierActor extends Actor<CourierActor.State> implements Courier {
    private static final Map<String, Call0<ParcelView>> BARE = Map.of("batch", ParcelView::batch,
        "changeOptions", ParcelView::changeOptions, "describe", ParcelView::describe, "drop", ParcelView::drop,
        "facts", ParcelView::facts, "neverExpire", ParcelView::neverExpire, "who", ParcelView::who);
    private static final Map<String, Call1<ParcelView, Long>> WITH_NUMBER = Map.of("cancel", ParcelView::cancel,
        "expireAfter", ParcelView::expireAfter, "putBack", ParcelView::putBack);
    private static final Map<String, Request0<ParcelView, String>> ASKED_BARE = Map.of("batch", ParcelView::batch,
        "changeOptions", ParcelView::changeOptions, "describe", ParcelView::describe, "drop", ParcelView::drop,
        "facts", ParcelView::facts, "neverExpire", ParcelView::neverExpire, "who", ParcelView::who);
    private static final Map<String, Request1<ParcelView, Long, String>> ASKED_WITH_NUMBER = Map.of(
        "cancel", ParcelView::cancel, "expireAfter", ParcelView::expireAfter, "putBack", ParcelView::putBack);

    public record State(String answer) {}

    @Override
    protected State initial() {
      return new State("");
    }

    @Override
    public Future<Void> tell(String key, String method) {
      if (WITH_NUMBER.containsKey(method)) {
        send(KeyedParcel.class, key, WITH_NUMBER.get(method), 1L);
      } else {
        send(KeyedParcel.class, key, BARE.get(method));
      }
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> order(String key, String method) {
      (WITH_NUMBER.containsKey(method) ? request(KeyedParcel.class, key, ASKED_WITH_NUMBER.get(method), 1L)
          : request(KeyedParcel.class, key, ASKED_BARE.get(method))).then(Courier::heard);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> tellByName(String name, String operation) {
      send(ObjectCall.of(name, operation));
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> orderByName(String name, String operation) {
      request(ObjectCall.of(name, operation), String.class).then(Courier::heard);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> heard(String answer) {
      setState(new State(answer));
      return Future.succeededFuture();
    }
  }

  @SuppressWarnings("unchecked") // each method of the view returns that
  static Future<String> callLater(ParcelView view, String method) {
    return (Future<String>) invoke(ParcelView.class, view, method);
  }

  /** A method with a parameter gets 1, which the host's operation would accept, too. */
  static <T> Object invoke(Class<T> type, T proxy, String name) {
    Method method = Stream.of(type.getMethods()).filter(each -> each.getName().equals(name)).findAny().orElseThrow();
    try {
      return method.getParameterCount() == 0 ? method.invoke(proxy) : method.invoke(proxy, 1L);
    } catch (InvocationTargetException e) {
      throw (RuntimeException) e.getCause();
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
  }
}
