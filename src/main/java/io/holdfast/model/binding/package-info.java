/**
 * Converts Java's objects to values and back, and describes their classes. Reflection and Jackson are here. Start at
 * {@code Conversions}, which finds the {@code Conversion} of a type.
 *
 * <p>This package has the conversions of scalars and collections, and what all conversions share. Each of its
 * sub-packages may use those before it: {@code checks}, {@code beans}, {@code records}, {@code schemas}.
 */
package io.holdfast.model.binding;
