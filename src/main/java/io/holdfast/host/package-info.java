/**
 * The host of a JVM and its options. {@link io.holdfast.host.Host} is the way in. It is made of the parts that the
 * sub-packages have.
 */
package io.holdfast.host;
