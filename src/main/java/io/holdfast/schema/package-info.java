/**
 * The one reading of a class's schema. {@code TypeParser} makes a {@code Type} of it, {@code Union} alone chooses among
 * members, and {@code Walk} pairs each part of a value with its type. It knows nothing of Java's classes or of calls.
 */
package io.holdfast.schema;
