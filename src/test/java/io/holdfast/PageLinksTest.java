package io.holdfast;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Directories;
import io.holdfast.kit.Portable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Readers of the manual find what its links promise. */
class PageLinksTest {
  private static final Path README = Path.of("README.md");
  private static final Path MANUAL = Path.of("docs");
  private static final Path INDEX = MANUAL.resolve("README.md");
  private static final List<Path> ROOTS = List.of(MANUAL, Path.of("examples"), Path.of("clients"), Path.of("bench"),
      Path.of("src/test/released"));
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
  private static final Pattern ELSEWHERE = Pattern.compile("[a-z]+:.*");
  /** A page, with a heading in quotes before or after it. */
  private static final Pattern NAMED_PAGE =
      Pattern.compile("(?:'([^'\\n]+)' in )?\\b(docs/[a-z/-]+\\.md)(?:, ['\"]([A-Z][^'\"\\n]+)['\"])?");
  private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} (.*)$");

  private final Map<Path, Set<String>> knownAnchors = new HashMap<>();

  private static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>(List.of(README, Path.of("CONTRIBUTING.md"), Path.of("CHANGELOG.md")));
    for (Path root : ROOTS) {
      Directories.walk(root)
          .filter(file -> file.toString().endsWith(".md") && !file.toString().contains("node_modules"))
          .forEach(pages::add);
    }
    return pages;
  }

  private static String withoutPrograms(Path page) throws IOException {
    return Files.readString(page).replaceAll("(?ms)^ *```.*?^ *```", "");
  }

  private static List<String> links(Path page) throws IOException {
    return LINK.matcher(withoutPrograms(page).replaceAll("`[^`\n]*`", "code")).results().map(link -> link.group(1))
        .filter(link -> !ELSEWHERE.matcher(link).matches()).toList();
  }

  /** The anchors that a page gets from its headings, as GitHub makes them. */
  private Set<String> anchors(Path page) throws IOException {
    Set<String> anchors = knownAnchors.computeIfAbsent(page, first -> new HashSet<>());
    if (!anchors.isEmpty()) {
      return anchors;
    }
    HEADING.matcher(withoutPrograms(page)).results().forEach(heading -> {
      String anchor = heading.group(1).replaceAll("\\[([^\\]]*)\\]\\([^)]*\\)", "$1").strip().toLowerCase(Locale.ROOT)
          .replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
      for (int i = 1; !anchors.add(i == 1 ? anchor : anchor + "-" + (i - 1)); i++) {
        assertThat(i).as("headings like '%s' in %s", heading.group(1), page).isLessThan(100);
      }
    });
    return anchors;
  }

  private boolean leadsSomewhere(Path page, String link) throws IOException {
    int anchor = link.indexOf('#');
    Path target = anchor == 0 ? page : page.resolveSibling(anchor < 0 ? link : link.substring(0, anchor)).normalize();
    return Files.exists(target)
        && (anchor < 0 || Files.isRegularFile(target) && anchors(target).contains(link.substring(anchor + 1)));
  }

  @Test
  void everyLinkLeadsToAPageAndAHeadingThatExist() throws IOException {
    int checked = 0;
    List<String> broken = new ArrayList<>();
    for (Path page : pages()) {
      for (String link : links(page)) {
        checked++;
        if (!leadsSomewhere(page, link)) {
          broken.add(page + ": " + link);
        }
      }
    }
    assertThat(broken).isEmpty();
    assertThat(checked).as("links").isGreaterThan(300);
  }

  @Test
  void theReadmeLeadsToTheIndexWhichLeadsToEveryPageOfTheManual() throws IOException {
    assertThat(links(README)).contains(Portable.withSlashes(INDEX));
    assertThat(links(INDEX).stream().map(link -> MANUAL.resolve(link.replaceAll("#.*", "")).normalize()))
        .containsAll(pages().stream().filter(page -> page.startsWith(MANUAL) && !page.equals(INDEX)).toList());
  }

  @Test
  void theManualStaysShort() throws IOException {
    long words = 0;
    for (Path page : pages()) {
      words += page.startsWith(MANUAL) || page.equals(README) ? Files.readString(page).strip().split("\\s+").length : 0;
    }
    assertThat(words).isLessThanOrEqualTo(120_000);
  }

  @Test
  void thePagesAndHeadingsThatMessagesAndCommentsNameExist() throws IOException {
    List<String> broken = new ArrayList<>();
    int headings = 0;
    for (Path file : sources()) {
      for (MatchResult named : NAMED_PAGE.matcher(Files.readString(file)).results().toList()) {
        Path page = Path.of(named.group(2));
        String heading = named.group(1) != null ? named.group(1) : named.group(3);
        headings += heading == null ? 0 : 1;
        if (!Files.exists(page) || heading != null
            && HEADING.matcher(withoutPrograms(page)).results().noneMatch(found -> found.group(1).equals(heading))) {
          broken.add(file + ": " + named.group());
        }
      }
    }
    assertThat(broken).isEmpty();
    assertThat(headings).as("headings").isGreaterThan(3);
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String root : List.of("src/main", "clients/python/holdfast", "clients/node/lib", "conf", "examples")) {
      Directories.walk(Path.of(root)).filter(file -> file.toString().matches(".*\\.(java|py|m?js|ya?ml|service)")
          && !file.toString().contains("node_modules")).forEach(sources::add);
    }
    return sources;
  }
}
