/** The annotations that only Holdfast's own types and facts use. */
package io.holdfast.model.marks;
