/**
 * Keeps a part of an object's state in scratch files. {@code Pager} moves pages of consecutive facts, and {@code
 * FactSpill} moves single facts.
 *
 * <p>An operation reads what it needs before it changes anything. If that is on disk, it ends with a {@code PageFault},
 * and runs again from its beginning.
 */
package io.holdfast.object.paging;
