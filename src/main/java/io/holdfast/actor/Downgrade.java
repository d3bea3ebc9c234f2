package io.holdfast.actor;

/**
 * Lets a class of actors store its state as an earlier {@code @StateVersion} does, so that a deployment can be rolled
 * back. {@code holdfast migrate TYPE/ --to N} converts all states with it. From then on, it also converts the state
 * that each operation stores, and the next operation gets that state through {@code upgrade}.
 *
 * <pre>{@code
 * public Object downgrade(long version, State state) {
 *   if (version != 1) {
 *     throw new IllegalStateException("no downgrade to version " + version);
 *   }
 *   return new StateOfVersion1(state.funds());
 * }
 * }</pre>
 *
 * <p>Entries that have {@link Entries#upgradeWith} also need {@link Entries#downgradeWith}. Test both with {@link
 * ActorKit#migrateTo}.
 *
 * @param <S> the state of the actor
 */
public interface Downgrade<S extends Record> {
  /**
   * Converts a state. If this throws, the actor stays as it is, and an operation that changes it is {@code
   * Unavailable}.
   *
   * @param version the earlier version
   * @return a record with the components of that version, or a {@code Map} by their names in snake case
   */
  Object downgrade(long version, S state);
}
