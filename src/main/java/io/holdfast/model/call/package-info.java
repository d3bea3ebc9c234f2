/**
 * What travels with a call: its author, key and trace, and the names of its actor and its arguments.
 *
 * <p><b>Calls that wait.</b> The stored list of arguments ends with the names of the parameters. Users' code never sees
 * that item. Start at {@code ParameterNames} and {@code CallVersions}.
 */
package io.holdfast.model.call;
