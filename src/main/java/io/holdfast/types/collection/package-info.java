/**
 * The types that contain values: list, array, dict, set, namespace and value, and calls on values inside them.
 *
 * <p><b>Values are immutable.</b> So an operation on a nested value ({@code NestedCall}) copies that value and each
 * container around it twice.
 */
package io.holdfast.types.collection;
