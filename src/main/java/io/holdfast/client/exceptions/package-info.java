/** Turns a {@code Failed} back into an exception of the class that the object has thrown. */
package io.holdfast.client.exceptions;
