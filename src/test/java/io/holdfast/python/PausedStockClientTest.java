package io.holdfast.python;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Linux resets a peer that has had no room for TCP_USER_TIMEOUT, although that peer answers. */
class PausedStockClientTest {
  @Test
  void theSystemWaitsAsLongAsAClientMayReadNothing() {
    PythonOptions options = new PythonOptions(new byte[] {1});
    assertThat((long) options.net().getTcpUserTimeout()).isEqualTo(options.stallMs);
    assertThat(options.setStallMs(120_000).net().getTcpUserTimeout()).isEqualTo(120_000);
    assertThat(options.setStallMs(Long.MAX_VALUE).net().getTcpUserTimeout()).isEqualTo(Integer.MAX_VALUE);
    assertThat(options.setStallMs(1).net().getTcpUserTimeout()).as("for a slow network").isEqualTo(30_000);
  }
}
