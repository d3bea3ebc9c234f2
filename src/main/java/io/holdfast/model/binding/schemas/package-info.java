/**
 * Describes what Java's types are stored as, so that one version of a class can read the values of another. Start at
 * {@code JavaSchemas}.
 */
package io.holdfast.model.binding.schemas;
