package io.holdfast.client;

import io.holdfast.client.TypedReader.HostsView;
import io.holdfast.client.call.CallMaker;
import io.holdfast.client.call.CallTerms;
import io.holdfast.client.future.CallFutures;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.host.HostOperations;
import io.holdfast.model.StateModel;
import io.holdfast.model.Wait;
import io.holdfast.model.binding.schemas.ReadersClasses;
import io.holdfast.model.binding.schemas.TypedReads;
import io.holdfast.overview.StoredState;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** What {@link SharedObjects} does with the states of actors. Thread-safe. */
final class StateClient {
  /** How long the host waits for a change before it answers without one, so that a dead connection is noticed. */
  static final long WAIT_MS = 20_000;

  private final Vertx vertx;
  private final HostOperations host;
  private final PagedStream.Shared streams;

  /** The states of one actor. */
  private static final class Following<S> implements PagedStream.PageSource<ActorState<S>> {
    private final String actor;
    private final Class<S> type;
    private final ReadersClasses classes;
    private Value seen = Value.none();

    Following(Object actor, Class<S> type) {
      this.actor = nameOf(actor);
      classes = classesOf(actor, type, null);
      this.type = type;
    }

    @Override
    public String operation() {
      return "actor_state";
    }

    @Override
    public Value next() {
      return Value.list(Value.of(actor), seen, Value.of(WAIT_MS));
    }

    @Override
    public Future<List<ActorState<S>>> take(Value answer, TypedReader reader) {
      ActorState<S> state = reader.state(answer, type);
      Value before = seen;
      seen = Value.of(state.number());
      return Future.succeededFuture(seen.equals(before) ? List.of() : List.of(state));
    }

    @Override
    public ReadersClasses classes() {
      return classes;
    }

    @Override
    public int retries() {
      return Integer.MAX_VALUE;
    }
  }

  StateClient(Vertx vertx, CallMaker calls, HostOperations host) {
    this.vertx = vertx;
    this.host = host;
    streams = new PagedStream.Shared(calls, ConcurrentHashMap.newKeySet(), new RunningClasses(vertx, host));
  }

  /** @param actor its proxy or its name */
  private static String nameOf(Object actor) {
    if (actor instanceof String name) {
      return name;
    }
    Future<RefValue> found = ObjectProxy.behind(actor).reference().found();
    if (!found.succeeded()) {
      throw new IllegalArgumentException("this is not the proxy of an actor; pass what objects.actor(…) returns, or "
          + "the name TYPE/KEY");
    }
    return found.result().name();
  }

  private static ReadersClasses classesOf(Object actor, Class<?> value, String entries) {
    return new ReadersClasses(nameOf(actor).split("/", 2)[0],
        actor instanceof String ? null : ObjectProxy.behind(actor).model().declaration(), value, entries);
  }

  private static CallTerms termsOf(Object actor) {
    return actor instanceof String ? CallTerms.NONE : ObjectProxy.behind(actor).terms().withKey(null);
  }

  /** With the deadline and the signal of the actor's proxy. */
  private HostOperations host(Object actor) {
    return ObjectProxy.behind(host).with(termsOf(actor)).newProxy();
  }

  private ContextInternal context() {
    return (ContextInternal) vertx.getOrCreateContext();
  }

  <S> Future<ActorState<S>> read(Object actor, Class<S> type) {
    Future<TypedReader> known = streams.classes().readerOf(classesOf(actor, type, null));
    return CallFutures.of(host(actor).actorState(nameOf(actor), Optional.empty(), Wait.none())
        .compose(stored -> known.compose(reader -> {
          Future<ActorState<S>> asStored = Future.succeededFuture(new ActorState<>(stored, type,
              new HostsView(reader, 0, null, null)));
          return !reader.needsHost(stored.version()) ? asStored : host(actor).readAs(reader.describe(false),
              "actor_state", Value.list(Value.of(stored.actor()))).map(item -> reader.state(item, type));
        })));
  }

  /** The declaration may be null. */
  <S> ActorSearch<S> search(String prefix, Class<?> declaration, Class<S> type) {
    return new ActorSearch<>(streams, context(), prefix, type,
        new ReadersClasses(prefix.split("/", 2)[0], declaration, type, null));
  }

  <K, V> EntryStream<K, V> entries(Object actor, String name, Class<K> keys, Class<V> values) {
    return new EntryStream<>(streams, context(), termsOf(actor).cancel(), keys, values,
        Map.of("actor", Value.of(nameOf(actor)), "name", Value.of(name)), classesOf(actor, values, name));
  }

  <S> StateStream<S> follow(Object actor, Class<S> type) {
    return new StateStream<>(streams, context(), new Following<>(actor, type), termsOf(actor).cancel());
  }

  <S> Future<S> until(Object actor, Class<S> type, Predicate<? super S> condition) {
    return CallFutures.map(first(actor, "state", follow(actor, type),
        now -> now.exists() && condition.test(now.state())), ActorState::state);
  }

  <T, R> AnswerStream<R> follow(T actor, Function<? super T, Future<R>> question) {
    return new AnswerStream<>(streams, context(), new AnswerSource<>(host, nameOf(actor), actor, question),
        termsOf(actor).cancel());
  }

  <T, R> Future<R> until(T actor, Function<? super T, Future<R>> question, Predicate<? super R> condition) {
    return CallFutures.of(first(actor, "answer", follow(actor, question), condition));
  }

  /** The first item that meets the condition within the time of the actor's proxy. Then the stream is closed. */
  private <T> Future<T> first(Object actor, String what, PagedStream<T, ?> stream, Predicate<? super T> condition) {
    Promise<T> reached = streams.calls().promise();
    long timeoutMs = termsOf(actor).timeoutMs();
    long timer = timeoutMs == CallTerms.DEFAULT_TIMEOUT || timeoutMs == Long.MAX_VALUE ? -1
        : vertx.setTimer(Math.max(1, timeoutMs), late -> {
          Throwable why = stream.passingFailure();
          reached.tryFail(new Timeout("'" + nameOf(actor) + "' has had no such " + what + " within " + timeoutMs
              + " ms" + (why == null ? "" : " (" + why.getMessage() + ")") + "; wait longer, or look at its state"));
        });
    reached.future().onComplete(over -> {
      vertx.cancelTimer(timer);
      stream.close();
    });
    stream.exceptionHandler(reached::tryFail).handler(item -> {
      try {
        if (condition.test(item)) {
          reached.tryComplete(item);
        }
      } catch (RuntimeException | Error thrown) {
        reached.tryFail(thrown);
      }
    });
    return reached.future();
  }

  /** A record has the form of its own version. A map has that of the state that was read. */
  <S> Future<Void> mend(Object actor, Class<S> type, UnaryOperator<S> change) {
    boolean isTyped = type.isRecord() && !Value.class.isAssignableFrom(type);
    return CallFutures.of(read(actor, type).compose(now -> {
      StoredState stored = now.unconverted();
      DictValue converted = (DictValue) now.view().converted();
      long own = now.view().wanted();
      DictValue seen = converted != null ? converted : stored.state().orElse(null);
      if (now.exists() && isTyped) {
        requireWhole(stored.actor(), seen, type);
        if (now.view().reader().isOfFields(stored.version()) && !StateModel.toValue(now.state()).equals(seen)) {
          throw new BadArguments("'" + stored.actor() + "' was not changed: " + type.getName() + " has further fields, "
              + "or would store them in another form than their class does; mend it as a Map");
        }
      }
      // The host has the error for an actor without a state.
      Value mended = !now.exists() ? DictValue.of() : StateModel.edit(seen, type,
          converted == null ? now.state() : TypedReads.WITHOUT_CLASS.state(own, converted, type), change);
      if (!(mended instanceof DictValue next)) {
        throw new BadArguments("the function must return the mended state, which is a record or a map");
      } else if (own > 0 && own < stored.version()) {
        return mendLater(actor, now, seen, next);
      }
      return host(actor).mendState(stored.actor(), now.number(), List.of(), Optional.of(next),
          converted != null ? Optional.of(own) : Optional.of(stored.version())
              .filter(version -> !isTyped || version == now.view().reader().version), false);
    }));
  }

  /** The state has a later version than the program, so the host carries only the changes over. */
  private Future<Void> mendLater(Object actor, ActorState<?> now, DictValue seen, DictValue mended) {
    List<Value> changes = new ArrayList<>(List.of(DictValue.of("as_seen", true)));
    mended.entries().forEach((name, value) -> {
      if (!value.equals(seen.entries().get(name))) {
        changes.add(Value.list(Value.list(name), value));
      }
    });
    seen.entries().keySet().stream().filter(name -> !mended.entries().containsKey(name))
        .forEach(name -> changes.add(Value.list(Value.list(name))));
    return changes.size() == 1 ? Future.succeededFuture() : host(actor).mendState(now.stored().actor(), now.number(),
        changes, Optional.of(seen), Optional.of(now.view().wanted()), false);
  }

  /** A record that is older than the host's class would lose the components that it lacks. */
  private static void requireWhole(String actor, DictValue state, Class<?> record) {
    StateModel form = StateModel.ofActor(record, record);
    try {
      form.read(form.version(), state, null, read -> { });
    } catch (HoldfastException unfit) {
      throw new BadArguments("'" + actor + "' was not changed: its state does not fit " + record.getName()
          + ", or has more than that; mend it as a Map");
    }
  }

  void close() {
    List.copyOf(streams.open()).forEach(stream -> stream.fail(new Cancelled("the client was closed")));
  }
}
