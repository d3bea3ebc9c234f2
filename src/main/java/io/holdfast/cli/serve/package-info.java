/** The command {@code serve}: it starts a host from its settings, reloads them, and stops it. */
package io.holdfast.cli.serve;
