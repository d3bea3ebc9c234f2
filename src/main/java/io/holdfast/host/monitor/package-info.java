/** What a host shows of itself, and how it watches its memory. */
package io.holdfast.host.monitor;
