/** What travels with a call: its author, key and trace, and the names of its actor and its arguments. */
package io.holdfast.model.call;
