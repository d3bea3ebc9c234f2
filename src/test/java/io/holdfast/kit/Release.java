package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The released versions, oldest first. See {@code src/test/released/README.md}. */
public enum Release {
  V0_1_FIRST("25e2062"),
  V0_1("970a4f76"),
  V0_2("6277ddce"),
  V0_3("2fe021ff"),
  V0_4("49d6d624"),
  V0_5("124251ae"),
  V0_6("7164afd0"),
  V0_7("bf0023e3"),
  V0_8("cdba6df2"),
  V0_9("bf7beee3");

  public static final Release LATEST = V0_9;
  public static final Path DIRECTORY = Path.of("src/test/released").toAbsolutePath();

  private final String commit;

  Release(String commit) {
    this.commit = commit;
  }

  public String commit() {
    return commit;
  }

  public Path file(String name) {
    return DIRECTORY.resolve(commit).resolve(name);
  }

  public boolean isAtLeast(Release other) {
    return compareTo(other) >= 0;
  }

  public void unpack(String archive, Path into) throws Exception {
    List<String> command = List.of("tar", "-xzf", file(archive).toString());
    assertThat(CommandRun.program(into, Map.of(), command).ended().code()).isZero();
  }

  /** The scripts that check the work which was pending in the data of this release. */
  public List<String> scriptsOfWork() {
    return Map.of(V0_3, "pending.py", V0_4, "clerks.py", V0_6, "dead_letters.py", V0_7, "couriers.py").entrySet()
        .stream().filter(since -> isAtLeast(since.getKey())).sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue).toList();
  }
}
