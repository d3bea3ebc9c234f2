/** Converts Java's objects to values and back, and describes their classes. Reflection and Jackson are here. */
package io.holdfast.model.binding;
