package io.holdfast.actor.host;

import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.actor.run.KeyRelease;
import io.holdfast.actor.run.StoredCallSearch;
import io.holdfast.actor.run.StoredCallSearch.CallQuery;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateCalls.EntryMend;
import io.holdfast.actor.state.StateCalls.FreeKeys;
import io.holdfast.actor.state.StateCalls.Migrate;
import io.holdfast.actor.state.StateCalls.StateMend;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.host.link.Message;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.routing.HostCall;
import io.holdfast.host.routing.HostService;
import io.holdfast.host.routing.Needs;
import io.holdfast.host.routing.Right;
import io.holdfast.model.Arguments;
import io.holdfast.model.BatchedCall;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.transaction.BatchRun;
import io.holdfast.overview.ActorUndo;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.FreedKeys;
import io.holdfast.overview.MigrationStep;
import io.holdfast.overview.MigrationTrial;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.StoredCallPage;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;

/** Reads and mends the states of single actors, wherever they run, and lists their stored calls. Thread-safe. */
final class StateService {
  private static final int READS_THROUGH_FAILOVERS = 3;
  private static final int MOST_TYPES = 1_000;

  /** Has a {@link CallQuery}, and gives a {@link StoredCallPage}. */
  @Message.Topic("actors.calls")
  private record SearchCalls(Value query) implements Message<Value> {
  }

  /** Has a {@link FreeKeys}, and gives {@link FreedKeys}. */
  @Message.Topic("actors.free-keys")
  private record FreeKeysOf(String prefix, Value asked) implements Message<Value> {
  }

  private final HostedActors actors;
  private final Directory directory;
  private final SearchService searches;

  StateService(HostedActors actors, Directory directory, SearchService searches) {
    this.actors = actors;
    this.directory = directory;
    this.searches = searches;
    directory.answerAsLeader(SearchCalls.class, partition -> (from, said) -> {
      CallQuery query = JavaValues.toJava(said.query, CallQuery.class);
      return searches.inTable(partition, table -> StoredCallSearch.page(table, query)).map(JavaValues::toValue);
    });
    directory.answerAsLeader(FreeKeysOf.class, partition -> (from, said) -> {
      FreeKeys asked = JavaValues.toJava(said.asked, FreeKeys.class);
      return searches.inTable(partition, table -> KeyRelease.step(table, said.prefix, asked)).map(JavaValues::toValue);
    });
  }

  // ---------------------------------------------------------------- one actor

  Future<Value> read(Call asked, String actor, String operation, Record read) {
    return read(asked, actor, operation, read, READS_THROUGH_FAILOVERS);
  }

  private Future<Value> read(Call asked, String actor, String operation, Record read, int tries) {
    return call(asked, Caller.anonymous(), actor, operation, read).recover(e -> !(e instanceof Unknown)
        ? Future.failedFuture(e) : tries > 1 ? read(asked, actor, operation, read, tries - 1)
        : Future.failedFuture(HoldfastException.ofCallNotMade(e)));
  }

  @Needs(Right.EDIT)
  Future<Void> mendState(HostCall asked, String actor, long number, List<Value> changes, Optional<DictValue> state,
      Optional<Long> version, boolean delete) {
    return once(asked, actor, StateCalls.MEND, new StateMend(number, changes, state, version, delete)).mapEmpty();
  }

  @Needs(value = Right.EDIT, as = "mend_state")
  Future<Void> mendEntry(HostCall asked, String actor, long number, String name, Value key, List<Value> changes,
      Optional<Value> value, Optional<Long> version, boolean delete) {
    return once(asked, actor, StateCalls.MEND_ENTRY, new EntryMend(number, name, key, changes, value, version, delete))
        .mapEmpty();
  }

  @Needs(Right.EDIT)
  Future<Long> revertActor(HostCall asked, String actor, long number, Optional<PastValue> state,
      List<ChangedEntries> entries) {
    return once(asked, actor, StateCalls.REVERT, new StateCalls.Revert(number, state, entries))
        .map(next -> JavaValues.toJava(next, Long.class));
  }

  @Needs(value = Right.EDIT, as = "revert_actor")
  Future<Long> undoActor(HostCall asked, String actor, ActorUndo undo) {
    requireCalls(asked, actor, undo);
    return once(asked, actor, StateCalls.UNDO, undo).map(number -> JavaValues.toJava(number, Long.class));
  }

  @Needs(Right.OWN_CHECK)
  Future<Void> undoActors(HostCall asked, Map<String, ActorUndo> undos) {
    List<BatchedCall> calls = new ArrayList<>();
    undos.forEach((actor, undo) -> {
      asked.require(Right.EDIT, "revert_actor", actor);
      requireCalls(asked, actor, undo);
      ActorNames.key(actor);
      calls.add(new BatchedCall(actor, StateCalls.UNDO, Value.list(JavaValues.toValue(undo)), Optional.empty(),
          Optional.empty(), Optional.empty()));
    });
    return route(asked.call(), asked.call().caller(), "", "batch", BatchRun.arguments(calls)).mapEmpty();
  }

  /** The user gives the arguments of these calls. */
  private static void requireCalls(HostCall asked, String actor, ActorUndo undo) {
    undo.calledOperations().forEach(each -> asked.require(Right.ACTOR, each, actor));
  }

  @Needs(value = Right.EDIT, as = "revert_actor")
  Future<Void> holdActor(HostCall asked, String actor, long timeMs) {
    return call(asked.call(), Caller.anonymous(), actor, StateCalls.HOLD, new StateCalls.HoldCalls(timeMs)).mapEmpty();
  }

  /** One key is freed once, by the caller's request id: a second time might free the key of its repeat. */
  @Needs(Right.OWN_CHECK)
  Future<FreedKeys> freeKeys(HostCall asked, String names, Optional<String> key, String user, boolean failed,
      Optional<String> error, boolean undone, boolean dryRun, String after) {
    String pattern = HistoryQuery.pattern(names);
    asked.require(Right.ACTOR, "free_keys", pattern); // no name has a star, so only a grant for all of them covers one
    FreeKeys keys = new FreeKeys(key, user, failed, error, undone, dryRun, after);
    boolean isOne = !pattern.endsWith("*");
    if (keys.key().isPresent() ? !isOne || keys.failed() || keys.undone() || keys.error().isPresent()
        : !keys.user().isEmpty() || !keys.failed() && (!keys.undone() || keys.error().isPresent())) {
      throw new BadArguments("give one actor with a 'key' and its 'user'; or else 'undone', or 'failed' with or "
          + "without an 'error'");
    } else if (isOne) {
      return once(asked, pattern, StateCalls.FREE_KEYS, keys).map(said -> JavaValues.toJava(said, FreedKeys.class));
    }
    Matcher cursor = searches.cursor(after);
    int partition = Integer.parseInt(cursor.group(1));
    return directory.askLeader(partition, new FreeKeysOf(
        pattern.substring(0, pattern.length() - 1), JavaValues.toValue(keys.after(cursor.group(2))))).map(said -> {
          FreedKeys step = JavaValues.toJava(said, FreedKeys.class);
          return new FreedKeys(step.counts(), next(partition, step.next()));
        });
  }

  /** The cursor for that place in the partition, or else for the next partition. */
  private Optional<String> next(int partition, Optional<String> place) {
    return place.map(at -> partition + ":" + at)
        .or(() -> Optional.of(partition + 1 + ":").filter(next -> partition + 1 < directory.partitions()));
  }

  /** A repeat does no harm, so it has no request id, and the actor keeps no answer for it. */
  @Needs(value = Right.EDIT_TYPE, as = "begin_migration")
  Future<MigrationStep> migrateActor(HostCall asked, String actor, long version, Optional<Value> after) {
    return call(asked.call(), Caller.anonymous(), actor, StateCalls.MIGRATE, new Migrate(version, after))
        .map(done -> JavaValues.toJava(done, MigrationStep.class));
  }

  @Needs(value = Right.EDIT_TYPE, as = "begin_migration")
  Future<MigrationTrial> tryMigration(HostCall asked, String actor, long version, Optional<Value> after) {
    return call(asked.call(), Caller.anonymous(), actor, StateCalls.TRY_MIGRATION, new Migrate(version, after))
        .map(done -> JavaValues.toJava(done, MigrationTrial.class));
  }

  /** It has the caller's request id, so the actor recognises a repeat. */
  private Future<Value> once(HostCall asked, String actor, String operation, Record argument) {
    return call(asked.call(), asked.call().caller(), actor, operation, argument);
  }

  private Future<Value> call(Call asked, Caller caller, String actor, String operation, Record argument) {
    HostService.typeOfActor(actor);
    ActorNames.key(actor);
    return route(asked, caller, actor, operation, Arguments.positional(JavaValues.toValue(argument)))
        .recover(e -> Future.failedFuture(e instanceof NoSuchOperation
            ? new WrongType("'" + actor + "' is an object, but no actor; read it with its own operations") : e));
  }

  private Future<Value> route(Call asked, Caller caller, String name, String operation, Arguments arguments) {
    PromisedCall call = PromisedCall.inPlaceOf(asked, new CallData(CallTarget.of(name), operation, arguments, caller,
        asked.deadlineMs(), null, asked.origin(), asked.data().trace()));
    actors.route(call);
    return call.answer();
  }

  // ---------------------------------------------------------------- searches

  /** @throws BadArguments unless names of actors can begin so */
  static String typeOf(String prefix) {
    String type = prefix.contains("/") ? ActorNames.type(prefix) : prefix;
    if (!ActorNames.TYPE.matcher(type).matches() || prefix.length() > Names.MAX_LENGTH || prefix.contains("*")) {
      throw new BadArguments("the names of no actors begin with '" + HoldfastException.shortened(prefix) + "'; write "
          + "TYPE/, and if you like the beginning of the keys, without a star");
    }
    return type;
  }

  /** The names that have the prefix and match one of the patterns, as {@code SearchTerms} takes them. */
  static List<String> ranges(String prefix, List<String> patterns) {
    String wanted = prefix.contains("/") ? prefix : prefix + "/";
    TreeMap<String, Boolean> isOpen = new TreeMap<>();
    for (String pattern : patterns) {
      boolean open = pattern.endsWith("*");
      String beginning = open ? pattern.substring(0, pattern.length() - 1) : pattern;
      if (beginning.startsWith(wanted) || open && wanted.startsWith(beginning)) {
        isOpen.merge(beginning.length() > wanted.length() ? beginning : wanted, open, Boolean::logicalOr);
      }
    }
    List<String> ranges = new ArrayList<>();
    String covering = null;
    for (String beginning : isOpen.keySet()) {
      if (covering == null || !beginning.startsWith(covering)) {
        covering = isOpen.get(beginning) ? beginning : null;
        ranges.add(covering == null ? beginning : beginning + "*");
      }
    }
    return ranges;
  }

  /** The search never looks at other actors, so neither its cursors nor its errors can tell of them. */
  static List<String> readable(HostCall asked, String prefix) {
    List<String> patterns = asked.user().readable(typeOf(prefix), HostCall.WATCH);
    if (ranges(prefix, patterns).isEmpty()) {
      throw asked.user().denied(prefix, HostCall.WATCH);
    }
    return patterns;
  }

  /** Whether the user may call the operation on any actor of the type. */
  static boolean mayOnSome(HostCall asked, String type, String operation, boolean reads) {
    return !ranges(type + "/", asked.user().callable(type, operation, reads)).isEmpty();
  }

  static boolean mayWatchSome(HostCall asked, String type) {
    return mayOnSome(asked, type, HostCall.WATCH, true);
  }

  /** It shows the arguments of every sender, so the permission to read the host's metrics is not enough. */
  @Needs(Right.HOST)
  Future<StoredCallPage> storedCalls(HostCall asked, List<String> types, String after, int limit) {
    HostService.requireLimit(limit);
    if (types.isEmpty() || types.size() > MOST_TYPES
        || types.stream().anyMatch(type -> type == null || type.length() > Names.MAX_LENGTH || type.contains("/"))) {
      throw new BadArguments("'types' takes 1 to " + MOST_TYPES + " names of types, without a slash");
    }
    Matcher cursor = searches.cursor(after);
    int partition = Integer.parseInt(cursor.group(1));
    Value query = JavaValues.toValue(new CallQuery(Set.copyOf(types), cursor.group(2), limit));
    return directory.askLeader(partition, new SearchCalls(query))
        .recover(e -> Future.failedFuture(HoldfastException.ofCallNotMade(e)))
        .map(said -> JavaValues.toJava(said, StoredCallPage.class))
        .map(page -> new StoredCallPage(page.calls(), next(partition, page.next())));
  }
}
