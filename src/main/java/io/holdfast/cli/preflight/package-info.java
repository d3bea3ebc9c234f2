/** The work of the command {@code preflight}: it holds new code against what a running host has stored. */
package io.holdfast.cli.preflight;
