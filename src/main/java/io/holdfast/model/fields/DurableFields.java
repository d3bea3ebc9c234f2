package io.holdfast.model.fields;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.model.StateModel;
import io.holdfast.model.fields.FieldChoice.Declaration;
import io.holdfast.model.fields.FieldLayout.Refused;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.EncodedEntries;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.ValueJson;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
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
  private final InstanceFactory factory; // null if it is unknown
  private final Object proxy; // null unless calls reach the instance through one
  private final FieldDoubts doubts;
  private FactoryObjects made;
  private boolean isFactoryChecked;
  private byte[] last; // the JSON that is stored; null for none
  private int objects = 4; // in that state

  /**
   * Looks at an instance that its factory has just made.
   *
   * @throws UnfitField if no state of this instance could be stored
   */
  public DurableFields(Object instance, FieldChoice choice) {
    this(instance, choice, null, null);
  }

  /**
   * The same, and checks what the factory has not made for this instance alone.
   *
   * @param shared the layouts of the factory's other instances; null if it has no others
   */
  public DurableFields(Object given, FieldChoice choice, InstanceFactory factory, SharedLayouts shared) {
    Object instance = SpringProxies.targetOf(given);
    proxy = given == instance ? null : given;
    Class<?> root = instance.getClass();
    layouts = shared == null ? new FieldLayouts(root, choice, factory, false) : shared.of(root, choice, factory);
    this.factory = factory;
    beans = choice.beans();
    doubts = new FieldDoubts(root);
    constructors = new NestedConstructors(layouts);
    made = new FactoryObjects(instance, layouts, beans, null);
    Stream.of(Declaration.WITHOUT, Declaration.ONLY, Declaration.STORING, Declaration.REBUILDING)
        .forEach(each -> requireFields(root, each));
    if (made.root == null) {
      throw new UnfitField("is a " + root.getName() + ", " + (layouts.of(root) instanceof Refused refused
          ? refused.why() : "which cannot take a stored state") + "; keep the data in fields of a class of your own");
    } else if (shared != null && !layouts.common.isKnown) {
      factory.lookAtTwin(twin -> compareWith(SpringProxies.targetOf(twin)));
      layouts.common.isKnown = true;
    }
  }

  private void requireFields(Class<?> root, Declaration declaration) {
    for (String name : layouts.choice.named(declaration)) {
      if (!name.contains(".") && !(declaration == Declaration.STORING && name.equals(FieldChoice.INSTANCE))
          && Stream.<Class<?>>iterate(root, each -> !RemoteTypes.isOfJdk(each), Class::getSuperclass)
              .flatMap(each -> Stream.of(each.getDeclaredFields())).noneMatch(field -> field.getName().equals(name))) {
        throw new UnfitField("has no field '" + name + "'; correct the name in " + declaration.method() + "()");
      }
    }
  }

  /** Only a second instance shows what the factory gives to all of them. */
  private void compareWith(Object twin) {
    if (twin == made.root.object) {
      throw UnfitField.saying("its factory has returned the same instance twice; let it make a new one");
    }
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

  /** The paths of the fields that come from the factory. */
  public Set<String> leftOut() {
    return made.leftOut();
  }

  /**
   * Gives the instance a stored state. Call it at most once, before any of the instance's methods.
   *
   * @return the stored fields that the classes do not have. They stay in the state
   * @throws UnfitField if a field cannot take what is stored, or is in doubt; the instance is then of no use
   */
  public Set<String> restore(DictValue state) {
    last = ValueJson.toBytes(state);
    limitTo(Math.max(bytes.limit, last.length + StateModel.MOST_BYTES)); // it must open, also with new fields
    if (made.hasBeans) { // the state decides which of them are data
      made = new FactoryObjects(made.root.object, layouts, beans, state);
    }
    layouts.doubts = doubts;
    checkFactory();
    Set<String> unknown;
    try {
      unknown = new FieldReader(layouts, made, constructors, memory).readInstance(state, factory);
    } catch (StackOverflowError e) {
      throw new UnfitField("has stored objects that are nested too deep to be read in the present order of the fields; "
          + "declare the fields in their earlier order");
    }
    if (!doubts.isEmpty()) {
      changed(); // which refuses, and names those of the classes too
    }
    return unknown;
  }

  private void checkFactory() {
    if (!isFactoryChecked) {
      isFactoryChecked = true;
      new FactoryDoubts(layouts, made).find();
    }
  }

  /**
   * Call it when the hook has run after a restore. That may have given keys the fields by which they are placed.
   *
   * @throws UnfitField as {@link #restore} does
   */
  public void hookHasRun() {
    layouts.doubts = doubts;
    memory.awaitingHook.forEach(each -> each.doubt(((ItemsToFill) each.collection()).asItIs().finish(), layouts));
    memory.awaitingHook.clear();
    doubts.refuse();
  }

  /**
   * Reads the fields.
   *
   * @return null if the state is the one that was last returned or restored
   * @throws UnfitField if a copy may differ, or is too large
   */
  public DictValue changed() {
    layouts.doubts = doubts;
    checkFactory();
    SpringProxies.checkedTargetOf(proxy);
    try {
      while (!write()) {
        // The pass has learnt something, such as that an object is reachable twice.
      }
    } catch (UnfitField unfit) {
      if (doubts.isEmpty() || unfit.isTooLarge()) {
        throw unfit;
      }
      doubts.add(unfit);
    }
    BeanData.check(made, layouts);
    doubts.refuse();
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
