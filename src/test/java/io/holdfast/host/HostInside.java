package io.holdfast.host;

import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.host.objects.Partitions;
import io.holdfast.host.session.Ledgers;

/** Gives tests in other packages the parts of a host. */
public final class HostInside {
  private HostInside() {
  }

  public static Partitions partitions(Host host) {
    return host.parts.partitions;
  }

  public static Ledgers ledgers(Host host) {
    return host.parts.ledgers;
  }

  public static OnDemandObjects extension(Host host) {
    return host.parts.extension;
  }

  public static HostOptions options(Host host) {
    return host.parts.options;
  }
}
