/** The log of a host that is alone. It has Ratis's format, but Holdfast reads and writes it. */
package io.holdfast.journal.single;
