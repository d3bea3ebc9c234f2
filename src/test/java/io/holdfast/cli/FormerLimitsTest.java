package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.BridgeOptions;
import io.holdfast.journal.JournalOptions;
import io.holdfast.object.ObjectLimits;
import io.holdfast.python.PythonOptions;
import io.holdfast.server.settings.FormerLimits;
import io.holdfast.server.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Limits that only version 0.1 had as settings. {@code ReleasedClusterIT} starts a host with one. */
class FormerLimitsTest {
  @TempDir
  Path directory;

  private Settings read(String configuration) throws Exception {
    return Settings.ofFile(Files.writeString(directory.resolve("h.json"), configuration), "h.json");
  }

  @Test
  void eachOneStillApplies() throws Exception {
    Settings settings = read("""
        {"journal": {"snapshotRecords": 1, "waitingBytes": 2, "reserveBytes": 0},
         "limits": {"answersPerSession": 4, "historyFacts": 5, "historyBytes": 6, "stateBytes": 7,
           "bridge": {"strangers": 8, "handshakeMs": 9, "owedBytes": 10, "stallMs": 11, "registrations": 5000,
             "unanswered": 13},
           "python": {"strangers": 14, "handshakeMs": 15, "stallMs": 16}}}
        """);
    assertThat(settings.problems()).isEmpty();
    assertThat(settings.warnings()).singleElement().asString().contains("still apply", "limits.stateBytes");
    FormerLimits limits = settings.formerLimits();
    assertThat(limits.applyTo(new JournalOptions(directory)))
        .extracting("snapshotRecords", "waitingBytes", "reserveBytes").containsExactly(1L, 2L, 0L);
    assertThat(limits.applyTo(new ObjectLimits()))
        .extracting("answersPerSession", "historyFacts", "historyBytes", "stateBytes").containsExactly(4, 5, 6, 7);
    assertThat(limits.applyTo(new BridgeOptions(new byte[] {1})))
        .extracting("strangers", "handshakeMs", "owedBytes", "stallMs", "registrations", "unanswered")
        .containsExactly(8, 9L, 10, 11L, 5000, 13);
    assertThat(limits.applyTo(new PythonOptions(new byte[] {1})))
        .extracting("strangers", "handshakeMs", "stallMs").containsExactly(14, 15L, 16L);
  }

  @Test
  void aWrongValueIsAnError() throws Exception {
    assertThat(read("{\"limits\": {\"stateBytes\": 0, \"bridge\": {\"unanswered\": \"many\"}}}").problems())
        .satisfiesExactly(problem -> assertThat(problem).hasMessageContaining("h.json: limits.stateBytes"),
            problem -> assertThat(problem).hasMessageContaining("from 1 to 10000000"));
  }
}
