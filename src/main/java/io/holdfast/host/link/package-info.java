/** Calls and questions between two nodes, over a transport that may lose them. */
package io.holdfast.host.link;
