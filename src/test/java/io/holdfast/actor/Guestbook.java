package io.holdfast.actor;

import io.holdfast.model.ChangesTo;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** An actor with entries of both kinds of keys, for the tests that see them from outside. */
@SharedType("guestbook")
public interface Guestbook {
  String CHANGES = "guestbook-changes";

  /** It never changes, so only the entries do. */
  record Cover(String title) {
  }

  record Greeting(String text, long line) {
  }

  /** Writes the text into so many lines. */
  Future<Void> write(long first, int count, String text);

  Future<Void> sign(String guest);

  /** Removes the guest, and all lines. */
  Future<Void> expel(String guest);

  class GuestbookActor extends Actor<Cover> implements Guestbook {
    private final Entries<Long, Greeting> lines = entries("lines", Long.class, Greeting.class);
    private final Entries<String, Boolean> guests = entries("guests", String.class, Boolean.class);

    @Override
    protected Cover initial() {
      return new Cover("Welcome");
    }

    @Override
    public Future<Void> write(long first, int count, String text) {
      for (int i = 0; i < count; i++) {
        lines.put(first + i, new Greeting(text, first + i));
      }
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> sign(String guest) {
      guests.put(guest, true);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> expel(String guest) {
      guests.remove(guest);
      lines.clear();
      return Future.succeededFuture();
    }
  }

  @ChangesTo(CHANGES)
  final class FedGuestbookActor extends GuestbookActor {
  }
}
