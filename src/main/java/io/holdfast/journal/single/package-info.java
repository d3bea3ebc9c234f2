/** The log of a host that is alone. Ratis reads it at the start; then Holdfast writes it. */
package io.holdfast.journal.single;
