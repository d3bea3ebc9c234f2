package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.object.Expiry;
import io.holdfast.object.HostNotes;
import io.holdfast.object.ObjectType;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * The options of a {@code create} call. Those that every type has are handled by the host, the others by the type.
 *
 * @param given all options, as they are forwarded to another node
 * @param own the options of the type
 * @param ttlMs the time to live of a new object in milliseconds, or {@link #FOR_EVER}, also if it ends when idle
 * @param durable whether the object must survive a restart; empty if the caller did not say
 */
@ApiStatus.Internal
public record CreateOptions(DictValue given, DictValue own, long ttlMs, Optional<Boolean> durable) {
  public static final long FOR_EVER = 0;

  private static final StringValue DURABILITY = new StringValue("durability");
  private static final StringValue TTL = new StringValue("ttl_ms");
  private static final StringValue IDLE = new StringValue("ttl_idle");

  /**
   * @param type the name of the type, for messages
   * @throws BadArguments if {@code ttl_ms} or {@code durability} has a wrong value
   */
  public static CreateOptions of(String type, DictValue given) {
    Map<Value, Value> own = new LinkedHashMap<>(given.entries());
    Value durability = own.remove(DURABILITY);
    Value ttl = own.remove(TTL);
    own.remove(HostNotes.CREATOR);
    long ttlMs = FOR_EVER;
    if (ttl != null && !ttl.equals(Value.none())) {
      if (!(ttl instanceof IntValue whole)) {
        throw new BadArguments("the option 'ttl_ms' of type " + HoldfastException.shortened(type)
            + " must be a whole number of milliseconds, not " + ttl);
      }
      ttlMs = Expiry.checked(whole.value(), false).ttlMs();
    }
    Value idle = own.remove(IDLE);
    if (idle != null && !(idle instanceof BoolValue) || isIdle(given) && ttlMs == FOR_EVER) {
      throw new BadArguments("the option 'ttl_idle' is true or false, and true needs 'ttl_ms', the idle time");
    }
    return new CreateOptions(given, new DictValue(own), isIdle(given) ? FOR_EVER : ttlMs, durable(type, durability));
  }

  private static boolean isIdle(DictValue given) {
    return given.entries().get(IDLE) instanceof BoolValue idle && idle.truth();
  }

  /** The options of a new object, with the user who asks for it, and its idle time. */
  public DictValue withCreator(DictValue complete) {
    return HostNotes.with(HostNotes.with(complete, HostNotes.CREATOR, given.entries().get(HostNotes.CREATOR)),
        HostNotes.IDLE_TTL, isIdle(given) ? given.entries().get(TTL) : null);
  }

  private static Optional<Boolean> durable(String type, Value said) {
    if (said == null || said.equals(Value.none())) {
      return Optional.empty();
    }
    boolean journal = said.equals(Value.of(durability(true)));
    if (!journal && !said.equals(Value.of(durability(false)))) {
      throw new BadArguments("the option 'durability' of type " + HoldfastException.shortened(type)
          + " must be 'journal' or 'memory', not " + said);
    }
    return Optional.of(journal);
  }

  /** The value of the option that says it. */
  public static String durability(boolean durable) {
    return durable ? "journal" : "memory";
  }

  /**
   * For a new named object on a host with a journal. A declared type that cannot last has itself chosen memory.
   *
   * @throws BadArguments if it would live in memory although nobody has said so
   */
  public void refuseUnchosenMemory(ObjectType type) {
    if (durable.isEmpty() && !type.canLast() && !type.isDeclared()) {
      throw new BadArguments("an object of the type " + type.name() + " would be lost with the host, because its "
          + "class has no state form. Implement StateForm, or deploy it with SharedVerticle.durable. To keep it only "
          + "in memory, give the option durability=memory");
    }
  }

  /**
   * Whether the journal keeps an object that is made now.
   *
   * @param named whether the object has a name
   * @param hasJournal whether the objects of this host can survive a restart
   * @throws BadArguments if the caller asked for a durable object and it cannot be one
   */
  public boolean lasts(ObjectType type, boolean named, boolean hasJournal) {
    if (!durable.orElse(false)) {
      return durable.isEmpty() && hasJournal && named && type.canLast();
    }
    String cannot = "durability=journal is not available for type " + type.name() + ": ";
    if (!hasJournal) {
      throw new BadArguments(cannot + "this host keeps all objects in memory. Start it with a journal (serve "
          + "without --in-memory and --cluster), or leave the option out");
    } else if (!named) {
      throw new BadArguments(cannot + "objects without a name live in memory. Give the object a name");
    } else if (!type.canLast() && type.isDeclared()) {
      throw new BadArguments(cannot + "its objects live in memory only. Leave the option out");
    } else if (!type.canLast()) {
      throw new BadArguments(cannot + "it has no state form. Implement StateForm in its class, or "
          + "leave the option out");
    }
    return true;
  }
}
