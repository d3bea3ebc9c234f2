package io.holdfast.model.fields;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.model.StateModel;
import io.holdfast.model.fields.FieldChoice.Declaration;
import io.holdfast.model.fields.FieldLayout.Refused;
import io.holdfast.value.DictValue;
import io.holdfast.value.EncodedEntries;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.ValueJson;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** The fields of one instance as its state. One thread uses it at a time. */
@ApiStatus.Internal
public final class DurableFields {
  /** The version of such a state. Those of a {@code StateForm} begin at 1. */
  public static final long VERSION = 0;
  /** A state is inside its fact, and a watcher gets that inside an answer. */
  private static final int DEPTH_AROUND = 8;

  private final FieldLayouts layouts;
  private final Map<String, Object> beans;
  private final NestedConstructors constructors;
  private final StateMemory memory = new StateMemory();
  private final Bytes bytes = new Bytes();
  private FactoryObjects made;
  private byte[] last; // the JSON that is stored; null for none
  private int objects = 4; // in that state

  /** As below, for a deployment that only leaves these fields out. */
  public DurableFields(Object instance, Set<String> without) {
    this(instance, FieldChoice.NONE.with(Declaration.WITHOUT, without.toArray(String[]::new)));
  }

  /**
   * Looks at an instance that its factory has just made.
   *
   * @throws UnfitField if no state of this instance could be stored
   */
  public DurableFields(Object instance, FieldChoice choice) {
    this(instance, choice, null);
  }

  /** The same with the layouts of other instances, unless those are null. */
  public DurableFields(Object instance, FieldChoice choice, SharedLayouts shared) {
    layouts = shared == null ? new FieldLayouts(instance.getClass(), choice, false)
        : shared.of(instance.getClass(), choice);
    beans = choice.beans();
    constructors = new NestedConstructors(layouts);
    made = new FactoryObjects(instance, layouts, beans, null);
    requireFields(instance.getClass(), choice.named(Declaration.WITHOUT), "without()");
    requireFields(instance.getClass(), choice.named(Declaration.ONLY), "only()");
    if (made.root == null) {
      throw new UnfitField("is a " + instance.getClass().getName() + ", " + (layouts.of(instance.getClass())
          instanceof Refused refused ? refused.why() : "which cannot take a stored state") + "; keep the data in "
          + "fields of a class of your own");
    }
  }

  private void requireFields(Class<?> root, Set<String> names, String option) {
    for (String name : names) {
      if (!name.contains(".") && !(layouts.of(root) instanceof ObjectLayout own
          && own.slots.stream().anyMatch(slot -> slot.name.equals(name)))) {
        throw new UnfitField("has no field '" + name + "'; correct the name in " + option);
      }
    }
  }

  /**
   * Tells the shared layouts which objects this instance has in common with another that the factory has just made.
   * Call it before the first restore with those layouts.
   */
  public void compareWith(Object twin) {
    FactoryObjects other = new FactoryObjects(twin, layouts, beans, null);
    if (other.root != null) {
      layouts.common.find(made.root, other.root);
      made = new FactoryObjects(made.root.object, layouts, beans, null);
    }
  }

  /** Sets how many bytes of JSON {@link #changed} accepts, in place of {@link StateModel#MOST_BYTES}. */
  public void limitTo(int mostBytes) {
    bytes.limit = mostBytes;
  }

  /**
   * Where a copy may differ, each with the path of a field and a remedy, as in "its field index is transient…". The
   * set grows as states are written and restored.
   */
  public Set<String> warnings() {
    return layouts.warnings.texts();
  }

  /** The classes whose fields the states have held so far, in the order in which they were met. */
  public List<Class<?>> classes() {
    return layouts.classes;
  }

  /** The paths of the fields that come from the factory. */
  public Set<String> leftOut() {
    return made.leftOut();
  }

  /**
   * Gives the instance a stored state. Call it at most once, before any of the instance's methods.
   *
   * @return the stored fields that the classes do not have. They stay in the state
   * @throws UnfitField if a field cannot take what is stored; the instance is then of no use
   */
  public Set<String> restore(DictValue state) {
    last = ValueJson.toBytes(state);
    limitTo(Math.max(bytes.limit, last.length + StateModel.MOST_BYTES)); // it must open, also with new fields
    if (made.hasBeans) { // the state decides which of them are data
      made = new FactoryObjects(made.root.object, layouts, beans, state);
    }
    try {
      return new FieldReader(layouts, made, constructors, memory).readInstance(state);
    } catch (StackOverflowError e) {
      throw new UnfitField("has stored objects that are nested too deep to be read in the present order of the fields; "
          + "declare the fields in their earlier order");
    }
  }

  /**
   * Call it when the hook has run after a restore. That may have given keys the fields by which they are placed.
   *
   * @throws UnfitField as {@link #restore} does
   */
  public void hookHasRun() {
    for (Keyed.Unfinished each : memory.awaitingHook) {
      String warning = ((ItemsToFill) each.collection()).asItIs().finish();
      if (warning != null) {
        layouts.warnings.add(UnfitField.doubt(each.path(), warning).at(each.path()));
      }
    }
    memory.awaitingHook.clear();
  }

  /**
   * Reads the fields.
   *
   * @return null if the state is the one that was last returned or restored
   * @throws UnfitField if a copy would differ, or is too large
   */
  public DictValue changed() {
    while (!write()) {
      // The pass has learnt something, such as that an object is reachable twice.
    }
    if (last != null && Arrays.equals(last, 0, last.length, bytes.all, 0, bytes.length)) {
      return null;
    }
    last = bytes.copy();
    return EncodedEntries.dict(last, DEPTH_AROUND);
  }

  /** Returns false if the JSON is of no use. */
  private boolean write() {
    bytes.length = 0;
    try (JsonGenerator out = ValueJson.FACTORY.createGenerator(bytes, JsonEncoding.UTF8)) {
      FieldWriter writer = new FieldWriter(layouts, made, constructors, memory, out, objects);
      boolean isWhole = writer.writeInstance();
      objects = writer.objects();
      return isWhole;
    } catch (UnfitField unfit) {
      if (unfit.subject() == null) {
        throw unfit;
      }
      layouts.warnings.add(unfit);
      return false;
    } catch (MalformedValue beyondLimits) {
      throw new UnfitField("has a value that cannot be stored: " + beyondLimits.getMessage());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Stops a writer soon after the limit, however large the state is. */
  private static final class Bytes extends OutputStream {
    private byte[] all = new byte[64];
    private int length;
    private int limit = StateModel.MOST_BYTES;

    @Override
    public void write(int octet) {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int count) {
      if (length + count > limit) {
        throw new UnfitField("has more than " + limit + " bytes as JSON, the limit", true);
      } else if (length + count > all.length) {
        all = Arrays.copyOf(all, Math.min(limit, 2 * (length + count)));
      }
      System.arraycopy(source, offset, all, length, count);
      length += count;
    }

    byte[] copy() {
      return Arrays.copyOf(all, length);
    }
  }
}
