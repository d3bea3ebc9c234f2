/** What the built-in types share: undoing a change, parts that end in time, and the limits of bulk operations. */
package io.holdfast.types.state;
