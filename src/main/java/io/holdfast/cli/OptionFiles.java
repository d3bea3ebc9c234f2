package io.holdfast.cli;

import io.holdfast.cli.serve.ServeCommand;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Replaces {@code @FILE} on a command line with the words in that file. Picocli would do that everywhere, and so store
 * the file {@code ann} for {@code put @ann}. Here, a name or a value stays as it is, unless the file holds options of
 * the command, or the command would lack an argument.
 */
final class OptionFiles {
  private static final int MOST_BYTES = 16 << 20;
  /** The labels of the options whose values are settings. The value of any other option is a name or data. */
  private static final Set<String> SETTINGS = Set.of("FILE", "DIR", "HOST:PORT", "N", "SECONDS", "INDEX");
  private static final Set<String> OF_CLASSES = Set.of("--classpath", "--deploy", "--create");
  private static final Set<String> PATHS = Set.of("FILE", "DIR", "LOCATION");

  private final Terminal terminal;
  private final Deque<OptionWord> rest;
  private final Set<String> expanded = new HashSet<>(); // a file may name itself
  private CommandSpec command;
  private OptionSpec awaitsValue; // null unless the word before was an option that takes one
  private boolean optionsHaveEnded;
  private int positionals;

  private OptionFiles(Terminal terminal, CommandSpec command, String[] arguments) {
    this.terminal = terminal;
    this.command = command;
    rest = new ArrayDeque<>(Stream.of(arguments).map(OptionWord::new).toList());
  }

  /**
   * The arguments, with the words of each file of options in its place.
   *
   * @throws UsageException if such a file is in an unknown encoding, or a path in it has two meanings
   */
  static String[] expand(Terminal terminal, CommandSpec root, String... arguments) {
    return new OptionFiles(terminal, root, arguments).words().toArray(String[]::new);
  }

  private List<String> words() {
    List<String> words = new ArrayList<>();
    while (!rest.isEmpty()) {
      String word = meaningOf(rest.pop());
      Optional<SavedText> inFile = word.matches("@[^@].*") ? textFor(word.substring(1)) : Optional.empty();
      if (inFile.isEmpty()) {
        words.add(word.startsWith("@@") ? word.substring(1) : word);
        pass(word);
      } else if (expanded.add(word + " " + awaitsValue)) {
        requireWhole(word.substring(1), inFile.get());
        new ArrayDeque<>(OptionWord.split(inFile.get().text())).descendingIterator().forEachRemaining(rest::push);
      }
    }
    return words;
  }

  /** A path keeps its backslashes. If it exists with escapes in their place, the user's data may be there. */
  private String meaningOf(OptionWord word) {
    if (word.asPath().equals(word.text()) || !isPath(word.asPath())) {
      return word.text();
    }
    String escaped = word.text().replaceFirst("^(@|--[a-z-]+=)", "");
    if (exists(escaped)) {
      throw new UsageException(UsageException.shown(word.asPath()) + " keeps its backslashes, but "
          + UsageException.shown(escaped) + " exists, which is that path with them as escapes; rename that file, or "
          + "write its name without escapes");
    }
    return word.asPath();
  }

  private boolean isPath(String word) {
    OptionSpec option = awaitsValue != null || optionsHaveEnded ? awaitsValue
        : command.optionsMap().get(word.split("=", 2)[0]);
    if (option != null) {
      return PATHS.contains(option.paramLabel()) || option.longestName().equals("--classpath");
    }
    return word.startsWith("@") && exists(word.substring(1)) || command.positionalParameters().stream()
        .anyMatch(one -> one.index().contains(positionals) && PATHS.contains(one.paramLabel()));
  }

  /** Notes what the next word will be. */
  private void pass(String word) {
    if (awaitsValue != null) {
      awaitsValue = null;
    } else if (command.subcommands().containsKey(word)) {
      command = command.subcommands().get(word).getCommandSpec();
    } else if (word.equals("--")) {
      optionsHaveEnded = true;
    } else if (!isOption(word)) {
      positionals++;
    } else if (takesValue(word)) {
      awaitsValue = command.optionsMap().get(word);
    }
  }

  /** Empty if the word is data. */
  private Optional<SavedText> textFor(String file) {
    if (optionsHaveEnded) {
      return Optional.empty();
    } else if (awaitsValue != null) {
      return SETTINGS.contains(awaitsValue.paramLabel()) || OF_CLASSES.contains(awaitsValue.longestName())
          || command.userObject() instanceof ServeCommand ? read(file) : Optional.empty();
    }
    int given = positionals + 1 + laterPositionals();
    boolean fits = command.positionalParameters().stream().anyMatch(one -> one.index().contains(given - 1))
        && given >= command.positionalParameters().stream().mapToInt(one -> one.arity().min()).sum();
    Optional<SavedText> inFile = read(file);
    Optional<SavedText> options = inFile.filter(saved -> !fits || holdsOptions(OptionWord.split(saved.text()), given));
    if (options.isEmpty()) { // no error, because a name or a value may begin with @
      String word = positionals == 0 ? UsageException.shown("@" + file) : "a word with @"; // a value may be a secret
      terminal.say("note: " + word + " is taken as an argument, because that file "
          + (inFile.isPresent() ? "has no options of this command" : exists(file) ? "cannot be read" : "does not exist")
          + "; check the file and its name, or begin an argument with @@");
    }
    return options;
  }

  private boolean exists(String file) {
    try {
      return !Files.notExists(terminal.directory().resolve(file));
    } catch (InvalidPathException noFile) {
      return false;
    }
  }

  /** In place of the first argument, a file may have that argument before its options, or have no options for now. */
  private boolean holdsOptions(List<OptionWord> words, int given) {
    return words.isEmpty() ? positionals == 0
        : given == 1 ? words.stream().map(OptionWord::text).anyMatch(this::isOption) : isOption(words.get(0).text());
  }

  private int laterPositionals() {
    return rest.stream().map(OptionWord::text)
        .mapToInt(word -> takesValue(word) ? -1 : isOption(word) || word.equals("--") ? 0 : 1).sum();
  }

  private boolean isOption(String word) {
    return command.optionsMap().containsKey(word.split("=", 2)[0]);
  }

  private boolean takesValue(String word) {
    return command.optionsMap().containsKey(word) && command.optionsMap().get(word).arity().min() > 0;
  }

  /** Empty if there is no such file, or it cannot be one of options. */
  private Optional<SavedText> read(String file) {
    try (InputStream in = Files.newInputStream(terminal.directory().resolve(file))) {
      byte[] bytes = in.readNBytes(MOST_BYTES + 1);
      return bytes.length > MOST_BYTES ? Optional.empty() : Optional.of(SavedText.of(bytes));
    } catch (IOException | InvalidPathException noFile) {
      return Optional.empty();
    }
  }

  /** Only the words count: a comment may be in any encoding, and so may a file that turns out to hold no options. */
  private static void requireWhole(String file, SavedText saved) {
    if (!saved.isWhole() && hasGarbledWord(saved.text())) {
      throw new UsageException(UsageException.shown("@" + file) + ": " + saved.problem(OptionFiles::hasGarbledWord));
    }
  }

  private static boolean hasGarbledWord(String text) {
    return OptionWord.split(text).stream().anyMatch(word -> word.text().contains(SavedText.LOST));
  }
}
