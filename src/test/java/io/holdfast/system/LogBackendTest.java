package io.holdfast.system;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.BasicConfigurator;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import org.junit.jupiter.api.Test;

class LogBackendTest {
  private static final String LIBRARY = "org.apache.ratis";

  private final LoggerContext logs = new LoggerContext();

  private Level levelAfterQuietening() {
    LogBackend.Logback.quieten(logs, LIBRARY);
    return logs.getLogger(LIBRARY).getEffectiveLevel();
  }

  private void useFallback() {
    BasicConfigurator fallback = new BasicConfigurator();
    fallback.setContext(logs);
    fallback.configure(logs);
  }

  @Test
  void aProgramWithoutAConfigurationGetsOnlyErrors() {
    useFallback();
    assertThat(levelAfterQuietening()).isEqualTo(Level.ERROR);
  }

  @Test
  void aLevelThatTheProgramHasChosenStays() {
    logs.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.DEBUG);
    assertThat(levelAfterQuietening()).isEqualTo(Level.DEBUG);
    useFallback();
    logs.getLogger(LIBRARY).setLevel(Level.INFO);
    assertThat(levelAfterQuietening()).isEqualTo(Level.INFO);
  }
}
