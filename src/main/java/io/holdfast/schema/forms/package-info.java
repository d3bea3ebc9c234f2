/** The forms of a typed value: what callers write, what they are shown, and the one by which values are compared. */
package io.holdfast.schema.forms;
