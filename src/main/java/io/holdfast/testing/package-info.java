/**
 * {@code DurableKit}, with which users test their own classes. Its work starts at {@code RestoreCheck}.
 *
 * <p>A {@code KitScript} has the calls, and a {@code KitInstance} makes them on one instance. {@code Comparison} runs
 * the script on local and on restored instances, first in the test's JVM and then in a {@code NewJvm}.
 *
 * <p>States are written and read by the code of a host. But {@code FieldPicture} looks at the fields by itself, so it
 * also sees what that code has overlooked.
 *
 * <p>{@code KeysKit} tests several keys together. Each {@code KeysRun} has a {@code KitTable}, as {@code ActorKit} has.
 */
package io.holdfast.testing;
