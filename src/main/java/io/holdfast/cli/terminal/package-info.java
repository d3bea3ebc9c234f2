/** What all commands share: the terminal, exit codes, errors of usage, and tables. */
package io.holdfast.cli.terminal;
