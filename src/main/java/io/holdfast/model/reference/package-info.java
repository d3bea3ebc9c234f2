/**
 * What hosts and clients agree on about objects that travel by reference. {@code RemoteTypes} says which types do, and
 * {@code ReferenceNames} how they look on the wire.
 *
 * <p>Conversions are shared by all clients and objects, and Jackson calls some of them. So a {@code ProxyConversion}
 * finds out whom it works for from the {@code ReferenceScope} of its thread. Outside a scope it has no effects, which
 * lets the host try an overload or check a copy.
 *
 * <p><b>Values come first.</b> A method is read with references only if it cannot be read without them, and such an
 * overload loses against any other that fits. So an argument is copied wherever a copy will do.
 */
package io.holdfast.model.reference;
