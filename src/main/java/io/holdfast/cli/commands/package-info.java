/** The commands that call a host or work on its files, and those that run a worker or the demo. */
package io.holdfast.cli.commands;
