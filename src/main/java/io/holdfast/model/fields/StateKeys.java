package io.holdfast.model.fields;

/** The keys of a stored state that are not the names of fields. They are a stored format, and must not change. */
final class StateKeys {
  /** The class of an object, unless its declaration says it. */
  static final String CLASS = "@class";
  /** The number of an object that is reachable twice. */
  static final String ID = "@id";
  /** A reference to the object with that number. */
  static final String SAME = "@same";
  /** At the top of the state: objects that were nested too deep to be written in their place. */
  static final String MORE = "@more";
  /** The object that the factory or a constructor has put into this field takes the contents. */
  static final String MADE = "@made";
  /** A reference to a dependency or function, by its path in what the factory makes. */
  static final String GIVEN = "@given";
  /** A reference to the value of a static final field. */
  static final String STATIC = "@static";
  /** The object was the value of this static final field, and is so again if that still has the same data. */
  static final String IS = "@is";
  /** In place of a field that was renamed: its present name, so that the earlier class finds the value. */
  static final String NOW = "@now";
  /** The comparator, capacity, access order or enum of a collection. */
  static final String RULE = "@rule";
  static final String ITEMS = "@items";
  static final String ENTRIES = "@entries";
  /** The contents of a scalar, or of a holder such as an {@code AtomicLong}. */
  static final String VALUE = "@value";
  /** As {@link #VALUE}, for a scalar that may have keys of its own. */
  static final String DATA = "@data";

  /** The interface of a proxy or listener, whose reference is its {@link #DATA}. */
  static final String PROXY = "@proxy";

  private StateKeys() {
  }
}
