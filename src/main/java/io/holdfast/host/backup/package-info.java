/** Backups, exports and imports of the durable objects. */
package io.holdfast.host.backup;
