/** What {@code holdfast history} and {@code holdfast revert} do: read the past of actors, and undo a part of it. */
package io.holdfast.undo;
