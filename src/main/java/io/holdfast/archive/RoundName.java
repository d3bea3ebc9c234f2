package io.holdfast.archive;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/** The name of the file that describes a {@link Round}. A listing alone so gives the times of all backups. */
@ApiStatus.Internal
public record RoundName(long number, long timeMs, String checksum) {
  static final String FOLDER = "rounds/";
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
      .withZone(ZoneOffset.UTC);
  private static final Pattern NAME = Pattern.compile(FOLDER + "(\\d{10})-([\\dT.]+Z)-(" + Digests.PATTERN
      + ")\\.json");

  /** Empty for a file that is not ours. */
  static Optional<RoundName> parse(String file) {
    Matcher name = NAME.matcher(file);
    try {
      return !name.matches() ? Optional.empty() : Optional.of(new RoundName(Long.parseLong(name.group(1)),
          Instant.from(TIME.parse(name.group(2))).toEpochMilli(), name.group(3)));
    } catch (DateTimeParseException notOurs) {
      return Optional.empty();
    }
  }

  /** What the name of a round with this number begins with. */
  static String prefix(long number) {
    return String.format(Locale.ROOT, "%s%010d-", FOLDER, number);
  }

  String file() {
    return prefix(number) + TIME.format(Instant.ofEpochMilli(timeMs)) + "-" + checksum + ".json";
  }

  /** The time as people read it, and may type it again. */
  public String time() {
    return Instant.ofEpochMilli(timeMs).toString();
  }
}
