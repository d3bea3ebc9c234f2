/** The sessions of clients: what the log says of them, and which connections use them. */
package io.holdfast.host.session;
