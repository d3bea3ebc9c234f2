/** A whole host that is made from settings. Deploy it as a {@link io.holdfast.server.HostVerticle}. */
package io.holdfast.server;
