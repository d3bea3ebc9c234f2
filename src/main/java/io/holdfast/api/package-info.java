/**
 * What programs in other languages see of a class of actors: its plain JSON, the JSON Schemas of that, and TypeScript.
 * All of it is derived from the class's one schema.
 */
@ApiStatus.Internal
package io.holdfast.api;

import org.jetbrains.annotations.ApiStatus;
