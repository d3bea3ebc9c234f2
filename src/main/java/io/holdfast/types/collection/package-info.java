/** The types that contain values: list, array, dict, set, namespace and value, and calls on values inside them. */
package io.holdfast.types.collection;
