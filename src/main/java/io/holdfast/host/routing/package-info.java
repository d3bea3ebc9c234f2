/** The way of each call from its entrance to its object, and the host's own operations. */
package io.holdfast.host.routing;
