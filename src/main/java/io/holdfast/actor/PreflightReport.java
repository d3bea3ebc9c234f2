package io.holdfast.actor;

import java.util.List;

/**
 * What {@link ActorKit#preflight} has found. Its {@code toString()} is the text that {@code holdfast preflight} prints.
 *
 * @param problems how many findings are certainly wrong
 * @param warnings how many look wrong, but may be meant
 * @param lines of the text, whose wording may change
 */
public record PreflightReport(int problems, int warnings, List<String> lines) {
  /** Returns true if there is no problem, warning or caution, so that the command would pass. */
  public boolean isClean() {
    return problems == 0 && warnings == 0 && cautions() == 0;
  }

  /** Counts the findings that a right class often has, too. */
  public int cautions() {
    return (int) lines.stream().filter(line -> line.matches("\\S+: caution: .*")).count();
  }

  @Override
  public String toString() {
    return String.join("\n", lines);
  }
}
