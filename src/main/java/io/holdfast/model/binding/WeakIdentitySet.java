package io.holdfast.model.binding;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A set that compares by identity and keeps none of its members alive. Thread-safe. */
final class WeakIdentitySet {
  private final Set<WeakMember> members = ConcurrentHashMap.newKeySet();
  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

  void add(Object object) {
    removeCollected();
    members.add(new WeakMember(object, collected));
  }

  void remove(Object object) {
    removeCollected();
    members.remove(new WeakMember(object, null));
  }

  boolean contains(Object object) {
    return members.contains(new WeakMember(object, null));
  }

  private void removeCollected() {
    for (Object gone = collected.poll(); gone != null; gone = collected.poll()) {
      members.remove(gone);
    }
  }

  private static final class WeakMember extends WeakReference<Object> {
    private final int hash;

    WeakMember(Object object, ReferenceQueue<Object> queue) {
      super(object, queue);
      hash = System.identityHashCode(object);
    }

    @Override
    public boolean equals(Object other) {
      return other == this || other instanceof WeakMember that && get() != null && get() == that.get();
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
