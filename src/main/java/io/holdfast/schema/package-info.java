/**
 * The one reading of a class's schema. It knows nothing of Java's classes or of calls.
 *
 * <ul>
 *   <li><b>Schemas.</b> Each class has one JSON Schema, and one parser makes a sealed {@code Type} of it. One rule
 *       chooses the member of a union, and names the candidates if it cannot. One walk pairs each part of a value with
 *       its type. <b>Whatever reads values by their types is a subclass of it</b>. Start at {@code JavaSchemas},
 *       {@code TypeParser}, {@code Union} and {@code Walk}.
 *   <li><b>Other versions.</b> Wherever a value is read, also a kept answer, it gets the names and defaults of the
 *       reading class. What does not fit is data, and one policy decides whether that declines, warns or passes. A
 *       {@code Conversion} then checks the types. Start at {@code Resolver}, {@code Misfit}, {@code ReadPolicy} and
 *       {@code KnownSchemas}.
 * </ul>
 */
package io.holdfast.schema;
