/** The objects of this host, by name, and how they come from the log and go back to it. */
package io.holdfast.host.objects;
