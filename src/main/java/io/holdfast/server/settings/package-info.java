/** What users configure, and how it is read and checked: settings, addresses, keys and declarations. */
package io.holdfast.server.settings;
