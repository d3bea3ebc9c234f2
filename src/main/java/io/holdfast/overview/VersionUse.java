package io.holdfast.overview;

/**
 * The actors of one type that {@code holdfast migrate} has yet to convert.
 *
 * @param version in which the type stores states and entries
 * @param downgraded whether {@code holdfast migrate --to} has chosen that version. Otherwise it is that of the class
 * @param otherStates how many states have another version
 * @param otherEntries how many actors may have entries of another version
 */
public record VersionUse(long version, boolean downgraded, long otherStates, long otherEntries) {
  VersionUse plus(VersionUse other) {
    return new VersionUse(Math.max(version, other.version), downgraded || other.downgraded,
        otherStates + other.otherStates, otherEntries + other.otherEntries);
  }
}
