/** The declarations of the built-in types, and their options. {@link io.holdfast.types.BuiltInTypes} is the table. */
package io.holdfast.types;
