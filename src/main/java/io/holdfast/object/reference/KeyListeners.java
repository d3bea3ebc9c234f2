package io.holdfast.object.reference;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.object.Clock;
import io.holdfast.object.reference.Mailbox.Registration;
import io.holdfast.value.RefValue;
import io.holdfast.value.References;
import io.holdfast.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The listeners of one loaded key of {@code perKey}. Its instances come and go, and it may have none, so the stored
 * state decides which listeners continue. Call it on the key's loop; its scopes are thread-safe.
 */
@ApiStatus.Internal
public final class KeyListeners {
  /** After a call, so that a busy key reads its state for this only now and then. */
  private static final long REVIEW_MS = 5_000;

  public final InstanceReferences references;
  private final ReferenceOwner owner;
  private final ListenerTable table;
  private final Supplier<Value> state;
  private Clock.Timer review; // null unless one is planned
  // guarded by the table
  private long instances; // that have ended
  private Set<RefValue> unclaimed; // what the state had at the load, and no instance has asked for; null before that
  private Map<RefValue, RemoteListener> waiting = new HashMap<>(); // for the next instance, by their stored forms
  private final Set<RemoteListener> passed = new HashSet<>(); // by the running call

  /** @param state gives the stored state; null if there is none */
  public KeyListeners(ReferenceOwner owner, TypeModel model, Supplier<Object> instance, Supplier<Value> state) {
    this.owner = owner;
    this.state = state;
    references = new InstanceReferences(owner, model, instance, InstanceReferences.ChildRule.REFUSE);
    table = references.listeners;
    table.isOfKey = true;
    table.holdEvents(() -> {
      if (!owner.isInCall()) { // a callback has sent them, and only a turn finds out what else it has done
        askForSweep();
      }
    });
  }

  /** Whether the reference becomes a listener, and not a proxy, where this type is declared. */
  public static boolean isListener(RefValue reference, JavaType type) {
    return InstanceScope.listens(reference, type);
  }

  /** As {@link InstanceReferences#answers}. The first call after a load takes over the stored listeners. */
  public boolean answers(Call call) {
    if (unclaimed == null) {
      synchronized (table) {
        unclaimed = referencesIn(state.get());
        unclaimed.stream().filter(ReferenceNames::isListener).toList().forEach(this::restored);
      }
      settle();
    }
    return references.answers(call);
  }

  /** The events so far leave when the turns so far are durable. Those of a transaction wait for its end. */
  private void settle() {
    if (owner.isInTransaction()) {
      table.callBegins();
    } else {
      table.settle();
    }
  }

  private static Set<RefValue> referencesIn(Value state) {
    Set<RefValue> all = new LinkedHashSet<>();
    References.in(state, all::add);
    return all;
  }

  /** Resolves the listeners in a call of the present instance, or in its state if the call is null. */
  public ReferenceScope scopeOf(Call call) {
    long own = instances;
    return new ReferenceScope() {
      @Override
      public Object resolve(RefValue reference, JavaType type) {
        synchronized (table) {
          if (own != instances) { // its thread has outlived the call
            throw new Unavailable("the instance of '" + owner.reference().name() + "' has ended");
          }
          return call == null ? restored(reference).as(type)
              : passed(references.scopeOf(call).resolve(reference, type));
        }
      }
    };
  }

  private Object passed(Object proxy) {
    RemoteListener listener = RemoteListener.behind(proxy);
    if (listener != null) {
      passed.add(listener);
      table.registrationOf(listener).kept = listener; // a removal may be taken back
    }
    return proxy;
  }

  private RemoteListener restored(RefValue stored) {
    RemoteListener listener = waiting.get(stored);
    if (listener == null && !stored.equals(RemoteListener.ENDED) && unclaimed.remove(stored)) {
      listener = table.restored(stored);
      table.registrationOf(listener).kept = listener;
      table.keepEvents(table.eventsSoFar()); // it has missed events, even if this call fails
      waiting.put(stored, listener);
    } else if (listener == null) {
      RemoteListener ended = RemoteListener.inactive(stored, waiting);
      owner.host().run(() -> references.ended.add(ended));
      return ended;
    }
    return listener;
  }

  /**
   * Resolves the listeners in a state that is to replace the present one, as in a revert. Those that the present one
   * lacks are stored as ended.
   */
  public static ReferenceScope scopeOfCopy(Value present) {
    Set<RefValue> named = referencesIn(present);
    Map<RefValue, RemoteListener> known = new HashMap<>();
    return new ReferenceScope() {
      @Override
      public Object resolve(RefValue reference, JavaType type) {
        RemoteListener listener = RemoteListener.inactive(reference, known);
        listener.isForgotten = !named.contains(reference);
        return listener.as(type);
      }
    };
  }

  /** The operation that removes ended listeners, if the call means that; else null. */
  public OperationModel operationOf(Call call) {
    return call.operation().equals(ReferenceNames.SWEEP) ? references.operationOf(call) : null;
  }

  /** The object that has the method of this call. Callable from any thread. */
  public Object targetOf(Call call, Object instance) {
    return call.operation().equals(ReferenceNames.SWEEP) ? references.choresOf(instance, null) : instance;
  }

  /** Returns true if the call is a sweep, which a key without a state and an instance has no use for. */
  public boolean skipsSweep(Call call) {
    boolean isSweep = call.operation().equals(ReferenceNames.SWEEP);
    if (isSweep) {
      references.ended.forget();
    }
    return isSweep;
  }

  private void askForSweep() {
    references.ended.add(new RemoteListener(null, 0, RemoteListener.ENDED)); // no instance has it
  }

  /** A call has ended, and its instance continues. Its events leave when its turn is durable. */
  public void callEnds(boolean tookEffect) {
    synchronized (table) {
      if (tookEffect) {
        waiting = waiting.isEmpty() ? waiting : new HashMap<>();
      } else {
        table.takeBack();
      }
      passed.clear();
      settle();
    }
    if (review == null && table.isInUse()) {
      review = owner.host().clock().after(REVIEW_MS, this::review);
    }
  }

  /** The events that the transaction has not taken back leave when its record is durable. */
  public void afterTransaction() {
    table.eventsAreStored(table.firstOfCall());
  }

  /** A class may let go of a listener in any method, and such a listener must not keep the key in the heap. */
  private void review() {
    review = owner.isInCall() ? owner.host().clock().after(REVIEW_MS, this::review) : null;
    if (review != null) {
      return;
    }
    Set<RefValue> named = referencesIn(state.get());
    synchronized (table) {
      for (RemoteListener each : table.listeners()) {
        Registration known = table.registrationOf(each);
        known.kept = named.contains(each.stored) ? each : null; // a field that is not stored may still have it
        if (known.kept == null && known.additions == 0) {
          table.letGo(each, false);
        }
      }
      settle();
    }
  }

  /** The instance has ended, and so do its unstored events, and the listeners that the stored state does not name. */
  public void leaveInstance() {
    Set<RefValue> named = referencesIn(state.get());
    synchronized (table) {
      instances++;
      table.takeBack();
      waiting = new HashMap<>();
      for (RemoteListener each : table.listeners()) {
        if (named.remove(each.stored)) {
          waiting.put(each.stored, table.replace(each));
        } else { // a caller knows that it has removed a listener, or has failed to add it
          table.letGo(each, table.registrationOf(each).additions > (passed.contains(each) ? 1 : 0));
        }
      }
      unclaimed = unclaimed == null ? null : new HashSet<>(unclaimed.stream().filter(named::contains).toList());
      passed.clear();
      settle();
    }
    references.ended.forget(); // the next instance finds them in the state
    if (references.ended.isPlanned() && !named.isEmpty() || named.stream().anyMatch(ReferenceNames::isListener)) {
      askForSweep();
    }
  }

  /** Whether a listener would notice if the key left the heap. */
  public boolean areInUse() {
    return table.isInUse() || references.ended.isPlanned();
  }

  /** The key was dropped, or has left the heap or this host. */
  public void end(HoldfastException why) {
    if (review != null) {
      review.stop();
    }
    references.end(why);
  }
}
