package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.client.ActorSearch;
import io.holdfast.client.ActorState;
import io.holdfast.client.EntryStream;
import io.holdfast.client.PagedStream;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.StateStream;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.model.JavaValues;
import io.holdfast.schema.Type;
import io.holdfast.schema.forms.Decoder;
import io.holdfast.schema.forms.Encoder;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.DictValue;
import io.holdfast.value.ExactJson;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "state", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Show, edit or follow the state of a key or an actor, or find, sort and count them by their states.",
      "One state is printed as JSON; --json adds its number and version. A search and --follow print a line of that "
          + "for each state, and --entries one for each entry. The host logs who edits."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast state order/42",
      "  holdfast state order/42 --set status=CANCELLED --set address.zip=01234",
      "  holdfast state order/42 --follow",
      "  holdfast state room/lobby --entries posts --reverse --limit 20",
      "  holdfast state room/lobby --entries posts --key 7 --set text=removed",
      "  holdfast state order/ --where status=PAYING --where 'placed<2026-12-01T10:00Z'",
      "  holdfast state order/ --where customer=ann --order-by=-placed --limit 20",
      "  holdfast state order/ --where status=PAYING --sum total",
      "",
      "Exit codes: 0 success, even if a search finds nothing; 1 the actor has no state or no such entries, or the "
          + "host refused; 2 bad usage; 3 no connection, or access denied."
    })
@ApiStatus.Internal
public final class StateCommand implements CliCommand {
  /** JSON leaves these as they are, and a terminal may obey them. */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]");
  private static final int LARGEST_PAGE = 1_000;

  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", paramLabel = "ACTORS", description = "TYPE/KEY for one actor, or TYPE/ to search a type.")
  private String actors;

  @Option(names = "--where", paramLabel = "CONDITION",
      description = "Find only states for which this holds: a component, one of = != < <= > >=, and a value. "
          + "For one of several values, write 'status in [OPEN, PAID]'.")
  private List<String> where = new ArrayList<>();

  @Option(names = "--order-by", paramLabel = "PATH", split = ",",
      description = "Sort a search by this component; --order-by=-PATH puts the highest first. With --json, each line "
          + "is then a page, with its cursor.")
  private List<String> orderBy = new ArrayList<>();

  @Option(names = "--after", paramLabel = "CURSOR", description = "Continue a sorted search that --limit has ended.")
  private String cursor;

  @Option(names = "--count", description = "Print only how many actors a search finds.")
  private boolean count;

  @Option(names = "--sum", paramLabel = "PATH", split = ",",
      description = "Print only the count, and the sum of this component.")
  private List<String> sum = new ArrayList<>();

  @Option(names = "--limit", paramLabel = "N", description = "End a search, --follow or --entries after so many lines.")
  private Long limit;

  @Option(names = "--follow", description = "Print the state now, and after its changes, until Ctrl-C.")
  private boolean follow;

  @Option(names = "--entries", paramLabel = "NAME", description = "Print the actor's entries of this name, by key.")
  private String entries;

  @Option(names = "--key", paramLabel = "KEY",
      description = "Only the entry with this key. Changes and --delete then apply to that entry.")
  private String key;

  @Option(names = "--from", paramLabel = "KEY", description = "Only entries with this key and higher ones.")
  private String from;

  @Option(names = "--through", paramLabel = "KEY", description = "Only entries with this key and lower ones.")
  private String through;

  @Option(names = "--before", paramLabel = "KEY", description = "Only entries with lower keys.")
  private String before;

  @Option(names = "--prefix", paramLabel = "TEXT", description = "Only entries whose keys begin with this text.")
  private String prefix;

  @Option(names = "--reverse", description = "Print the entry with the highest key first.")
  private boolean reverse;

  @Option(names = "--set", paramLabel = "PATH=VALUE",
      description = "Change a part of the state. The value is read as the type of that part, or is JSON.")
  private List<String> set = new ArrayList<>();

  @Option(names = "--unset", paramLabel = "PATH", description = "Remove a part of the state.")
  private List<String> unset = new ArrayList<>();

  @Option(names = "--replace", paramLabel = "JSON", description = "Replace the whole state.")
  private String replace;

  @Option(names = "--state-version", paramLabel = "N",
      description = "The version of the class whose form the mended state has (default: the stored one).")
  private Long version;

  @Option(names = "--delete",
      description = "Delete the state, all entries and the reminders, as the actor's delete() does.")
  private boolean delete;

  @Option(names = "--if-number", paramLabel = "N",
      description = "Mend only if the state still has this number (default: the one that this command reads).")
  private Long number;

  private final ExactJson exact = new ExactJson();

  @Override
  public Future<Integer> run(Terminal terminal) {
    boolean searches = actors.indexOf('/') < 0 || actors.indexOf('/') == actors.length() - 1;
    boolean changes = !set.isEmpty() || !unset.isEmpty() || replace != null || version != null;
    boolean mends = changes || delete;
    boolean bounds = Stream.of(from, through, before, prefix).anyMatch(Objects::nonNull);
    boolean sorts = !orderBy.isEmpty() || cursor != null;
    boolean totals = count || !sum.isEmpty();
    if (!searches && (sorts || totals)) {
      throw UsageException.of("ACTORS", actors, "--order-by, --after, --count and --sum search a type; give TYPE/");
    } else if (totals && (sorts || limit != null)) {
      throw new UsageException("--count and --sum cover all that is found; leave out --order-by, --after and --limit");
    } else if (entries == null && (bounds || key != null || reverse)) {
      throw new UsageException("--key, --from, --through, --before, --prefix and --reverse choose among entries; give "
          + "--entries NAME as well");
    } else if (entries != null && (searches || follow)) {
      throw new UsageException("--entries is for those of one actor; give TYPE/KEY, and no --follow");
    } else if (entries != null && mends && key == null) {
      throw new UsageException("without --key, --entries only reads; give the key of the entry to change or remove");
    } else if (key != null && bounds) {
      throw new UsageException("--key chooses one entry; leave out --from, --through, --before and --prefix");
    } else if (searches && (mends || follow)) {
      throw UsageException.of("ACTORS", actors, "only one actor can be mended or followed; give TYPE/KEY");
    } else if (!searches && !where.isEmpty()) {
      throw UsageException.of("ACTORS", actors, "--where searches a type; give TYPE/");
    } else if (follow && mends || delete && changes) {
      throw new UsageException("--follow, --delete and changes exclude each other; give one of them");
    } else if (number != null && !mends) {
      throw new UsageException("--if-number goes with a change or --delete; leave it out");
    } else if (limit != null && (limit < 1 || !searches && !follow && entries == null)) {
      throw UsageException.of("--limit", limit, "give 1 or more, with a search, --follow or --entries");
    }
    if (totals) {
      return client.converse(terminal, objects -> printTotals(terminal, search(objects)));
    } else if (sorts) {
      return client.converse(terminal, objects -> printPages(terminal,
          search(objects).orderBy(orderBy.toArray(String[]::new)), cursor, limit == null ? Long.MAX_VALUE : limit, 0));
    } else if (entries != null && mends) {
      Optional<Value> value = Optional.ofNullable(replace).map(this::valueOfEntry);
      return client.converse(terminal, objects -> read(objects).compose(now -> typed(objects, now, value,
          typed -> mendEntry(terminal, objects, now, typed))));
    }
    Optional<Value> whole = Optional.ofNullable(replace).map(this::whole);
    return client.converse(terminal, objects -> searches ? print(terminal, search(objects))
        : read(objects).compose(now -> follow ? follow(terminal, objects)
            : entries != null ? entries(terminal, objects, now)
            : mends ? openCalls(objects).compose(open -> typed(objects, now, whole,
                typed -> mend(terminal, objects, now, typed.map(DictValue.class::cast), open)))
            : Future.succeededFuture(show(terminal, now))));
  }

  /** Mends with the value of --replace, as the class declares it. */
  private Future<Integer> typed(SharedObjects objects, ActorState<DictValue> now, Optional<Value> given,
      Function<Optional<Value>, Future<Integer>> mend) {
    return given.isEmpty() ? mend.apply(given)
        : DeclaredTypes.schemaOf(objects, actors, version == null ? now.version() : version).compose(schema -> {
          Decoder input = Decoder.ofPerson(exact, schema);
          return mend.apply(given.map(value -> input.stored(value, schema, entries, now.state())))
              .recover(failure -> Future.failedFuture(input.explained(failure)));
        });
  }

  private DictValue whole(String json) {
    try {
      if (exact.read(json) instanceof DictValue state) {
        return state;
      }
    } catch (MalformedValue e) {
      throw new UsageException("--replace: " + e.getMessage() + "; give the state as a JSON object");
    }
    throw new UsageException("--replace: this is no JSON object; give the state with all its components");
  }

  private Future<ActorState<DictValue>> read(SharedObjects objects) {
    return objects.state(actors, DictValue.class);
  }

  private ActorSearch<DictValue> search(SharedObjects objects) {
    ActorSearch<DictValue> search = objects.states(actors, DictValue.class);
    for (String condition : where) {
      search = search.where(condition);
    }
    return search;
  }

  private Future<Integer> printTotals(Terminal terminal, ActorSearch<DictValue> search) {
    return search.totals(sum.toArray(String[]::new)).map(totals -> {
      println(terminal, Json.encode(Encoder.plain(JavaValues.toValue(totals), Type.ANYTHING)));
      return ExitCode.OK;
    });
  }

  /** @param read how many states the hosts have read for the earlier pages */
  private Future<Integer> printPages(Terminal terminal, ActorSearch<DictValue> search, String after, long left,
      long read) {
    return search.page((int) Math.min(left, LARGEST_PAGE), after).compose(page -> {
      List<String> states = page.states().stream().map(ActorState::toString).toList();
      if (client.json()) {
        println(terminal, "{\"states\":[" + String.join(",", states) + "],\"next\":"
            + Json.encode(page.next().orElse(null)) + ",\"read\":" + page.read() + ",\"index\":"
            + Json.encode(page.index()) + "}");
      } else {
        states.forEach(state -> println(terminal, state));
      }
      if (page.next().isPresent() && left > states.size() && !terminal.out().checkError()) {
        return printPages(terminal, search, page.next().get(), left - states.size(), read + page.read());
      } else if (!client.json()) { // not in the output, which programs read as states
        terminal.say("states read: " + (read + page.read()) + (page.index().isEmpty() ? ", without an index"
            : ", by the index (" + Terminal.oneLine(String.join(", ", page.index())) + ")")
            + page.next().map(next -> "; for the next page, add --after=" + next).orElse(""));
      }
      return Future.succeededFuture(ExitCode.OK);
    });
  }

  private Future<Integer> follow(Terminal terminal, SharedObjects objects) {
    StateStream<DictValue> states = objects.follow(actors, DictValue.class);
    terminal.signals().onStop(states::close);
    return print(terminal, states);
  }

  /** The host cannot tell a misspelled name from one whose entries are all removed, so it refuses neither. */
  private Future<Integer> entries(Terminal terminal, SharedObjects objects, ActorState<DictValue> now) {
    if (!now.entries().containsKey(entries)) {
      throw new NoSuchObject("'" + actors + "' has no entries named '" + entries + "'; " + (now.entries().isEmpty()
          ? "it has none at all, so check the key" : "give one of those that it has: " + sizes(now)));
    }
    // A bound that is null is none. The host reads text as a number where the keys are numbers.
    EntryStream<Object, Value> found = objects.entries(actors, entries, Object.class, Value.class)
        .from(key == null ? from : key).through(key == null ? through : key).before(before).startingWith(prefix);
    return print(terminal, reverse ? found.descending() : found);
  }

  private static String sizes(ActorState<DictValue> now) {
    return now.entries().entrySet().stream().map(one -> one.getKey() + " (" + one.getValue() + ")")
        .collect(Collectors.joining(", "));
  }

  private Future<Integer> mend(Terminal terminal, SharedObjects objects, ActorState<DictValue> now,
      Optional<DictValue> whole, List<String> open) {
    return objects.host().mendState(actors, number == null ? now.number() : number, changes(), whole,
        Optional.ofNullable(version), delete)
        .compose(mended -> {
          warnOfDropped(terminal, open);
          return read(objects);
        }).map(after -> {
          if (!after.exists() && !client.json()) {
            terminal.out().println("Deleted the state of " + actors
                + (now.entries().isEmpty() ? "." : ", and its entries: " + Terminal.oneLine(sizes(now)) + "."));
          } else {
            println(terminal, client.json() ? after.toString() : ValueJson.toText(after.state()));
          }
          return ExitCode.OK;
        });
  }

  private List<Value> changes() {
    return Stream.concat(unset.stream().map(path -> Value.list(Value.of(path))), set.stream().map(Value::of)).toList();
  }

  private Value valueOfEntry(String json) {
    try {
      return Optional.of(exact.read(json)).filter(value -> !value.equals(Value.none()))
          .orElseThrow(() -> new UsageException("--replace: an entry cannot be null; remove it with --delete"));
    } catch (MalformedValue e) {
      throw new UsageException("--replace: " + e.getMessage() + "; give the value as JSON, so text in double quotes");
    }
  }

  private Future<Integer> mendEntry(Terminal terminal, SharedObjects objects, ActorState<DictValue> now,
      Optional<Value> value) {
    return objects.host().mendEntry(actors, number == null ? now.number() : number, entries, Value.of(key), changes(),
        value, Optional.ofNullable(version), delete).compose(mended -> {
          if (delete && !client.json()) {
            println(terminal, Terminal.oneLine("Removed the entry " + key + " in " + entries + " of " + actors + "."));
          }
          return delete ? Future.succeededFuture(ExitCode.OK) : entries(terminal, objects, now);
        });
  }

  /** The requests and tasks whose outcomes --delete drops. A user may lack the permission to see them. */
  private Future<List<String>> openCalls(SharedObjects objects) {
    return !delete ? Future.succeededFuture(List.of()) : objects.describe(actors).map(details ->
        Stream.of("tasks", "requests").map(details::get).filter(ListValue.class::isInstance)
            .flatMap(all -> ((ListValue) all).items().stream())
            .map(one -> ((StringValue) ((DictValue) one).get("call")).value()).distinct().toList())
        .otherwise(List.of());
  }

  private void warnOfDropped(Terminal terminal, List<String> open) {
    if (!open.isEmpty()) {
      terminal.say("warning: these tasks and requests of " + actors + " go on, and their outcomes are dropped: "
          + Terminal.oneLine(String.join(", ", open)) + ". Check whether their effects must be undone; 'holdfast "
          + "failed " + actors + "' lists and discards those that have not ended");
    }
  }

  private int show(Terminal terminal, ActorState<DictValue> now) {
    if (!now.exists()) {
      throw new NoSuchObject("'" + actors + "' has no state: it has never stored one, or has deleted it; check the "
          + "key");
    }
    println(terminal, client.json() ? now.toString() : ValueJson.toText(now.state()));
    if (!client.json() && !now.entries().isEmpty()) { // not in the output, which programs read as the state
      terminal.say("it also has entries: " + Terminal.oneLine(sizes(now)) + "; see them with --entries NAME");
    }
    return ExitCode.OK;
  }

  private Future<Integer> print(Terminal terminal, PagedStream<?, ?> items) {
    Promise<Integer> over = Promise.promise();
    long[] left = {limit == null ? Long.MAX_VALUE : limit};
    items.exceptionHandler(over::tryFail).endHandler(end -> over.tryComplete(ExitCode.OK)).handler(item -> {
      println(terminal, item.toString());
      if (--left[0] == 0 || terminal.out().checkError()) { // the reader has exited: jq, head
        items.close();
      }
    });
    return over.future();
  }

  private void println(Terminal terminal, String json) {
    terminal.out().println(UNPRINTABLE.matcher(client.shown(terminal, json)).replaceAll(found ->
        Matcher.quoteReplacement(String.format("\\u%04X", (int) found.group().charAt(0)))));
  }
}
