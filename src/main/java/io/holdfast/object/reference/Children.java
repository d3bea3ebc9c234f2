package io.holdfast.object.reference;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.ClientId;
import io.holdfast.model.TypeModel;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.object.session.UsingSessions;
import io.holdfast.value.RefValue;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The objects that one instance has returned by reference. Thread-safe. */
final class Children {
  static final int MOST = 100_000;
  static final int MOST_OF_CLIENT = 25_000;

  private final ReferenceOwner owner;
  private final Map<String, Integer> ofClients = new HashMap<>();
  private Map<String, Child> byId = new HashMap<>();
  private Map<Object, Child> byInstance = new IdentityHashMap<>(0);

  /** One of them. */
  static final class Child {
    final String id;
    final Object instance;
    final RefValue reference;
    /** The interfaces as which it has been returned. */
    final CopyOnWriteArrayList<TypeModel> models = new CopyOnWriteArrayList<>();
    private final String client;
    private final UsingSessions users = new UsingSessions();
    private long usedMs;
    private Set<RemoteListener> listeners = Set.of(); // that were passed to it; weak

    private Child(String id, Object instance, RefValue reference, String client) {
      this.id = id;
      this.instance = instance;
      this.reference = reference;
      this.client = client;
    }

    /** The first interface that has the method, or else the first of all. */
    TypeModel modelWith(String method) {
      return models.stream().filter(each -> each.find(method) != null).findFirst().orElse(models.get(0));
    }
  }

  Children(ReferenceOwner owner) {
    this.owner = owner;
  }

  /** @param session gets the reference, and a new child counts for its limit; null for nobody */
  synchronized RefValue export(Object instance, TypeModel model, String session) {
    String client = ClientId.of(session);
    Child child = byInstance.get(instance);
    if (child == null) {
      requireRoom(client);
      String id = owner.services().newId();
      RefValue parent = owner.reference();
      child = new Child(id, instance, new RefValue(ReferenceNames.ofChild(parent.name(), id), model.name(),
          parent.incarnation()), client);
      byId.put(id, child);
      byInstance.put(instance, child);
      ofClients.merge(client, 1, Integer::sum);
    }
    child.models.addIfAbsent(model);
    child.users.add(session, owner.host().sessions());
    child.usedMs = owner.host().clock().nowMs();
    return child.reference;
  }

  synchronized void requireRoom(String client) {
    boolean isFull = byId.size() >= MOST;
    if (isFull || !client.isEmpty() && ofClients.getOrDefault(client, 0) >= MOST_OF_CLIENT) {
      throw new TooLarge("'" + owner.reference().name() + "' has " + (isFull ? MOST + " children"
          : MOST_OF_CLIENT + " children for this client") + ", the limit; close or drop those that are not needed");
    }
  }

  /** Counts as a use. Returns null if the child has ended. */
  synchronized Child find(String id) {
    Child child = byId.get(id);
    if (child != null) {
      child.usedMs = owner.host().clock().nowMs();
    }
    return child;
  }

  Child require(String id) {
    Child child = find(id);
    if (child == null) {
      String parent = owner.reference().name();
      throw HoldfastException.about(ReferenceNames.ofChild(parent, id), true, new ObjectGone("this child of '" + parent
          + "' is gone: it was closed, or was idle for long, or its parent has restarted. Ask the parent again"));
    }
    return child;
  }

  synchronized void end(String id) {
    Child child = byId.remove(id);
    if (child != null) {
      byInstance.remove(child.instance);
      ofClients.computeIfPresent(child.client, (same, count) -> count == 1 ? null : count - 1);
    }
    if (byId.isEmpty()) { // tables never shrink
      byId = new HashMap<>();
      byInstance = new IdentityHashMap<>(0);
    }
  }

  /** The child is not idle while it may have this listener. */
  synchronized void passed(String id, RemoteListener listener) {
    Child child = byId.get(id);
    if (child != null) {
      child.listeners = child.listeners.isEmpty() ? Collections.newSetFromMap(new WeakHashMap<>(2)) : child.listeners;
      child.listeners.add(listener);
    }
  }

  /** The child is not idle while this session lives. */
  synchronized void calledBy(String id, String session) {
    Child child = byId.get(id);
    if (child != null) {
      child.users.add(session, owner.host().sessions());
    }
  }

  synchronized void endAll() {
    List.copyOf(byId.keySet()).forEach(this::end);
  }

  synchronized void endIdle(long sinceMs) {
    byId.values().stream().filter(each -> each.usedMs < sinceMs && !each.users.anyLives(owner.host().sessions()))
        .filter(each -> each.listeners.stream().allMatch(listener -> listener.hasEnded())).toList()
        .forEach(each -> end(each.id));
  }

  synchronized int size() {
    return byId.size();
  }
}
