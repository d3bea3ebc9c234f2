/** Connects {@code holdfast preflight} to a host's data, and to a Python module. */
package io.holdfast.cli.preflight;
