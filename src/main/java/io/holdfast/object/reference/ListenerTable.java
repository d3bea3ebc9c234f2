package io.holdfast.object.reference;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import io.holdfast.model.ClientId;
import io.holdfast.model.call.Sender;
import io.holdfast.model.reference.ListenerType;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.object.ObjectEnvironment;
import io.holdfast.overview.Loss;
import io.holdfast.value.RefValue;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listeners of one instance, and the events that wait for them. Thread-safe, unless a method says otherwise. */
final class ListenerTable {
  static final int MOST = 100_000;
  static final int MOST_OF_CLIENT = 25_000;
  static final long MAILBOX_BYTES = 16 << 20;
  static final long MOST_BYTES = 64 << 20;
  private static final Logger log = LoggerFactory.getLogger(ListenerTable.class);
  private static final long MAILBOX_BYTES_IF_SHORT = 64 << 10;
  /** How long the client of a restored listener has to come back. */
  private static final long COMEBACK_MS = 60_000;
  private static final int FEWEST_TO_PRUNE = 1_000;
  private static final Pattern REMOVES = Pattern.compile(
      "(remove|unsubscribe|unregister|deregister|unlisten|unwatch|detach|delete|leave|off)(_.*)?");

  final ReferenceOwner owner;
  long bytes; // this and the rest: guarded by this
  int count;
  long durableBelow;
  long sealedBelow; // these events get no more listeners, because they may leave or belong to an earlier call
  boolean continuesElsewhere;
  boolean isOfKey;
  private final EventWriter writer;
  private final Consumer<RemoteListener> sweep;
  private final Map<String, Mailbox> mailboxes = new LinkedHashMap<>();
  private Set<Mailbox> withNews = new LinkedHashSet<>();
  private long nextNumber;
  private long firstOfCall;
  private long storedBelow = Long.MAX_VALUE; // the events from this number on wait until the state is stored
  private Runnable askToStore; // null unless events wait for that
  private long dropped; // since the operator was told
  private int pruneAt = FEWEST_TO_PRUNE;
  private boolean willRelease;
  private boolean awaitsTurn;
  private boolean hasWarned;
  private boolean isOver;

  /** @param sweep gets each listener that has ended, on the object's context */
  ListenerTable(ReferenceOwner owner, ReferenceScope ofEvents, Consumer<RemoteListener> sweep) {
    this.owner = owner;
    this.sweep = sweep;
    writer = new EventWriter(ofEvents);
  }

  // ---------------------------------------------------------------- listeners come

  /** The listener that is an argument of this call of the instance or a child. */
  synchronized RemoteListener passedBy(Call call, Object target, RefValue reference) {
    String session = call.sender() instanceof Sender.Client ? call.caller().session() : null;
    RemoteListener listener;
    if (ReferenceNames.isListener(reference)) {
      long id = Long.parseLong(reference.name());
      Mailbox mailbox = mailboxOf(call);
      listener = register(mailbox, id, new RefValue(mailbox.key + "." + id, reference.type(), 0));
    } else {
      listener = register(mailboxOf(reference), 0, reference);
      if (session != null && PushedMailbox.isQueue(reference)) {
        listener.mailbox.endWith(session);
      }
    }
    Mailbox.Registration known = registrationOf(listener);
    String method = ReferenceNames.methodOf(call.operation());
    boolean isRemoval = owner.listenerRemoval().isRemoval(target, method);
    listener.passedTo(target, isRemoval);
    known.additions = Math.max(0, known.additions + (isRemoval || REMOVES.matcher(method).matches() ? -1 : 1));
    known.kept = known.additions > 0 ? listener : null;
    return listener;
  }

  /** The listener that a state has stored. What the earlier instance had not sent to it is lost. */
  synchronized RemoteListener restored(RefValue stored) {
    boolean isOfClient = ReferenceNames.isListener(stored);
    int dot = stored.name().lastIndexOf('.');
    long id = !isOfClient ? 0 : dot < 0 ? nextNumber : Long.parseLong(stored.name().substring(dot + 1));
    Mailbox mailbox = !isOfClient ? mailboxOf(stored)
        : mailboxes.computeIfAbsent(stored.name().substring(0, Math.max(0, dot)), this::awaitingClient);
    boolean isNew = !mailbox.registered.containsKey(id);
    boolean isInherited = !isNew && mailbox.registered.get(id).isOfEarlierInstance;
    RemoteListener listener = register(mailbox, id, stored);
    if (isNew || isInherited) {
      listener.restored();
      mailbox.registered.get(id).additions = 1;
    }
    if (isNew) {
      add(listener, EventContent.GAP);
    }
    return listener;
  }

  /** @param client empty for listeners that had ended before */
  private Mailbox awaitingClient(String client) {
    Mailbox mailbox = new PolledMailbox(this, client);
    ObjectEnvironment host = owner.host();
    host.sessions().reachable().onComplete(open -> host.run(() ->
        host.clock().after(client.isEmpty() ? 1 : COMEBACK_MS, () -> {
          if (isUnclaimed(mailbox)) {
            end(mailbox, new Unavailable("its client has not come back"));
          }
        })));
    return mailbox;
  }

  private synchronized boolean isUnclaimed(Mailbox mailbox) {
    return mailbox.session == null;
  }

  /** That of the call's client. */
  synchronized PolledMailbox mailboxOf(Call call) {
    String session = call.caller().session();
    if (!(call.sender() instanceof Sender.Client)) {
      throw new BadArguments("a listener needs a session, with which it ends; use a client, or pass a queue");
    } else if (isOver) {
      throw new Unavailable(call + " did not run: its instance has ended; try again");
    }
    Mailbox mailbox = mailboxes.computeIfAbsent(ClientId.of(session), client -> new PolledMailbox(this, client));
    mailbox.endWith(session);
    if (!mailbox.session.equals(session)) {
      throw new Denied("another client with listeners here has the same id; connect again");
    }
    return (PolledMailbox) mailbox;
  }

  private Mailbox mailboxOf(RefValue receiver) {
    return mailboxes.computeIfAbsent(receiver.name() + " " + receiver.incarnation(), key -> {
      requireRoom(null);
      return new PushedMailbox(this, key, receiver);
    });
  }

  private RemoteListener register(Mailbox mailbox, long id, RefValue stored) {
    Mailbox.Registration known = mailbox.registered.get(id);
    RemoteListener listener = known == null ? null : known.get();
    if (listener == null) {
      if (known == null || !known.isOfEarlierInstance) {
        requireRoom(mailbox);
      }
      listener = new RemoteListener(mailbox, id, stored);
      count += mailbox.registered.put(id, new Mailbox.Registration(listener)) == null ? 1 : 0;
    }
    if (count >= pruneAt) {
      prune();
    }
    return listener;
  }

  synchronized Mailbox.Registration registrationOf(RemoteListener listener) {
    return listener.mailbox.registered.get(listener.id.value());
  }

  /** Returns the listener that continues for this one in the next instance. */
  synchronized RemoteListener replace(RemoteListener former) {
    registrationOf(former).leaveInstance();
    RemoteListener next = restored(former.stored);
    registrationOf(next).kept = next;
    return next;
  }

  private void requireRoom(Mailbox mailbox) {
    if (isFull(mailbox)) {
      throw new TooLarge("the call did not run: '" + owner.reference().name() + "' has " + (count >= MOST
          ? MOST + " listeners" : MOST_OF_CLIENT + " listeners of this client") + ", the limit; remove some");
    }
  }

  private boolean isFull(Mailbox mailbox) {
    return count >= MOST || mailbox != null && mailbox.registered.size() >= MOST_OF_CLIENT;
  }

  /** How many more this session may add. */
  synchronized int room(String session) {
    Mailbox mailbox = mailboxes.get(ClientId.of(session));
    return Math.min(MOST - count, MOST_OF_CLIENT - (mailbox == null ? 0 : mailbox.registered.size()));
  }

  // ---------------------------------------------------------------- events

  /** Never throws and never waits, because the user's code is calling. */
  void emit(RemoteListener listener, ListenerType.ListenerMethod event, Object[] arguments) {
    if (listener.hasEnded()) {
      return;
    }
    try {
      EventContent content = writer.write(event, arguments);
      synchronized (this) {
        add(listener, content);
      }
    } catch (RuntimeException | StackOverflowError unfit) {
      cannotSend(listener, event.method(), unfit);
    }
  }

  private synchronized void cannotSend(RemoteListener listener, Method event, Throwable why) {
    add(listener, EventContent.GAP);
    owner.host().run(() -> reportDropped(1, "The arguments of " + event.getName() + " cannot be sent. The log says "
        + "why."));
    if (!hasWarned) {
      hasWarned = true;
      log.warn("'{}' cannot send the event {} to a listener: {}", owner.reference().name(), event.getName(),
          why.toString());
    }
  }

  private void add(RemoteListener listener, EventContent content) {
    Mailbox mailbox = listener.mailbox;
    long number = nextNumber++;
    if (mailbox.hasEnded || listener.isReplaced) {
      return;
    }
    if (!mailbox.add(number, listener, content)) {
      return; // the limits can wait for the next event, since a listener adds only a few bytes
    }
    if (mailbox.bytes > MAILBOX_BYTES_IF_SHORT) {
      dropped += mailbox.shrinkTo(owner.host().shortOfMemory() ? MAILBOX_BYTES_IF_SHORT : MAILBOX_BYTES);
    }
    if (bytes > MOST_BYTES) {
      shedSlowest();
    }
    withNews.add(mailbox);
    releaseSoon();
  }

  private void releaseSoon() {
    if (!willRelease) {
      willRelease = true;
      owner.host().run(this::release);
    }
  }

  /** Frees a good part at once, because it looks at every mailbox. */
  private void shedSlowest() {
    for (long most = MAILBOX_BYTES / 2; bytes > MOST_BYTES * 3 / 4; most /= 2) {
      for (Mailbox each : mailboxes.values()) {
        dropped += each.shrinkTo(most);
      }
    }
  }

  synchronized void callBegins() {
    firstOfCall = nextNumber;
    sealedBelow = nextNumber;
  }

  synchronized long firstOfCall() {
    return firstOfCall;
  }

  /** The changes of the latest call were taken back. */
  synchronized void takeBack() {
    withNews.forEach(each -> each.takeBack(firstOfCall));
  }

  synchronized void holdEvents(Runnable ask) {
    storedBelow = askToStore == null ? 0 : storedBelow;
    askToStore = ask;
  }

  synchronized long eventsSoFar() {
    sealedBelow = nextNumber;
    return nextNumber;
  }

  synchronized void eventsAreStored(long below) {
    if (below > storedBelow) {
      storedBelow = below;
      releaseSoon();
    }
  }

  /** The events so far are true, and leave when the turns so far are durable. */
  synchronized void settle() {
    callBegins();
    eventsAreStored(nextNumber);
  }

  synchronized void keepEvents(long below) {
    firstOfCall = below;
  }

  /**
   * Cuts the listeners off from an instance whose latest call was taken back. The mailboxes keep their events, and the
   * next instance finds there the listeners that its state names. On the object's context.
   */
  void leaveInstance() {
    List<Mailbox> all;
    synchronized (this) {
      all = List.copyOf(mailboxes.values());
      all.forEach(each -> each.registered.values().forEach(Mailbox.Registration::leaveInstance));
      takeBack(); // again, because another thread may have sent more
    }
    all.forEach(Mailbox::restart);
  }

  /** Lets the events of finished turns leave when those are durable. On the object's context. */
  private void release() {
    Set<Mailbox> due;
    long below;
    long lost;
    boolean isEarly;
    Runnable ask;
    synchronized (this) {
      ask = askToStore;
      below = ask != null ? storedBelow : owner.isInCall() ? firstOfCall : nextNumber;
      isEarly = below < nextNumber;
      sealedBelow = Math.max(sealedBelow, below);
      due = withNews;
      withNews = new LinkedHashSet<>(isEarly ? due : Set.of());
      lost = dropped;
      dropped = 0;
      willRelease = false;
    }
    writer.forget();
    if (lost > 0) {
      reportDropped(lost, "A listener is too far behind, and is told so. Let it work faster, or send fewer events.");
    }
    owner.durable().onSuccess(kept -> {
      synchronized (this) {
        durableBelow = Math.max(durableBelow, below);
      }
      due.forEach(Mailbox::deliver);
    });
    if (isEarly && ask != null) {
      ask.run();
    } else if (isEarly && !awaitsTurn) {
      awaitsTurn = true;
      owner.afterTurns(() -> {
        awaitsTurn = false;
        release();
      });
    }
  }

  /** On the object's context. */
  void reportDropped(long events, String why) {
    owner.host().lost(new Loss(owner.reference().name(), owner.reference().type(), Loss.Outcome.DROPPED, "events",
        events, 0, why));
  }

  // ---------------------------------------------------------------- listeners go

  /** Forgets those that the instance has let go of. */
  synchronized void prune() {
    for (Mailbox each : List.copyOf(mailboxes.values())) {
      if (each.prune() > 0 && each instanceof PushedMailbox) {
        remove(each);
      }
    }
    pruneAt = count + Math.max(FEWEST_TO_PRUNE, Math.max(count, mailboxes.size()) / 4);
  }

  /**
   * Every listener is kept alive, because the class may hold it weakly. This ends that for those that fill the limit
   * of this session, so that a collection finds the ones that the class has dropped.
   */
  synchronized void stopKeeping(String session) {
    mailboxes.values().stream().filter(each -> count >= MOST || each.key.equals(ClientId.of(session)))
        .forEach(each -> each.registered.values().forEach(known -> known.kept = null));
  }

  /** Ends a listener that its client no longer runs. On the object's context. */
  synchronized void abandon(Mailbox mailbox, long id) {
    Mailbox.Registration known = mailbox.registered.remove(id);
    RemoteListener listener = known == null ? null : known.get();
    count -= known == null ? 0 : 1;
    if (listener != null) {
      listener.isAbandoned = true;
      sweep.accept(listener);
    }
  }

  /**
   * Ends a listener that no instance has any more. Its receiver first gets the events so far. {@link #settle} follows.
   *
   * @param tells whether the receiver gets a notice
   */
  synchronized void letGo(RemoteListener listener, boolean tells) {
    Mailbox mailbox = listener.mailbox;
    mailbox.registered.remove(listener.id.value()).leaveInstance();
    count--;
    mailbox.farewellBelow = ++nextNumber;
    mailbox.owesNotice |= tells;
    withNews.add(mailbox);
  }

  synchronized List<RemoteListener> listeners() {
    return mailboxes.values().stream().flatMap(each -> each.registered.values().stream())
        .map(Mailbox.Registration::get).filter(Objects::nonNull).toList();
  }

  synchronized boolean isInUse() {
    return !mailboxes.isEmpty() && mailboxes.values().stream().anyMatch(Mailbox::isInUse);
  }

  synchronized boolean remove(Mailbox mailbox) {
    if (!mailboxes.remove(mailbox.key, mailbox)) {
      return false;
    }
    mailbox.hasEnded = true;
    mailbox.confirm(Long.MAX_VALUE);
    count -= mailbox.registered.size();
    if (mailbox.session != null) {
      owner.host().sessions().delist(mailbox.session, mailbox);
    }
    return true;
  }

  /** On the object's context. */
  void end(Mailbox mailbox, HoldfastException why) {
    if (remove(mailbox)) {
      mailbox.ended(why);
      mailbox.registered.values().stream().map(Mailbox.Registration::get).filter(Objects::nonNull).forEach(sweep);
      mailbox.registered = Map.of(); // the instance may keep one of them for long
    }
  }

  /**
   * The instance has ended. On the object's context.
   *
   * @param areStored whether its successor gets the listeners with its state
   */
  void endAll(HoldfastException why, boolean areStored) {
    List<Mailbox> all;
    synchronized (this) {
      isOver = true;
      continuesElsewhere = areStored;
      all = List.copyOf(mailboxes.values());
    }
    all.forEach(each -> end(each, why));
  }

  /** How many each mailbox has. Without those that seem to be removed, since only a garbage collection would tell. */
  synchronized Map<Mailbox, Long> active() {
    prune();
    Map<Mailbox, Long> counts = new LinkedHashMap<>();
    mailboxes.values().forEach(mailbox -> mailbox.registered.values().stream().filter(each -> each.additions > 0)
        .forEach(each -> counts.merge(mailbox, 1L, Long::sum)));
    return counts;
  }
}
