"""The operations of all types. Written by generate.py: do not edit."""
# mypy: disable-error-code="no-any-return"
from typing import Any, Dict, Generic, Iterable, List, Optional, Set, Tuple, TypeVar

from .proxy import Proxy
from .options import changes
from .results import (Attempt, Created, DeadLetter, Delivery, Hold, MessageRange, Messages, ObjectCall,
                      QueuedJob, ScheduledJob)
from .times import Span, Time, from_ms, in_ms, interval_ms, moment_ms, past_ms

K = TypeVar("K")
V = TypeVar("V")
TIME_OPTIONS = ["patience", "per", "timeout"]
PARAMETERS = frozenset("""
acknowledge.id acknowledge.name acknowledge.number acknowledge_many.ids acquire.permits acquire.wait acquire_read.wait
acquire_write.wait act.args act.named act.turn act.waits actor_asks.question actor_asks.task actor_asks.worker
actor_entries.range actor_entries.task actor_entries.worker actor_schemas.type actor_schemas.worker actor_sends.messages
actor_sends.task actor_sends.worker actor_worker.key actor_worker.type actor_worker.wait add.amount add.member
add_if_absent.member after.call after.delay_ms after.name after.time_limit_ms append.item at.arguments at.call at.name
at.operation at.path at.time_limit_ms at.time_ms attach.classes attach.code attach.functions attach.name attach.worker
await.condition await.wait batch.calls call.args call.function call.named call.tries cancel.call cancel_job.key_or_id
change_options.options combine.operator combine.other combine_in_place.operator combine_in_place.other
combine_over.operator combine_over.other compare.operator compare.other compare_and_set.expected compare_and_set.index
compare_and_set.item compare_and_set.key compare_and_set.name compare_and_set.value concat.other contains.item
contains.key contains.member contains.name count.item count_down.n cron.call cron.expression cron.missed cron.name
cron.time_limit_ms cron.zone dead_letters.from dead_letters.most delayed_jobs.after delayed_jobs.most delete.index
delete.key delete.name delete_slice.start delete_slice.step delete_slice.stop difference.others difference_update.others
discard.member drain.most drop_unread.drops every.call every.every_ms every.missed every.name every.time_limit_ms
expire.key expire.ttl_ms expire_after.idle expire_after.ttl_ms extend.id extend.items extend.lease_ms facts.by_key
facts.from facts.most facts.wait fail.delay_ms fail.error fail.id fail.retry forget.object frombytes.bytes fromkeys.keys
fromkeys.value fromlist.items fromunicode.text get.default_value get.index get.key get.name get.wait get_and_set.value
get_at.path get_item.key get_many.keys get_many.most get_many.wait get_range.most get_range.start get_slice.start
get_slice.step get_slice.stop increment.by increment.index increment.initial increment.key increment.name index.item
index.start index.stop insert.index insert.item intersection.others intersection_update.others invoke.args invoke.method
invoke.named invoke.object isdisjoint.other issubset.other issuperset.other job.key_or_id job.name jobs.after jobs.most
join.wait lease.lease_ms lease.permits lease.wait lease_many.lease_ms lease_many.most lease_many.wait
lease_read.lease_ms lease_read.wait lease_write.lease_ms lease_write.wait leave.wait leave.worker lost.token lost.wait
lost.worker make.args make.named make.typeid merge.other merge_over.other next.most next.name next.skip_lost next.wait
offer_actor.described offer_actor.type offer_actor.worker pause.name peek_many.most persist.key pop.index pop.key
pop_or.default_value pop_or.key publish.message publish_many.messages put.delay_ms put.item put.key put.ttl_ms put.value
put.wait put_back.call put_if_absent.key put_if_absent.ttl_ms put_if_absent.value put_job.delay_ms put_job.group
put_job.if_taken put_job.item put_job.keep_key_ms put_job.key put_job.wait put_many.delay_ms put_many.entries
put_many.items put_many.ttl_ms put_many.wait put_many_unique.delay_ms put_many_unique.items put_many_unique.keep_key_ms
put_many_unique.keys put_many_unique.wait put_nowait.item put_unique.delay_ms put_unique.item put_unique.keep_key_ms
put_unique.key put_unique.wait range.most range.offset range_after.key range_after.most range_before.keys_only
range_before.most range_before.offset read.from read.most read.skip_lost read.wait release.delay_ms release.id
release.permits release_untried.ids remove.item remove.member remove.name remove_if.expected remove_if.key
remove_if_present.member remove_many.keys renew.lease_ms repeat.times repeat_in_place.times replace.key replace.value
requeue_dead_letter.id requeue_dead_letters.most resume.name run.args run.code run.named run.tries run_now.key_or_id
set.index set.item set.key set.name set.value set_aside_one.error set_aside_one.id set_aside_one.position
set_many.attributes set_range.items set_range.start set_slice.items set_slice.start set_slice.step set_slice.stop
setdefault.default_value setdefault.key setdefault.name shutdown.immediate signal.condition signal.n
signal_all.condition sort.reverse subscribe.from subscribe.name subscribe.skip_lost symmetric_difference.other
symmetric_difference_update.other take.done take.most take.thread take.wait take.worker take_dead_letter.id
task_reports.first task_reports.reports task_reports.task task_reports.worker trace_of.id trim.start trim.stop
try_acquire.permits ttl.key union.others unsubscribe.name update.entries update.keywords update.others who.most
""".split())


class ObjectOperations(Proxy):
    """The operations of every object, whatever its type."""

    def batch(self, calls: List[Dict[str, Any]]) -> List[Any]:
        """Runs up to 1,000 calls in one turn and returns their results in order. Either all take effect or none. Each
        call is {op, args}, with an operation of the object's type. Nothing in a batch waits: a call that would have to
        wait ends as if its wait were over. If a call fails, the batch fails with its error, the message says which call
        it was, and the object is unchanged. Fails with BadArguments for objects in workers, and for those of plain
        classes that are not durable, because their changes cannot be undone."""
        return self._call("batch", calls)

    def cancel(self, call: int) -> bool:
        """Cancels a waiting call of the same session, given its number: it fails with Cancelled. Returns true if the
        call was waiting. Needs a session."""
        return self._call("cancel", call)

    def change_options(self, options: Optional[Dict[str, Any]] = None, /, **named: Any) -> Dict[Any, Any]:
        """Changes some of the object's options, all or none, and returns all its options. The object keeps what it has,
        and its waiting callers. 'create' finds it with the new values, and still with the earlier ones. Fails with
        BadArguments for an option that cannot change. For example: `mails.change_options(limit=50, per=60)`"""
        return self._call("change_options", changes(options, named, TIME_OPTIONS))

    def describe(self) -> Dict[Any, Any]:
        """Returns the object's name, type, incarnation and options, the number of its facts, and what its type adds.
        'waiting' is the number of waiting callers, without those whose clients have lost their connection."""
        return self._call("describe")

    def drop(self) -> None:
        """Removes the object and frees its name. Calls that wait in it fail with ObjectGone. A broken object can be
        dropped too."""
        return self._call("drop")

    def expire_after(self, ttl: Time, idle: bool = False) -> None:
        """Drops the object after ttl seconds, from 1 ms to ten years. Calling this again restarts the time. With
        idle=true every batch and call of its type's operations restarts it too, and the object stays as long as callers
        wait in it. The time goes on through restarts of the host; after one, an object with idle=true stays for a
        minute at least, or for its whole time if that is shorter."""
        return self._call("expire_after", in_ms(ttl), idle)

    def facts(self, from_: int = 0, most: int = 1024, timeout: Optional[Time] = None,
              by_key: Optional[bool] = None) -> Dict[Any, Any]:
        """Returns the object's facts from the given number on, oldest first, and waits until there is one. The result
        is {facts: [{number, fact, parts}], next, gap, incarnation}; pass 'next' as 'from' next time. With from=0, or
        when the facts asked for are no longer kept, there are no facts but a gap: {number, state}. Its state is the
        list of facts that gives the object's state after fact 'number'. It is null when the state is too large or the
        class has none; then read it with the type's own operations. With by_key, a dict returns only the facts that
        change entries, as set, removed or expired with the parts {keys, values}, and a gap has no state."""
        return self._call("facts", from_, most, in_ms(timeout), by_key)

    def never_expire(self) -> bool:
        """Removes the expiry. Returns true if one was set."""
        return self._call("never_expire")

    def put_back(self, call: int) -> bool:
        """Puts back what a call of the same session removed, given its number, because the caller cannot use the
        result. The item of a queue's get is next again; the entry of a dict's pop is there again. Returns false if the
        object has no place for it any more, or no longer knows the call. An object knows a call with a request id until
        its session confirms the answer with a higher floor. A restart of the host ends this, too, unless the client
        confirms its answers."""
        return self._call("put_back", call)

    def who(self, most: int = 100) -> Dict[str, Any]:
        """Returns who holds the object, since when and until when, and which calls wait for it, in their order: at most
        'most' (1 to 1000) of each, and how many there are. Objects of plain classes have no holders."""
        return self._call("who", most)


class HostOperations(Proxy):
    """The host or cluster itself: create, find and list objects, and read their metrics."""

    def abort_operation(self, actor: str) -> Optional[str]:
        """Ends the operation that an actor has run for a second or more. It has no effect, and the actor goes on. With
        the name of a plain object, ends its call, which may have had effects. Returns the name of the operation; null
        if there is none."""
        return self._call("abort_operation", actor)

    def actor_classes(self, types: Optional[List[str]] = None) -> List[Dict[str, Any]]:
        """Describes the classes that run these types of actors (at most 1000), or all types if the list is empty,
        wherever in the cluster they are: their operations with docs, and their JSON Schema. A user gets the operations
        that they may call on any actor of the type, and the state if they may watch one."""
        return self._call("actor_classes", [] if types is None else types)

    def actor_entries(self, actor: str, name: str, from_: Optional[Any] = None,
                      through: Optional[Any] = None, before: Optional[Any] = None,
                      prefix: Optional[str] = None, after: Optional[Any] = None,
                      reverse: bool = False, limit: int = 100) -> Dict[str, Any]:
        """Returns at most 'limit' (1 to 1000) of the committed entries that an actor has under this name, by their
        keys, or with 'reverse' the highest first. 'from' and 'through' are bounds that include their key, and 'before'
        is one that does not. Keys that are numbers may be given as text. Pass 'next' as 'after' until it is null. A
        name without entries gives an empty page. A user needs the permission to watch the actor."""
        return self._call("actor_entries", actor, name, from_, through, before, prefix, after, reverse, limit)

    def actor_history(self, actors: List[str], since: Time = 0.0, after: str = '', limit: int = 100,
                      reverse: bool = False, values: bool = False) -> Dict[str, Any]:
        """Returns a page of the changes of actors that the log still has, each with its time, operation, caller and
        difference. 'actors' has names, or beginnings of names with a star behind them. The pages go through one
        partition after the other: pass 'next' as 'after' until it is null, also after an empty page. With 'values', a
        change has the whole states and entries. A user gets only the actors that they may watch."""
        return self._call("actor_history", actors, past_ms(since), after, limit, reverse, values)

    def actor_schemas(self, type: str) -> Dict[str, Any]:
        """Returns the JSON Schemas of a type of actors, or of a Java interface of tasks: 'running' is that of the class
        at this host, and 'remembered' has the last 16 that the cluster has run, the oldest first. 'stored_version' is
        null unless a migration has the type store an earlier version. A user needs the permission to watch an actor of
        the type, or for this operation on the host."""
        return self._call("actor_schemas", type)

    def actor_state(self, actor: str, seen: Optional[int] = None, timeout: Optional[Time] = None) -> Dict[str, Any]:
        """Returns the last committed state of an actor: {actor, key, number, version, state}. If it has none, 'state'
        is null and 'number' is 0. If it has entries, 'entries' says how many of each name. With 'seen', waits until the
        number is another or the wait is over, and returns the latest state then. Waits for no operation, and needs no
        class. A user needs the permission to watch the actor."""
        return self._call("actor_state", actor, seen, in_ms(timeout))

    def actor_states(self, prefix: str, where: Optional[List[Any]] = None, after: str = '',
                     limit: int = 100) -> Dict[str, Any]:
        """Searches the states of the actors whose names start with 'prefix', which is TYPE/ or longer. Returns at most
        'limit' (1 to 1000) for which all conditions of 'where' hold. A condition is text such as total>=100, or a list
        [path, operator, value]. A page may be short or even empty although 'next' says that more follow; pass that as
        'after'. A user gets only the actors that they may watch."""
        return self._call("actor_states", prefix, [] if where is None else where, after, limit)

    def actor_turns(self, actors: List[str], since: Time = 0.0, after: str = '', limit: int = 100,
                    reverse: bool = False, values: bool = False) -> Dict[str, Any]:
        """As actor_history, but with all turns, and with what each has done to reminders, messages, tasks and
        idempotency keys."""
        return self._call("actor_turns", actors, past_ms(since), after, limit, reverse, values)

    def backup(self) -> Dict[str, Any]:
        """Begins a backup of everything that is stored now, while the host goes on. It contains the secrets of
        sessions. Returns the files of the journal; 'backup_read' returns their contents. 'holdfast journal export' uses
        both."""
        return self._call("backup")

    def backup_forget(self, archive: str) -> List[str]:
        """Has all hosts forget an archive that gets no more backups. Returns the ids of those that did not answer."""
        return self._call("backup_forget", archive)

    def backup_read(self, id: str, from_: int) -> bytes:
        """Returns up to 256 KiB of a backup. 'from' is an offset into all its files, one after another. The last answer
        is empty and ends the backup. A backup also ends when nobody has read it for a minute."""
        return self._call("backup_read", id, from_)

    def backup_report(self, archive: str, every: Span, age: Optional[Time] = None,
                      copied: Optional[List[int]] = None, snapshots: Optional[List[int]] = None,
                      problem: str = '') -> None:
        """Tells all hosts how the backups to an archive go, as 'holdfast backup run' does. They show the age of the
        last good one, and keep the log that is not copied yet. 'every' is the planned interval, or 0 to leave it. After
        a good backup, 'age' is its age, and 'copied' has the index of its last entry for each partition. The partitions
        in 'snapshots' write a new snapshot. 'problem' says why an attempt has failed."""
        return self._call("backup_report", archive, interval_ms(every), in_ms(age), [] if copied is None else copied,
                          [] if snapshots is None else snapshots, problem)

    def batch(self, calls: List[Dict[str, Any]]) -> List[Any]:
        """Runs up to 1,000 calls of several objects as one, and returns their results in order. Either all take effect
        or none, and nobody sees a part of it. Each call is {object, op, args}. With 'use', results of earlier calls are
        its arguments: [{argument: 0, result: 0}] puts the result of the first call in place of the first argument. With
        'must', the batch has an effect only if the result is so: {be: '>=', value: 0}. Nothing in a batch waits. The
        objects live on one host, not in workers, and the journal keeps all of them or none. They may be built-in
        objects, keys, Java actors and durable objects."""
        return self._call("batch", calls)

    def begin_migration(self, type: str, to: Optional[int] = None) -> int:
        """Has a type of actors store the version 'to' from now on, or without it the version of its latest class.
        Returns that version, for migrate_actor. An earlier version needs the downgrade of the class, and holds until
        the next call, or until other code takes over. A user needs the permissions for it and to watch, both on
        TYPE/*."""
        return self._call("begin_migration", type, to)

    def clients(self, prefix: str = '', after: str = '', limit: int = 100) -> Dict[str, Any]:
        """Lists the clients of the host or its cluster, sorted by name: at most 'limit' (1 to 1000) whose names start
        with 'prefix', or whose id it is, and that come after 'after'. Clients choose their names themselves."""
        return self._call("clients", prefix, after, limit)

    def cluster_add(self, host: str) -> str:
        """Gives a host of the cluster a vote and a copy of all objects. With partitions, it lets a host that was
        removed have its share again, and does not wait for that. Like cluster_remove and cluster_move, this takes the
        beginning of the host's id, or its address in the cluster, and returns its id."""
        return self._call("cluster_add", host)

    def cluster_move(self, host: Optional[str] = None) -> str:
        """Hands the objects over to another host that votes: to this one, or without 'host' to the one whose copy is
        the most recent. Calls continue there. With partitions, this moves the lead of partition 0 only."""
        return self._call("cluster_move", host)

    def cluster_partitions(self, count: int) -> int:
        """Divides the cluster into so many partitions, once and for ever, and returns their number. New actors, and new
        objects whose names begin with {tag}, are then spread over all hosts. What exists stays in partition 0."""
        return self._call("cluster_partitions", count)

    def cluster_remove(self, host: str) -> str:
        """Takes a host's vote away, so that it can be stopped for good. The host may be lost already. With partitions,
        other hosts get its copies first. That may take minutes, and goes on if the call fails with Unknown, as it does
        at its deadline or after ten minutes."""
        return self._call("cluster_remove", host)

    def cluster_status(self) -> Dict[str, Any]:
        """Returns the hosts of the cluster, which of them vote, which is the leader ('owner'), and whether the cluster
        survives the loss of a host. If it was divided, 'partitioning' has each partition, and the losses of hosts that
        would stop some. The host answers by itself, also when it cannot reach the others."""
        return self._call("cluster_status")

    def cluster_time(self) -> Dict[str, Any]:
        """Returns the time by the clock of the leader, which dates backups and the history of actors. 'uptime_ms' is
        for how long that host has run, and does not jump when its clock is set."""
        return self._call("cluster_time")

    def convert_states(self, states: List[Dict[str, Any]], version: int) -> List[Any]:
        """Has the class convert at most 1000 states of actors of one type into this version, in memory. Gives null for
        one that it cannot convert. A user needs the permissions of revert_actor."""
        return self._call("convert_states", states, version)

    def create(self, type: str, name: Optional[str] = None, options: Optional[Dict[Any, Any]] = None) -> Created:
        """Finds the object with this name, or makes it. If several callers do this at once, all get the same object.
        Without a name, makes an anonymous object. Fails with WrongType if the object has another type or another value
        of a given option, and with BadArguments if the name or an option is not allowed. If the host has no such type,
        an attached worker that offers a class of that name makes the object: then the options 'args', a list, and
        'named', a dict, are the arguments of its constructor."""
        return self._call("create", type, name, {} if options is None else options)

    def discard_messages(self, actor: str, id: str = '', waiting: bool = False) -> int:
        """Removes a message or a reminder of an actor that has failed or waits. Without 'id', removes all that have
        failed, and with 'waiting' also all that wait. A message that its target is running stays, unless that is an
        actor in a worker: its method then runs on, without effect. A reminder that repeats loses only this turn.
        Returns how many were removed."""
        return self._call("discard_messages", actor, id, waiting)

    def end_session(self, client: str) -> Dict[str, Any]:
        """Ends the session of a client, given its id from 'clients' or 'who'. Releases everything it holds, also locks
        with owned=false that it acquired last, and ends its waiting calls. The client is disconnected and told why.
        Fails with BadArguments if there is no such client."""
        return self._call("end_session", client)

    def erase(self) -> Dict[str, Any]:
        """Has all hosts rewrite their files without the data that was deleted or overwritten before this call, while
        they serve. No object changes. Returns at once: call 'erase_status' at the same host until it is over. 'holdfast
        erase' uses both."""
        return self._call("erase")

    def erase_status(self, id: str) -> Dict[str, Any]:
        """Returns how far each host is with an erasure, and has those begin that have come back. The 'state' of a host
        is 'working', 'erased', 'away' or 'failed'. The erasure has succeeded when all are 'erased'."""
        return self._call("erase_status", id)

    def failed_messages(self, prefix: str = '', after: str = '', limit: int = 100) -> Dict[str, Any]:
        """Lists the messages and reminders of actors that have failed, and those that wait, sorted by actor: at most
        'limit' (1 to 1000) of the actors whose names start with 'prefix', behind 'after'. A page may be short or even
        empty although 'next' says that more follow. As with retry_messages, discard_messages and abort_operation, a
        user needs the permission for it on the actor's name."""
        return self._call("failed_messages", prefix, after, limit)

    def find(self, name: str) -> Created:
        """Finds the object with this name. Fails with NoSuchObject if there is none."""
        return self._call("find", name)

    def free_keys(self, actors: str, key: Optional[str] = None, user: str = '',
                  failed: bool = False, error: Optional[str] = None, undone: bool = False,
                  dry_run: bool = False, after: str = '') -> Dict[str, Any]:
        """Frees idempotency keys, so that a repeat runs: the 'key' that this 'user' gave one actor, or all keys whose
        calls have 'failed', if you like with this type of 'error', or were 'undone' by a revert. 'actors' is a name,
        TYPE/, or a beginning with a star. Pass 'next' as 'after' until it is null. A user needs the permission for it
        on those names."""
        return self._call("free_keys", actors, key, user, failed, error, undone, dry_run, after)

    def hold_actor(self, actor: str, time: Time) -> None:
        """Lets the calls of an actor wait for at most so long, up to a minute, except undo_actor; 0 lets them go on.
        Returns when the calls before it have run. A user needs the permissions of revert_actor."""
        return self._call("hold_actor", actor, in_ms(time))

    def list(self, prefix: str = '', type: str = '', after: str = '', limit: int = 100) -> Dict[str, Any]:
        """Lists named objects, sorted by name: at most 'limit' (1 to 1000) whose names start with 'prefix' and come
        after 'after'. Unless 'type' is empty, lists only objects of that type. A page may be short or even empty
        although 'next' says that more follow."""
        return self._call("list", prefix, type, after, limit)

    def matching_states(self, reader: Dict[str, Any], type: str, where: List[Any],
                        states: List[Dict[str, Any]]) -> List[bool]:
        """Says for each of at most 1000 states, which a reader has upgraded itself, whether the conditions hold that
        its search has left open. A user needs the permission to watch an actor of the type."""
        return self._call("matching_states", reader, type, where, states)

    def mend_entry(self, actor: str, number: int, name: str, key: Any, changes: Optional[List[Any]] = None,
                   value: Optional[Any] = None, version: Optional[int] = None, delete: bool = False) -> None:
        """Changes or removes one entry of an actor, if its state still has this number; else fails with StaleToken.
        'changes' and 'version' are as for mend_state, 'value' replaces the whole value, and 'delete' removes the entry.
        Fails with BadArguments if the result does not fit the class, and with NoSuchObject if there is no such entry. A
        user needs the permission for mend_state on the actor's name."""
        return self._call("mend_entry", actor, number, name, key, [] if changes is None else changes, value, version,
                          delete)

    def mend_state(self, actor: str, number: int, changes: Optional[List[Any]] = None,
                   state: Optional[Dict[Any, Any]] = None, version: Optional[int] = None, delete: bool = False) -> None:
        """Changes the state of an actor, if it still has this number; else fails with StaleToken. Each of 'changes' is
        text such as status=CANCELLED, a list [path, value], or [path] to remove a part. 'state' replaces the whole, and
        'version' says which version of the class that is for. 'delete' removes the state, the entries and the
        reminders. Fails with BadArguments if the result does not fit the class, and with NoSuchObject if the actor has
        no state. With the change {as_seen: true}, 'state' is what a reader of an earlier version has seen, and the
        upgrade carries only the other changes over. A user needs the permission for it on the actor's name."""
        return self._call("mend_state", actor, number, [] if changes is None else changes, state, version, delete)

    def migrate_actor(self, actor: str, version: int, after: Optional[Any] = None) -> Dict[str, Any]:
        """Has the class store the state and the entries of an actor anew, in this version. Pass 'next' as 'after' until
        it is null; to repeat a step does no harm. Fails with Failed if the class cannot convert a value, and with
        Unavailable if it stores another version. A user needs the permissions of begin_migration."""
        return self._call("migrate_actor", actor, version, after)

    def overview(self) -> Dict[str, Any]:
        """Returns what is stuck, and why: clients that wait for each other, holders that have gone silent while others
        wait, queues from which nobody takes. Then what is held and waited for longest, the fullest queues, the busiest
        clients, and how the hosts are. Covers the whole cluster."""
        return self._call("overview")

    def partitions(self) -> List[Dict[str, Any]]:
        """Returns the leader, the copies and the size of each partition; none if the cluster was not divided. The host
        answers by itself, also when it cannot reach the others."""
        return self._call("partitions")

    def read_as(self, reader: Dict[str, Any], operation: str, arguments: Any) -> Any:
        """Runs actor_state, actor_states, search_states, total_states or actor_entries with these arguments, a list or
        a dict, for a reader such as {versions: [1]}. The class converts what other versions have stored, in memory,
        also for the conditions. If the reader has 'fields', each result stays as it is stored, and may gain the version
        'wanted', and 'converted' or 'error'. A user needs the permission for that operation."""
        return self._call("read_as", reader, operation, arguments)

    def reload(self) -> List[str]:
        """Has this host read its settings again, and apply those that need no restart. Returns the keys of the changed
        settings that do need one. Fails with BadArguments, which names all errors, if the settings are wrong."""
        return self._call("reload")

    def require_reading(self, actor: str, operation: str) -> None:
        """Fails with BadArguments unless the actor's class marks this operation as one that only reads. Runs nothing.
        Clients call it before they follow the operation's answers. A user needs the permission to watch the actor."""
        return self._call("require_reading", actor, operation)

    def retry_messages(self, actor: str, id: str = '') -> int:
        """Sends a failed message of an actor again, behind its later ones, or tries one now that waits. Without 'id',
        does so with all of that actor. Returns how many there were."""
        return self._call("retry_messages", actor, id)

    def revert_actor(self, actor: str, number: int, state: Optional[Dict[str, Any]],
                     entries: Optional[List[Dict[str, Any]]] = None) -> int:
        """Gives an actor this state and changes these entries, in one turn, if its state still has this number; else
        fails with StaleToken. An actor without a state has the number 0, and without 'state' the actor is deleted.
        Returns the new number. Fails with BadArguments if a value does not fit the class. A user needs the permissions
        for it and to watch, both on the actor's name."""
        return self._call("revert_actor", actor, number, state, [] if entries is None else entries)

    def search_states(self, prefix: str, where: Optional[List[Any]] = None,
                      order_by: Optional[List[str]] = None, after: str = '', limit: int = 100) -> Dict[str, Any]:
        """Searches as actor_states does, and returns the first 'limit' (1 to 1000) states of all partitions, sorted by
        up to 4 paths such as placed, or -placed to descend. Null comes last, and names break ties. Pass 'next' as
        'after' until it is null. 'read' says how many states were read, and 'index' has the paths of the index that was
        used."""
        return self._call("search_states", prefix, [] if where is None else where,
                          [] if order_by is None else order_by, after, limit)

    def set_paused(self, name: str, paused: bool) -> List[Dict[str, Any]]:
        """Pauses or resumes work in the whole cluster, durably, and returns the pauses that then hold. 'name' is all
        for every reminder, task and schedule, TYPE/ for the reminders and tasks of a type of actors, or the name of a
        task. Running attempts still finish. Resuming ends only the pause with that name."""
        return self._call("set_paused", name, paused)

    def stats(self) -> Dict[str, Any]:
        """Returns the metrics of this node since its start: for each operation of each type the calls, failures,
        waiting calls and times; also objects, sessions, connections, bytes and refusals."""
        return self._call("stats")

    def status(self) -> Dict[Any, Any]:
        """Returns the id and version of the node, the number of its objects, and the other hosts of its cluster. On a
        node of a cluster, 'reaches_owner' says whether it can reach the leader."""
        return self._call("status")

    def stored_calls(self, types: List[str], after: str = '', limit: int = 100) -> Dict[str, Any]:
        """Lists the stored calls that the code of these 'types' (1 to 1000 types of actors, or interfaces of tasks) has
        yet to read, also failed ones: messages from any sender, reminders, tasks, outcomes and continuations. A page
        covers at most 'limit' (1 to 1000) calls, with their continuations. It may be short or even empty although
        'next' says that more follow; pass that as 'after'."""
        return self._call("stored_calls", types, after, limit)

    def total_states(self, prefix: str, where: Optional[List[Any]] = None,
                     sum: Optional[List[str]] = None) -> Dict[str, Any]:
        """Counts the actors that search_states would find, and adds up the numbers at up to 8 paths of their states.
        Sums of whole numbers and decimals are exact. It is no snapshot: each actor counts with a state that it had
        during the call."""
        return self._call("total_states", prefix, [] if where is None else where, [] if sum is None else sum)

    def try_migration(self, actor: str, version: int, after: Optional[Any] = None) -> Dict[str, Any]:
        """As migrate_actor, but stores nothing, needs no begin_migration, and says what would change. The version 0 is
        that of the class. Fails with BadArguments if no running class can store the version."""
        return self._call("try_migration", actor, version, after)

    def types(self) -> List[Dict[str, Any]]:
        """Lists the types of which objects can be made, with their options and operations. These include the classes
        that attached workers offer."""
        return self._call("types")

    def undo_actor(self, actor: str, undo: Dict[str, Any]) -> int:
        """One turn of 'holdfast revert'. As revert_actor, and with its permissions, but it also changes single fields,
        reminders and idempotency keys."""
        return self._call("undo_actor", actor, undo)

    def undo_actors(self, undos: Dict[Any, Any]) -> None:
        """As undo_actor for each of these actors, by their names, in one transaction: all go back, or none."""
        return self._call("undo_actors", undos)


class ArrayOperations(ObjectOperations):
    """Numbers or characters of one type, stored side by side as in Python's array.array. Option: typecode, one of b B u
    w h H i I l L q Q f d. At most 10,000,000 items and 64 MiB; more fail with TooLarge."""

    def append(self, item: Any) -> None:
        """Adds an item at the end."""
        return self._call("append", item)

    def byteswap(self) -> None:
        """Reverses the bytes of every item."""
        return self._call("byteswap")

    def clear(self) -> None:
        """Removes all items."""
        return self._call("clear")

    def compare(self, operator: str, other: Any) -> bool:
        """Compares the items with those of a list. The operator is < <= > >= == or !=. The first items that differ
        decide. Fails with TypeError if the two have no order."""
        return self._call("compare", operator, other)

    def compare_and_set(self, index: Any, expected: Any, item: Any) -> bool:
        """Replaces the item at the index if it equals the expected one. Returns true if it did. Fails with IndexError
        if there is no such index."""
        return self._call("compare_and_set", index, expected, item)

    def concat(self, other: Iterable[Any]) -> List[Any]:
        """Returns the items followed by the others, as a list. The others must fit the typecode. Does not change this
        array."""
        return self._call("concat", other)

    def contains(self, item: Any) -> bool:
        """Returns true if an item equals this one."""
        return self._call("contains", item)

    def count(self, item: Any) -> int:
        """Returns how many items equal this one."""
        return self._call("count", item)

    def delete(self, index: Any) -> None:
        """Removes the item at the index. Fails with IndexError if there is no such index."""
        return self._call("delete", index)

    def delete_slice(self, start: Any = None, stop: Any = None, step: Any = None) -> None:
        """Removes the slice start:stop:step."""
        return self._call("delete_slice", start, stop, step)

    def frombytes(self, bytes: Any) -> None:
        """Adds at the end the items that these bytes encode, the lowest byte first. Fails with ValueError if the number
        of bytes is not a multiple of itemsize."""
        return self._call("frombytes", bytes)

    def fromlist(self, items: Any) -> None:
        """Adds all items of a list at the end. Fails with TypeError for anything but a list."""
        return self._call("fromlist", items)

    def fromunicode(self, text: Any) -> None:
        """Adds the characters of a text at the end. Fails with ValueError unless the typecode is u or w."""
        return self._call("fromunicode", text)

    def get(self, index: Any) -> Any:
        """Returns the item at the index. Fails with IndexError if there is no such index."""
        return self._call("get", index)

    def get_slice(self, start: Any = None, stop: Any = None, step: Any = None) -> List[Any]:
        """Returns the items of the slice start:stop:step, as a list. Use it to read many items in pages."""
        return self._call("get_slice", start, stop, step)

    def increment(self, index: Any, by: Any = 1) -> Any:
        """Adds to the number at the index and returns the sum. Fails with IndexError if there is no such index, and
        with OverflowError if the sum does not fit the typecode."""
        return self._call("increment", index, by)

    def insert(self, index: Any, item: Any) -> None:
        """Inserts an item before the index. An index out of range means the beginning or the end."""
        return self._call("insert", index, item)

    def itemsize(self) -> int:
        """Returns the size of one item in bytes."""
        return self._call("itemsize")

    def length(self) -> int:
        """Returns the number of items."""
        return self._call("length")

    def pop(self, index: Any = -1) -> Any:
        """Removes and returns the item at the index, by default the last. Fails with IndexError if there is no such
        index."""
        return self._call("pop", index)

    def range_before(self, offset: Optional[int] = None, most: int = 1000) -> Tuple[Any, ...]:
        """Returns a page of up to most items that ends before this offset, or the last page, as a tuple of the page's
        offset and a list. Clients call it by themselves when the whole does not fit a frame."""
        return self._call("range_before", offset, most)

    def remove(self, item: Any) -> None:
        """Removes the first item that equals this one. Fails with ValueError if there is none."""
        return self._call("remove", item)

    def repeat(self, times: Any) -> List[Any]:
        """Returns the items repeated this many times, as a list; an empty one for 0 or less. Does not change this
        object."""
        return self._call("repeat", times)

    def repeat_in_place(self, times: Any) -> None:
        """Repeats the items this many times; removes all for 0 or less."""
        return self._call("repeat_in_place", times)

    def repr(self) -> str:
        """Returns all of it as Python writes it, cut after 1,048,576 characters."""
        return self._call("repr")

    def reverse(self) -> None:
        """Reverses the order of the items."""
        return self._call("reverse")

    def set(self, index: Any, item: Any) -> None:
        """Replaces the item at the index. Fails with IndexError if there is no such index."""
        return self._call("set", index, item)

    def set_slice(self, start: Any, stop: Any, step: Any, items: Iterable[Any]) -> None:
        """Replaces the slice start:stop:step. With a step of 1 or null, any number of items can take its place;
        otherwise fails with ValueError unless there are as many items as the slice has. Items are what extend takes."""
        return self._call("set_slice", start, stop, step, items)

    def tobytes(self) -> bytes:
        """Returns all items as bytes, the lowest byte of each first."""
        return self._call("tobytes")

    def tolist(self) -> List[Any]:
        """Returns all items, as a list."""
        return self._call("tolist")

    def tounicode(self) -> str:
        """Returns the characters as text. Fails with ValueError unless the typecode is u or w."""
        return self._call("tounicode")

    def typecode(self) -> str:
        """Returns the typecode."""
        return self._call("typecode")


class BarrierOperations(ObjectOperations):
    """A place where a fixed number of parties wait for each other; then all go on, and the barrier can be used again.
    Options: parties, how many; `timeout`, how long an await without a limit of its own may take, null for ever. If a
    waiting party leaves, because its wait ends, it is cancelled or its session ends, the barrier breaks and all that
    wait fail with BrokenBarrierError. There is no action to run, as Python's Barrier has: the host runs no code of its
    callers."""

    def abort(self) -> None:
        """Breaks the barrier. Callers that wait fail with BrokenBarrierError, and so does every later await until
        reset."""
        return self._call("abort")

    def reset(self) -> None:
        """Makes the barrier usable again and empty. Callers that wait fail with BrokenBarrierError."""
        return self._call("reset")


class BoundedSemaphoreOperations(ObjectOperations):
    """A semaphore that never has more permits than at first: releasing more fails with ValueError. Options are those of
    semaphore. It differs from semaphore only if owned is false, because owned permits can be released only by their
    holder."""

    def acquire(self, permits: int = 1, timeout: Optional[Time] = None) -> bool:
        """Acquires permits, all of them or none, and holds them until they are released or the session ends. Waits
        while there are too few. Returns true once acquired, false if the wait ends first. Fails with ValueError for
        fewer than 1 permit. Unless owned=false, fails with BadArguments for more permits than the semaphore has in all,
        and with Denied for callers without a session."""
        return self._call("acquire", permits, in_ms(timeout))

    def available(self) -> int:
        """Returns how many permits are free."""
        return self._call("available")

    def lease(self, permits: int = 1, lease: Time = 30.0, timeout: Optional[Time] = None) -> Optional[Hold]:
        """Acquires permits for lease: 1 ms to 30 days, or 0 for as long as the session lives. The host takes all
        permits of the caller back when the lease runs out, unless it is renewed. Waits while there are too few. Returns
        the fencing token, the lease, and how long the call waited, in ms; null if the wait ends first. Count the lease
        from when you sent the call, plus waited_ms. Fails as acquire does, and with BadArguments if owned=false."""
        return self._call("lease", permits, in_ms(lease), in_ms(timeout))

    def lost(self, token: int, timeout: Optional[Time] = None) -> Optional[str]:
        """Waits until the hold with this token has ended. Returns how it ended: released, expired (the lease ran out)
        or session_ended; null if the wait ends first. An object remembers its latest 16 lost holds; an older one counts
        as released."""
        return self._call("lost", token, in_ms(timeout))

    def release(self, permits: int = 1) -> None:
        """Releases permits. Fails with ValueError for fewer than 1, with NotOwner for more than the caller holds; then
        none is released. If owned=false anybody may release any number: fails with OverflowError above 64 bits, and a
        bounded semaphore fails with ValueError above its initial number."""
        return self._call("release", permits)

    def renew(self, lease: Time = 30.0) -> Hold:
        """Extends the caller's hold to lease from now: 1 ms to 30 days, or 0 for as long as the session lives. Never
        shortens it. Returns the token, which stays the same, and the lease. Fails with NotOwner if the caller holds
        nothing; the message says how a hold was lost."""
        return self._call("renew", in_ms(lease))

    def token(self) -> Optional[int]:
        """Returns the fencing token of the caller's hold, or null if it holds nothing."""
        return self._call("token")


class ConditionOperations(ObjectOperations):
    """A condition with a reentrant lock of its own, as Python's Condition(). Acquire it, then await a signal from
    somebody else who has acquired it. It is an rlock under another name, with the same options. A lock and an rlock
    have named conditions too."""

    def acquire_lock(self, timeout: Optional[Time] = None) -> bool:
        """Acquires the lock and holds it until it is released or the session ends. Waits while somebody else holds it.
        Returns true once acquired, false if the wait ends first. Fails with Denied for callers without a session,
        unless owned=false."""
        return self._call("acquire", in_ms(timeout))

    def locked(self) -> bool:
        """Returns true if somebody holds the lock."""
        return self._call("locked")

    def locked_lock(self) -> bool:
        """Returns true if somebody holds the lock."""
        return self._call("locked")

    def lost(self, token: int, timeout: Optional[Time] = None) -> Optional[str]:
        """Waits until the hold with this token has ended. Returns how it ended: released, expired (the lease ran out)
        or session_ended; null if the wait ends first. An object remembers its latest 16 lost holds; an older one counts
        as released."""
        return self._call("lost", token, in_ms(timeout))

    def release_lock(self) -> None:
        """Releases the lock; the caller that has waited longest gets it at once. Fails with NotOwner if the caller does
        not hold it or has lost it, with RuntimeError if owned=false and it is not locked."""
        return self._call("release")

    def renew(self, lease: Time = 30.0) -> Hold:
        """Extends the caller's hold to lease from now: 1 ms to 30 days, or 0 for as long as the session lives. Never
        shortens it. Returns the token, which stays the same, and the lease. Fails with NotOwner if the caller holds
        nothing; the message says how a hold was lost."""
        return self._call("renew", in_ms(lease))

    def signal(self, n: int = 1, condition: str = '') -> None:
        """Wakes up to n callers that wait for the condition, the longest waiting first. Each goes on once it has the
        lock. Fails with NotOwner, or RuntimeError if owned=false, when the caller does not hold the lock."""
        return self._call("signal", n, condition)

    def signal_all(self, condition: str = '') -> None:
        """Wakes all callers that wait for the condition. Fails with NotOwner, or RuntimeError if owned=false, when the
        caller does not hold the lock."""
        return self._call("signal_all", condition)

    def notifyAll(self, condition: str = '') -> None:
        """Wakes all callers that wait for the condition. Fails with NotOwner, or RuntimeError if owned=false, when the
        caller does not hold the lock."""
        return self._call("signal_all", condition)

    def token(self) -> Optional[int]:
        """Returns the fencing token of the caller's hold, or null if it holds nothing."""
        return self._call("token")


class CounterOperations(ObjectOperations):
    """A whole number of 64 bits. Every change is atomic."""

    def add(self, amount: int = 1) -> int:
        """Adds the amount, which may be negative, and returns the new value. Fails with OverflowError, changing
        nothing, if the sum does not fit 64 bits."""
        return self._call("add", amount)

    def compare_and_set(self, expected: int, value: int) -> bool:
        """Replaces the value if it is the expected one. Returns true if it was."""
        return self._call("compare_and_set", expected, value)

    def get(self) -> int:
        """Returns the value."""
        return self._call("get")

    def set(self, value: int) -> int:
        """Replaces the value and returns the previous one."""
        return self._call("set", value)


class DictOperations(ObjectOperations, Generic[K, V]):
    """A dict with every operation of Python's. Entries keep the order in which they were added. Any hashable value can
    be a key; 1, 1.0 and true are the same key. At most 10,000,000 entries; more fail with TooLarge."""

    def clear(self) -> None:
        """Removes all entries."""
        return self._call("clear")

    def compare(self, operator: str, other: Any) -> bool:
        """Compares this dict with another value. The operator is == or !=; the order of entries does not matter. Fails
        with TypeError for < <= > and >=, because dicts have no order."""
        return self._call("compare", operator, other)

    def compare_and_set(self, key: K, expected: V, value: V) -> bool:
        """Sets the value of the key if its value equals the expected one. Returns true if it did. The entry expires
        when it would have. To expect a missing key, use put_if_absent."""
        return self._call("compare_and_set", key, expected, value)

    def contains(self, key: K) -> bool:
        """Returns true if the dict has the key."""
        return self._call("contains", key)

    def copy(self) -> Dict[Any, Any]:
        """Returns the whole dict."""
        return self._call("copy")

    def delete(self, key: K) -> None:
        """Removes the key. Fails with KeyError if it is missing."""
        return self._call("delete", key)

    def expire(self, key: K, ttl: Time) -> bool:
        """Sets the entry to be removed after ttl seconds, replacing any earlier time. Returns true if the dict has the
        key."""
        return self._call("expire", key, in_ms(ttl))

    def fromkeys(self, keys: Iterable[Any], value: Optional[V] = None) -> Dict[Any, Any]:
        """Returns a new dict with these keys, each with the same value. Does not use this dict."""
        return self._call("fromkeys", keys, value)

    def get(self, key: K, default_value: Optional[V] = None) -> V:
        """Returns the value of the key, or the default if the key is missing."""
        return self._call("get", key, default_value)

    def get_at(self, path: List[Any]) -> Any:
        """Returns the value at this path inside the object."""
        return self._call("get_at", path)

    def get_item(self, key: K) -> V:
        """Returns the value of the key. Fails with KeyError if the key is missing."""
        return self._call("get_item", key)

    def get_many(self, keys: Iterable[Any]) -> Dict[Any, Any]:
        """Returns the entries of these keys, in the order asked for, without the missing ones. At most 10,000 keys."""
        return self._call("get_many", keys)

    def increment(self, key: K, by: Any = 1, initial: Any = 0) -> V:
        """Adds to the value of the key, or to the initial value if the key is missing. Returns the sum: a whole number
        of any size, or a float. The entry expires when it would have. Fails with TypeError if the value is not a
        number."""
        return self._call("increment", key, by, initial)

    def items(self) -> List[Tuple[Any, ...]]:
        """Returns the entries as tuples of key and value, oldest first."""
        return self._call("items")

    def keys(self) -> List[K]:
        """Returns the keys, oldest first."""
        return self._call("keys")

    def length(self) -> int:
        """Returns the number of entries."""
        return self._call("length")

    def merge(self, other: Any) -> Dict[Any, Any]:
        """Returns the entries of this dict, replaced and extended by those of the other. Does not change this dict.
        Fails with TypeError if the other is not a dict."""
        return self._call("merge", other)

    def merge_over(self, other: Any) -> Dict[Any, Any]:
        """Returns the entries of the other dict, replaced and extended by those of this one. Does not change this dict.
        Fails with TypeError if the other is not a dict."""
        return self._call("merge_over", other)

    def persist(self, key: K) -> bool:
        """Removes the expiry of an entry. Returns true if one was set."""
        return self._call("persist", key)

    def pop_or(self, key: K, default_value: V) -> V:
        """Removes the key and returns its value, or returns the default if the key is missing. This is Python's pop
        with two arguments; null is a default like any other."""
        return self._call("pop_or", key, default_value)

    def popitem(self) -> Tuple[Any, ...]:
        """Removes the newest entry and returns it as a tuple of key and value. Fails with KeyError if the dict is
        empty."""
        return self._call("popitem")

    def put(self, key: K, value: V, ttl: Optional[Time] = None) -> V:
        """Sets the value of the key and returns the previous one, null if the key was missing. With ttl the entry is
        removed after that many seconds; without, it does not expire."""
        return self._call("put", key, value, in_ms(ttl))

    def put_if_absent(self, key: K, value: V, ttl: Optional[Time] = None) -> V:
        """Sets the value of the key if the key is missing, with ttl as put does. Returns the existing value, or null if
        the key was missing. A key whose value is null is not missing."""
        return self._call("put_if_absent", key, value, in_ms(ttl))

    def put_many(self, entries: Dict[Any, Any], ttl: Optional[Time] = None) -> None:
        """Sets up to 10,000 entries, all of them or none. With ttl they are removed after that many seconds; without,
        they do not expire. Fails with TypeError if a key is not hashable."""
        return self._call("put_many", entries, in_ms(ttl))

    def range(self, offset: int = 0, most: int = 1000) -> List[Tuple[Any, ...]]:
        """Returns entries from this offset on, up to most, as tuples of key and value; an empty list after the last.
        Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. Removing an entry moves
        later ones up by one: to walk through a dict that changes, use range_after."""
        return self._call("range", offset, most)

    def range_after(self, key: K, most: int = 1000) -> List[Tuple[Any, ...]]:
        """Returns the entries after this key, up to most, as tuples of key and value; an empty list after the last.
        Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. To walk through the dict,
        pass the last key of each page. An entry that stays the whole time comes exactly once, and new entries come at
        the end. Fails with KeyError if the key was removed meanwhile: pass another key of the last page."""
        return self._call("range_after", key, most)

    def range_before(self, offset: Optional[int] = None, most: int = 1000, keys_only: bool = False) -> Tuple[Any, ...]:
        """Returns a page of up to most entries that ends before this offset, or the last page, as a tuple of the page's
        offset and a list. The list has tuples of key and value, or with keys_only the keys. Clients call it by
        themselves when the whole does not fit a frame."""
        return self._call("range_before", offset, most, keys_only)

    def remove_if(self, key: K, expected: V) -> bool:
        """Removes the key if its value equals the expected one. Returns true if it did."""
        return self._call("remove_if", key, expected)

    def remove_many(self, keys: Iterable[Any]) -> int:
        """Removes these keys, at most 10,000. Returns how many there were."""
        return self._call("remove_many", keys)

    def replace(self, key: K, value: V) -> V:
        """Sets the value of the key if the dict has the key. Returns the previous value, null if the key is missing.
        The entry expires when it would have."""
        return self._call("replace", key, value)

    def repr(self) -> str:
        """Returns the dict as Python writes it, cut after 1,048,576 characters."""
        return self._call("repr")

    def reversed(self) -> List[K]:
        """Returns the keys, newest first."""
        return self._call("reversed")

    def set(self, key: K, value: V) -> None:
        """Sets the value of the key. A new key comes last; an existing key keeps its place. The entry does not expire
        any more."""
        return self._call("set", key, value)

    def setdefault(self, key: K, default_value: Optional[V] = None) -> V:
        """Returns the value of the key. If the key is missing, sets it to the default first."""
        return self._call("setdefault", key, default_value)

    def ttl(self, key: K) -> Optional[float]:
        """Returns after how many seconds the entry expires; null if it does not. Fails with KeyError if the key is
        missing."""
        return from_ms(self._call("ttl", key))

    def values(self) -> List[V]:
        """Returns the values, in the order of their keys."""
        return self._call("values")


class EventOperations(ObjectOperations):
    """A flag that is set or clear, and that any number of callers wait for. It stays set when the session that set it
    ends."""

    def clear(self) -> None:
        """Clears the flag, so that callers wait again. Does nothing if it is clear already."""
        return self._call("clear")

    def is_set(self) -> bool:
        """Returns true if the flag is set."""
        return self._call("is_set")

    def isSet(self) -> bool:
        """Returns true if the flag is set."""
        return self._call("is_set")

    def set(self) -> None:
        """Sets the flag and wakes all callers that wait for it, even if it is cleared right afterwards. Does nothing if
        it is set already."""
        return self._call("set")


class JoinableQueueOperations(ObjectOperations, Generic[V]):
    """A queue under another name, for programs that use Python's JoinableQueue. Options and operations are those of
    queue."""

    def acknowledge(self, id: int) -> None:
        """Removes a leased item for good. Fails with NotOwner if another session leased the item, or if it was
        acknowledged or went back to the queue."""
        return self._call("acknowledge", id)

    def acknowledge_many(self, ids: List[int]) -> List[int]:
        """Removes leased items for good, at most 10,000 at once. Returns the ids that were not the caller's any more:
        leased by another session, already acknowledged, or gone back to the queue."""
        return self._call("acknowledge_many", ids)

    def cancel_job(self, key_or_id: Any) -> bool:
        """Removes a job that waits, is delayed or is dead. A key also removes the job that was to run after the one
        that has it. Returns false if nothing was removed: a leased job stays with its consumer."""
        return self._call("cancel_job", key_or_id)

    def clear(self) -> int:
        """Removes all items that wait and all delayed ones. Returns how many. Leased items and dead letters stay."""
        return self._call("clear")

    def clear_dead_letters(self) -> int:
        """Removes all dead letters and returns how many there were."""
        return self._call("clear_dead_letters")

    def dead_letter_count(self) -> int:
        """Returns the number of dead letters."""
        return self._call("dead_letter_count")

    def dead_letters(self, from_: int = 1, most: int = 100) -> List[DeadLetter]:
        """Returns the dead letters with an id of at least from, the oldest first. Each has its id, its item, how often
        it was delivered, the reason (released, lease_over or session_ended), and the last error that fail was given.
        They stay in the queue. Returns at most 10,000, and fewer if they are large."""
        return self._call("dead_letters", from_, most)

    def delayed(self) -> int:
        """Returns the number of items whose delay has not passed yet."""
        return self._call("delayed")

    def delayed_jobs(self, after: int = 0, most: int = 100) -> List[QueuedJob]:
        """Returns the delayed jobs with an id greater than after, by id. Pass the last id to get the next page. Returns
        at most 10,000, and fewer if they are large."""
        return self._call("delayed_jobs", after, most)

    def drain(self, most: int = 10000) -> List[V]:
        """Removes and returns the next items without waiting, up to most; an empty list if there is none, even if the
        queue is shut down. Returns at most 10,000, and fewer if they are large: repeat until the list is empty. Leased
        and delayed items stay."""
        return self._call("drain", most)

    def empty(self) -> bool:
        """Returns true if size is 0."""
        return self._call("empty")

    def extend(self, id: int, lease: Time = 30.0) -> None:
        """Sets the lease of an item to end lease from now. Fails with NotOwner if another session leased the item, or
        if it was acknowledged or went back to the queue."""
        return self._call("extend", id, in_ms(lease))

    def fail(self, id: int, error: str, retry: bool = True, delay: Time = 0.0) -> None:
        """Ends a delivery with an error, which the job keeps until the next one, also as a dead letter. With retry the
        item goes back as by release, after delay; without, it becomes a dead letter at once. Of an error of more than
        4,000 characters the beginning and the end are kept. Fails as release does."""
        return self._call("fail", id, error, retry, in_ms(delay))

    def full(self) -> bool:
        """Returns true if the queue holds maxsize items, leased and delayed ones included. Always false without
        maxsize."""
        return self._call("full")

    def get(self, timeout: Optional[Time] = None) -> V:
        """Removes and returns the next item. Waits while there is none. Fails with Empty if the wait ends first, and
        with ShutDown once the queue is shut down and has no items left."""
        return self._call("get", in_ms(timeout))

    def get_many(self, most: int = 100, timeout: Optional[Time] = None) -> List[V]:
        """Removes and returns the next items, up to most. Waits while there is none, but not for more than there are.
        Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. Fails as get does."""
        return self._call("get_many", most, in_ms(timeout))

    def get_nowait(self) -> V:
        """Removes and returns the next item without waiting. Fails with Empty if there is none, and with ShutDown as
        get does."""
        return self._call("get_nowait")

    def job(self, key_or_id: Any) -> Optional[QueuedJob]:
        """Returns the job with this key, which is text, or this id, which put_job returns; null if there is none, for
        example because it is done. Its state is waiting, delayed, leased or dead. A key finds the latest dead letter
        only if no other job has it. The id of a delivery or of a dead letter is not that of its job."""
        return self._call("job", key_or_id)

    def join(self, timeout: Optional[Time] = None) -> bool:
        """Waits until every item that was ever put is done. Returns true then, false if the wait ends first."""
        return self._call("join", in_ms(timeout))

    def lease(self, lease: Time = 30.0, timeout: Optional[Time] = None) -> Delivery:
        """Takes the next item for lease, 1 ms to 30 days. Waits while there is none. Acknowledge the item when you are
        done with it; it is then gone for good. If you release it, the lease runs out or your session ends, the item
        goes back to the front, and after max_deliveries deliveries it becomes a dead letter instead. Count the lease
        from when you sent the call; if the call waited, extend the lease first. After a restart of the host the lease
        starts again, in full. Fails with Empty if the wait ends first, ShutDown as get does, and Denied for callers
        without a session."""
        return self._call("lease", in_ms(lease), in_ms(timeout))

    def lease_many(self, most: int = 100, lease: Time = 30.0, timeout: Optional[Time] = None) -> List[Delivery]:
        """Takes the next items for lease, up to most; each is a delivery of its own. Waits while there is none, but not
        for more than there are. Returns at most 10,000, and fewer if they are large. Otherwise as lease."""
        return self._call("lease_many", most, in_ms(lease), in_ms(timeout))

    def leased(self) -> int:
        """Returns the number of items that are leased and not yet acknowledged."""
        return self._call("leased")

    def pause(self) -> bool:
        """Pauses the queue: callers that take or lease wait as if it had no items. Everything else goes on: items can
        be put, leases end, and delays pass. Returns false if it was paused already."""
        return self._call("pause")

    def peek(self) -> V:
        """Returns the next item without removing it. Fails with Empty if there is none."""
        return self._call("peek")

    def peek_many(self, most: int = 100) -> List[V]:
        """Returns the next items without removing them, in the order in which they will be taken; those that wait for
        another of their group or key come last. Returns at most 10,000, and fewer if they are large."""
        return self._call("peek_many", most)

    def put(self, item: V, timeout: Optional[Time] = None, delay: Time = 0.0) -> None:
        """Adds an item. Waits while the queue is full. With delay, up to 365 days, the item can be taken only after
        that time; it then takes the place of an item put at that moment, or in a priority queue its place among its
        equals. Until then it counts for maxsize and join. The delay goes on through restarts of the host. Fails with
        Full if the wait ends first, ShutDown once the queue is shut down, and TypeError if a priority queue cannot
        order the item with its others."""
        return self._call("put", item, in_ms(timeout), in_ms(delay))

    def put_job(self, item: V, key: Optional[str] = None, group: Optional[str] = None,
                delay: Time = 0.0, if_taken: str = 'refuse', keep_key: Time = 0.0,
                timeout: Optional[Time] = None) -> Optional[int]:
        """Adds an item and returns its id as a job, or null if its key kept it out. Of the jobs of a group, one is
        leased at a time, the oldest first; one that is tried again keeps the others waiting. If another job has the
        key, if_taken decides. With refuse this one is not added. With again it runs after the other if that is leased,
        unless a job already waits for that. With replace it takes the place of the one that waits or is delayed, and
        runs after one that is leased. A key that is only kept always refuses. The group has at most 1,000 characters.
        Otherwise as put_unique."""
        return self._call("put_job", item, key, group, in_ms(delay), if_taken, in_ms(keep_key), in_ms(timeout))

    def put_many(self, items: List[V], timeout: Optional[Time] = None, delay: Time = 0.0) -> None:
        """Adds items in their order, all of them or none. Waits until all fit. At most 10,000 at once and at most
        maxsize; more fail with TooLarge. Otherwise as put."""
        return self._call("put_many", items, in_ms(timeout), in_ms(delay))

    def put_many_unique(self, items: List[V], keys: List[str], timeout: Optional[Time] = None,
                        delay: Time = 0.0, keep_key: Time = 0.0) -> List[str]:
        """Adds items, each with the key at the same place of keys, except those whose key is taken. Waits until all
        fit. Returns the keys of the items that were not added. Otherwise as put_many and put_unique."""
        return self._call("put_many_unique", items, keys, in_ms(timeout), in_ms(delay), in_ms(keep_key))

    def put_nowait(self, item: V) -> None:
        """Adds an item without waiting. Fails with Full if there is no room, and otherwise as put does."""
        return self._call("put_nowait", item)

    def put_unique(self, item: V, key: str, timeout: Optional[Time] = None, delay: Time = 0.0,
                   keep_key: Time = 0.0) -> bool:
        """Adds an item unless the queue has one with an equal key that waits, is delayed or is leased. Returns true if
        it was added. With keep_key, up to 365 days, the key stays taken for this time after the item was taken for good
        or acknowledged. A dead letter does not keep others with its key out. The key has at most 1,000 characters.
        Otherwise as put."""
        return self._call("put_unique", item, key, in_ms(timeout), in_ms(delay), in_ms(keep_key))

    def release(self, id: int, delay: Time = 0.0) -> None:
        """Puts a leased item back at the front, or after delay where an item put at that moment would be. Fails with
        NotOwner if another session leased the item, or if it was acknowledged or went back to the queue."""
        return self._call("release", id, in_ms(delay))

    def release_untried(self, ids: List[int]) -> List[int]:
        """Puts leased items that were not worked on back at the front, in their order, at most 10,000 at once. These
        deliveries do not count for max_deliveries. Returns the ids that were not the caller's any more."""
        return self._call("release_untried", ids)

    def requeue_dead_letter(self, id: int) -> None:
        """Puts a dead letter back into the queue as a new item that was never delivered. Fails with KeyError if none
        has this id, ValueError if its key is taken again, and otherwise as put_nowait does."""
        return self._call("requeue_dead_letter", id)

    def requeue_dead_letters(self, most: int = 10000) -> int:
        """Puts the oldest dead letters back into the queue, up to most and as many as there is room for. Returns how
        many. Those whose key is taken again stay, and those that a priority queue cannot order with its items. One call
        reads at most an eighth of the host's heap from disk, so it may requeue fewer if they are large. Fails with
        ShutDown once the queue is shut down."""
        return self._call("requeue_dead_letters", most)

    def resume(self) -> bool:
        """Ends a pause. Returns false if the queue was not paused."""
        return self._call("resume")

    def run_now(self, key_or_id: Any) -> bool:
        """Ends the delay of a job and moves it to the front. It still waits for its group, and in a priority queue for
        smaller items. A dead job is requeued first, with a new id, which fails as requeue_dead_letter does. Returns
        false if there is no such job, or it is leased."""
        return self._call("run_now", key_or_id)

    def set_aside(self) -> bool:
        """Moves an item that its readers cannot deserialize to the dead letters, without returning it: the one that
        went back from the session's last call that took items, or else the next one. Returns false if it is not there.
        If several went back, returns false, and the session gets them one at a time to find out which it is. Fails with
        Denied for callers without a session."""
        return self._call("set_aside")

    def set_aside_one(self, error: str, id: Optional[int] = None, position: int = 0) -> bool:
        """As set_aside, for a client that knows which item it cannot deserialize: the one that it has leased with this
        id, or else the one at this position, from 0, of those that went back from its last call. The dead letter has
        the error."""
        return self._call("set_aside_one", error, id, position)

    def shutdown(self, immediate: bool = False) -> None:
        """Shuts the queue down. From now on, and for callers that already wait, put fails with ShutDown, and get fails
        with it once no items are left. Leased items can still be acknowledged or go back, and delayed items still come.
        With immediate=true all items are removed at once, and leased ones when they would go back. Dead letters
        stay."""
        return self._call("shutdown", immediate)

    def size(self) -> int:
        """Returns the number of items that wait, without leased and delayed ones. It includes those that wait for their
        group or key, or for the end of a pause."""
        return self._call("size")

    def qsize(self) -> int:
        """Returns the number of items that wait, without leased and delayed ones. It includes those that wait for their
        group or key, or for the end of a pause."""
        return self._call("size")

    def take_dead_letter(self, id: Optional[int] = None) -> DeadLetter:
        """Removes and returns the dead letter with this id, or the oldest if id is null. Fails with Empty if there are
        no dead letters, and with KeyError if none has this id."""
        return self._call("take_dead_letter", id)

    def task_done(self) -> None:
        """Marks one item that was taken as done, for join. Acknowledging a leased item does this too, and so do clear,
        a dead letter and a shutdown for the items they remove. Fails with ValueError if every item put is already
        done."""
        return self._call("task_done")

    def trace_of(self, id: int) -> Dict[Any, Any]:
        """Returns the W3C trace context of the call that put a leased item, so that its work can be part of that trace:
        traceparent, and perhaps tracestate. It is empty if that call had none, or the lease is over. The queue
        remembers the contexts of its latest 10,000 traced items, in memory."""
        return self._call("trace_of", id)


class LatchOperations(ObjectOperations):
    """A count that goes down to zero, and that any number of callers wait for. Once it is zero it stays so. Option:
    count, where it starts. What a session has counted stays counted when it ends."""

    def wait(self, timeout: Optional[Time] = None) -> bool:
        """Waits until the count is zero. Returns true then, false if the wait ends first."""
        return self._call("await", in_ms(timeout))

    def count(self) -> int:
        """Returns what is left to count."""
        return self._call("count")

    def count_down(self, n: int = 1) -> int:
        """Counts down by n, but not below zero. Returns what is left. Fails with ValueError if n is below 1."""
        return self._call("count_down", n)


class LimiterOperations(ObjectOperations):
    """Limits how often all callers together do something: however a window of `per` seconds is placed, at most limit
    permits are given in it. Options: limit, 1 to 1,000,000,000, and `per`, 1 ms to 30 days. Nobody gives a permit back:
    it counts for `per` and up to one hundredth longer, also through restarts of the host. Waiting callers are served in
    order of arrival."""

    def acquire(self, permits: int = 1, timeout: Optional[Time] = None) -> bool:
        """Takes permits, all or none. Waits until there are enough. Returns true, or false if the wait ends first.
        Fails with BadArguments for more permits than limit."""
        return self._call("acquire", permits, in_ms(timeout))

    def available(self) -> int:
        """Returns how many permits there are now."""
        return self._call("available")

    def try_acquire(self, permits: int = 1) -> Attempt:
        """Takes permits without waiting, all or none. Returns whether they were acquired, and if not, after how many
        milliseconds there may be enough. Callers that wait in acquire come first."""
        return self._call("try_acquire", permits)


class ListOperations(ObjectOperations, Generic[V]):
    """A list with every operation of Python's, with negative indexes and slices. 1, 1.0 and true are equal. At most
    10,000,000 items; more fail with TooLarge."""

    def append(self, item: V) -> None:
        """Adds an item at the end."""
        return self._call("append", item)

    def clear(self) -> None:
        """Removes all items."""
        return self._call("clear")

    def compare(self, operator: str, other: Any) -> bool:
        """Compares the items with those of a list. The operator is < <= > >= == or !=. The first items that differ
        decide. Fails with TypeError if the two have no order."""
        return self._call("compare", operator, other)

    def compare_and_set(self, index: Any, expected: V, item: V) -> bool:
        """Replaces the item at the index if it equals the expected one. Returns true if it did. Fails with IndexError
        if there is no such index."""
        return self._call("compare_and_set", index, expected, item)

    def concat(self, other: Any) -> List[V]:
        """Returns the items followed by those of another list. Does not change this list. Fails with TypeError if the
        other is not a list."""
        return self._call("concat", other)

    def contains(self, item: V) -> bool:
        """Returns true if an item equals this one."""
        return self._call("contains", item)

    def copy(self) -> List[V]:
        """Returns all items."""
        return self._call("copy")

    def count(self, item: V) -> int:
        """Returns how many items equal this one."""
        return self._call("count", item)

    def delete(self, index: Any) -> None:
        """Removes the item at the index. Fails with IndexError if there is no such index."""
        return self._call("delete", index)

    def delete_slice(self, start: Any = None, stop: Any = None, step: Any = None) -> None:
        """Removes the slice start:stop:step."""
        return self._call("delete_slice", start, stop, step)

    def get(self, index: Any) -> V:
        """Returns the item at the index. Fails with IndexError if there is no such index."""
        return self._call("get", index)

    def get_at(self, path: List[Any]) -> Any:
        """Returns the value at this path inside the object."""
        return self._call("get_at", path)

    def get_range(self, start: Any, most: int = 1000) -> List[V]:
        """Returns the items from this index on, up to most. The index may be the length; negative ones count from the
        end. Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. Fails with IndexError
        for an index after the end."""
        return self._call("get_range", start, most)

    def get_slice(self, start: Any = None, stop: Any = None, step: Any = None) -> List[V]:
        """Returns the items of the slice start:stop:step, as a list. Use it to read many items in pages."""
        return self._call("get_slice", start, stop, step)

    def insert(self, index: Any, item: V) -> None:
        """Inserts an item before the index. An index out of range means the beginning or the end."""
        return self._call("insert", index, item)

    def length(self) -> int:
        """Returns the number of items."""
        return self._call("length")

    def pop(self, index: Any = -1) -> V:
        """Removes and returns the item at the index, by default the last. Fails with IndexError if there is no such
        index."""
        return self._call("pop", index)

    def range_before(self, offset: Optional[int] = None, most: int = 1000) -> Tuple[Any, ...]:
        """Returns a page of up to most items that ends before this offset, or the last page, as a tuple of the page's
        offset and a list. Clients call it by themselves when the whole does not fit a frame."""
        return self._call("range_before", offset, most)

    def remove(self, item: V) -> None:
        """Removes the first item that equals this one. Fails with ValueError if there is none."""
        return self._call("remove", item)

    def repeat(self, times: Any) -> List[V]:
        """Returns the items repeated this many times, as a list; an empty one for 0 or less. Does not change this
        object."""
        return self._call("repeat", times)

    def repeat_in_place(self, times: Any) -> None:
        """Repeats the items this many times; removes all for 0 or less."""
        return self._call("repeat_in_place", times)

    def repr(self) -> str:
        """Returns all of it as Python writes it, cut after 1,048,576 characters."""
        return self._call("repr")

    def reverse(self) -> None:
        """Reverses the order of the items."""
        return self._call("reverse")

    def reversed(self) -> List[V]:
        """Returns all items, last first. Does not change this list."""
        return self._call("reversed")

    def set(self, index: Any, item: V) -> None:
        """Replaces the item at the index. Fails with IndexError if there is no such index."""
        return self._call("set", index, item)

    def set_range(self, start: Any, items: Iterable[Any]) -> int:
        """Replaces the items from this index on, one by one; items after the end are added. At most 10,000. Returns the
        new length. Fails with IndexError for an index after the end."""
        return self._call("set_range", start, items)

    def set_slice(self, start: Any, stop: Any, step: Any, items: Iterable[Any]) -> None:
        """Replaces the slice start:stop:step. With a step of 1 or null, any number of items can take its place;
        otherwise fails with ValueError unless there are as many items as the slice has. Items are what extend takes."""
        return self._call("set_slice", start, stop, step, items)

    def trim(self, start: Any = None, stop: Any = None) -> int:
        """Keeps the slice start:stop and removes all other items. Returns the new length."""
        return self._call("trim", start, stop)


class LockOperations(ObjectOperations):
    """A lock that one holder has at a time; waiting callers get it in order of arrival. It is not reentrant: a holder
    that acquires it again waits for itself. Option: owned. If true, the lock belongs to one holder of one session: only
    that holder can release it, and it is released when the session ends. Its hold has a fencing token, and a lease if
    wanted. If false, the lock works as CPython's: anybody can release it, and it stays locked when its holder is gone.
    It has any number of named conditions."""

    def acquire_lock(self, timeout: Optional[Time] = None) -> bool:
        """Acquires the lock and holds it until it is released or the session ends. Waits while somebody else holds it.
        Returns true once acquired, false if the wait ends first. Fails with Denied for callers without a session,
        unless owned=false."""
        return self._call("acquire", in_ms(timeout))

    def wait(self, timeout: Optional[Time] = None, condition: str = '') -> bool:
        """Releases the lock completely, waits for a signal, and acquires the lock again as often as it was held before.
        Returns true after a signal, false if the wait ends first; both only once the caller has the lock again, which
        can take longer than the wait. The token is then a new one and the lease starts again in full; renew returns
        both. A call that is cancelled or times out returns without the lock and passes its signal on. Fails with
        NotOwner, or RuntimeError if owned=false, when the caller does not hold the lock."""
        return self._call("await", in_ms(timeout), condition)

    def locked(self) -> bool:
        """Returns true if somebody holds the lock."""
        return self._call("locked")

    def locked_lock(self) -> bool:
        """Returns true if somebody holds the lock."""
        return self._call("locked")

    def lost(self, token: int, timeout: Optional[Time] = None) -> Optional[str]:
        """Waits until the hold with this token has ended. Returns how it ended: released, expired (the lease ran out)
        or session_ended; null if the wait ends first. An object remembers its latest 16 lost holds; an older one counts
        as released."""
        return self._call("lost", token, in_ms(timeout))

    def release_lock(self) -> None:
        """Releases the lock; the caller that has waited longest gets it at once. Fails with NotOwner if the caller does
        not hold it or has lost it, with RuntimeError if owned=false and it is not locked."""
        return self._call("release")

    def renew(self, lease: Time = 30.0) -> Hold:
        """Extends the caller's hold to lease from now: 1 ms to 30 days, or 0 for as long as the session lives. Never
        shortens it. Returns the token, which stays the same, and the lease. Fails with NotOwner if the caller holds
        nothing; the message says how a hold was lost."""
        return self._call("renew", in_ms(lease))

    def signal(self, n: int = 1, condition: str = '') -> None:
        """Wakes up to n callers that wait for the condition, the longest waiting first. Each goes on once it has the
        lock. Fails with NotOwner, or RuntimeError if owned=false, when the caller does not hold the lock."""
        return self._call("signal", n, condition)

    def notify(self, n: int = 1, condition: str = '') -> None:
        """Wakes up to n callers that wait for the condition, the longest waiting first. Each goes on once it has the
        lock. Fails with NotOwner, or RuntimeError if owned=false, when the caller does not hold the lock."""
        return self._call("signal", n, condition)

    def signal_all(self, condition: str = '') -> None:
        """Wakes all callers that wait for the condition. Fails with NotOwner, or RuntimeError if owned=false, when the
        caller does not hold the lock."""
        return self._call("signal_all", condition)

    def notify_all(self, condition: str = '') -> None:
        """Wakes all callers that wait for the condition. Fails with NotOwner, or RuntimeError if owned=false, when the
        caller does not hold the lock."""
        return self._call("signal_all", condition)

    def notifyAll(self, condition: str = '') -> None:
        """Wakes all callers that wait for the condition. Fails with NotOwner, or RuntimeError if owned=false, when the
        caller does not hold the lock."""
        return self._call("signal_all", condition)

    def token(self) -> Optional[int]:
        """Returns the fencing token of the caller's hold, or null if it holds nothing."""
        return self._call("token")


class NamespaceOperations(ObjectOperations):
    """Attributes by name, as Python's SyncManager.Namespace. At most 100,000 attributes; more fail with TooLarge."""

    def compare_and_set(self, name: Any, expected: Any, value: Any) -> bool:
        """Sets the attribute if its value equals the expected one. Returns true if it did."""
        return self._call("compare_and_set", name, expected, value)

    def contains(self, name: Any) -> bool:
        """Returns true if there is such an attribute."""
        return self._call("contains", name)

    def delete(self, name: Any) -> None:
        """Removes the attribute. Fails with AttributeError if there is no such attribute."""
        return self._call("delete", name)

    def get(self, name: Any) -> Any:
        """Returns the value of the attribute. Fails with AttributeError if there is no such attribute."""
        return self._call("get", name)

    def increment(self, name: Any, by: Any = 1, initial: Any = 0) -> Any:
        """Adds to the value of the attribute, or to the initial value if there is no such attribute. Returns the sum.
        Fails with TypeError if the value is not a number."""
        return self._call("increment", name, by, initial)

    def items(self) -> Dict[Any, Any]:
        """Returns all attributes as a dict."""
        return self._call("items")

    def names(self) -> List[str]:
        """Returns the names of the attributes, oldest first."""
        return self._call("names")

    def repr(self) -> str:
        """Returns the namespace as Python writes it: sorted by name, without names that begin with an underscore, cut
        after 1,048,576 characters."""
        return self._call("repr")

    def set(self, name: Any, value: Any) -> None:
        """Sets the attribute."""
        return self._call("set", name, value)

    def set_many(self, attributes: Dict[Any, Any]) -> None:
        """Sets several attributes, all of them or none, as Python's Namespace(**names) does. Fails with TypeError if a
        name is not text."""
        return self._call("set_many", attributes)

    def setdefault(self, name: Any, default_value: Any = None) -> Any:
        """Returns the value of the attribute. If there is no such attribute, sets it to the default first."""
        return self._call("setdefault", name, default_value)


class PoolOperations(ObjectOperations, Generic[V]):
    """Runs people's own code in attached workers. A worker is a client that offers functions and classes, and then
    takes calls in a loop. Callers wait for the answer. Options: calls, how many calls may be unanswered at the same
    time; bytes, how many bytes their arguments may take together, roughly; workers, how many workers may be attached;
    `patience`, how long calls wait for another worker when the last one that offered what they need is gone. A pool
    lives in memory; a cluster keeps which workers are attached."""

    def act(self, turn: Dict[str, Any], args: Optional[List[V]] = None, named: Optional[Dict[Any,
            Any]] = None, waits: bool = True) -> Dict[str, Any]:
        """For hosts: has a worker run a method of an actor with this state, and returns what it wants to change. Stores
        nothing. With 'waits', it waits while no worker offers the type. A turn with 'task' is an attempt of a task of
        that actor."""
        return self._call("act", turn, [] if args is None else args, {} if named is None else named, waits)

    def actor_asks(self, worker: str, task: int, question: ObjectCall) -> Dict[str, Any]:
        """Calls an operation that only reads, for the method of an actor that this session has taken. Returns its
        result or its error. A user needs the permission for it. Fails with Cancelled if nobody waits for the method."""
        return self._call("actor_asks", worker, task, question)

    def actor_entries(self, worker: str, task: int, range: Dict[Any, Any]) -> Dict[str, Any]:
        """Reads a page of the entries of the actor whose method this session has taken. Returns the page or the error.
        A user needs only the permission for take. Fails with Cancelled if nobody waits for the method."""
        return self._call("actor_entries", worker, task, range)

    def actor_schemas(self, worker: str, type: str) -> Dict[str, Any]:
        """Returns the remembered schemas of a type of actors that this worker offers, the oldest first, or the error. A
        user needs only the permission for take."""
        return self._call("actor_schemas", worker, type)

    def actor_sends(self, worker: str, task: int, messages: List[ObjectCall]) -> None:
        """Hands in all messages of the method of an actor that this session has taken, before its answer. A user needs
        the permission for each of them. Fails with Cancelled if nobody waits for the method. With task = 0, they are
        those of all answers in this session's next take, in their order."""
        return self._call("actor_sends", worker, task, messages)

    def actor_worker(self, type: str, key: str, timeout: Optional[Time] = None) -> Optional[str]:
        """For hosts: waits until no worker runs the latest method of an actor, also one that nobody waits for any more.
        Returns null then; the name of the worker if the wait ends first."""
        return self._call("actor_worker", type, key, in_ms(timeout))

    def attach(self, worker: str, name: str, functions: Optional[List[str]] = None, classes: Optional[Dict[Any,
               Any]] = None, code: bool = False) -> int:
        """Attaches a worker, until the session of this call ends. The worker chooses its id, a secret of 16 to 255
        characters: whoever knows it can take the worker's calls. 'name' is what others see. 'functions' are names for
        call, 'classes' are names for make, and 'code' says whether the worker accepts functions by value. Returns the
        worker's number."""
        return self._call("attach", worker, name, [] if functions is None else functions,
                          {} if classes is None else classes, code)

    def call(self, function: str, args: Optional[List[V]] = None, named: Optional[Dict[Any, Any]] = None,
             tries: int = 3) -> V:
        """Runs a function that a worker offers, and returns its result. If the worker is lost meanwhile, the function
        runs again in another, at most 'tries' times: so it may run more than once. Fails with Failed if the function
        does, with Unavailable if no attached worker offers it, and with Unknown if the call ends while the function
        runs."""
        return self._call("call", function, [] if args is None else args, {} if named is None else named, tries)

    def forget(self, object: str) -> None:
        """Tells the worker of an object that one of those who had got the object no longer needs it."""
        return self._call("forget", object)

    def invoke(self, object: str, method: str, args: Optional[List[V]] = None,
               named: Optional[Dict[Any, Any]] = None) -> Dict[str, Any]:
        """Calls a method of an object that make or another method has returned. Never runs twice: fails with Unknown if
        the worker is lost while the method runs, and with ObjectGone if it was lost before."""
        return self._call("invoke", object, method, [] if args is None else args, {} if named is None else named)

    def leave(self, worker: str, timeout: Optional[Time] = None) -> bool:
        """Lets a worker leave: it gets no more calls, and its objects are gone for everybody. Waits until it has
        answered the calls that it runs. Returns true then; false if the wait ends first. Fails with ObjectGone if the
        worker is not attached."""
        return self._call("leave", worker, in_ms(timeout))

    def lost(self, worker: int, timeout: Optional[Time] = None) -> bool:
        """Waits until a worker is lost, and its objects with it. Returns true if it is; false if the wait ends first.
        'worker' is its number, with which the ids of its objects begin."""
        return self._call("lost", worker, in_ms(timeout))

    def make(self, typeid: str, args: Optional[List[V]] = None, named: Optional[Dict[Any,
             Any]] = None) -> Optional[Dict[str, Any]]:
        """Makes an object of a class that a worker offers. The object lives in that worker. Returns null if no attached
        worker offers the class. Never runs twice: fails with Unknown if the worker is lost meanwhile."""
        return self._call("make", typeid, [] if args is None else args, {} if named is None else named)

    def offer_actor(self, type: str, worker: str, described: Dict[str, Any]) -> None:
        """Lets an attached worker run the actors of a type, and makes the type known to all hosts. Hosts use only the
        pool 'workers' for their actors. 'described' may have 'rules', {handles_refusals, time_limit_ms, internal,
        tasks, changes_to, state}; those of the latest offer count, with the internal methods and tasks of all attached
        workers. Fails with ObjectGone if the worker is not attached."""
        return self._call("offer_actor", type, worker, described)

    def offered(self) -> Dict[str, Any]:
        """Returns what the attached workers offer, and what each of them does now."""
        return self._call("offered")

    def run(self, code: V, args: Optional[List[V]] = None, named: Optional[Dict[Any, Any]] = None, tries: int = 3) -> V:
        """Runs a function that the caller sends along, in a worker that accepts code. Otherwise as call."""
        return self._call("run", code, [] if args is None else args, {} if named is None else named, tries)

    def take(self, worker: str, done: Optional[List[Dict[str, Any]]] = None, most: int = 1,
             timeout: Optional[Time] = None, thread: str = '') -> List[Dict[str, Any]]:
        """Hands in the answers of earlier calls, and takes up to 'most' new ones. Waits until there is one; returns
        none if the wait ends first. A call that was taken belongs to the session that took it: if that ends, the call
        is lost. Answers of calls that nobody waits for any more are ignored. With most = 0 it returns only news:
        forget_object and cancel_task. With 'thread' it returns only what concerns objects whose id begins with this
        name and a '/', and nobody else gets that: so an object can have a thread of its own. An answer with 'lacks'
        declines a call that has not begun: it waits for another worker. Fails with ObjectGone if the worker is not
        attached."""
        return self._call("take", worker, [] if done is None else done, most, in_ms(timeout), thread)

    def task_reports(self, worker: str, task: int, first: int, reports: List[V]) -> None:
        """Hands in progress reports for the attempt of a task that this worker runs, before its answer. Each is
        [method, arguments] for the task's actor. 'first' is how many came before, so the call can be repeated. Does
        nothing if nobody waits for the attempt. A user needs only the permission for take."""
        return self._call("task_reports", worker, task, first, reports)


class QueueOperations(ObjectOperations, Generic[V]):
    """A queue: first in first out, last in first out, or smallest first. Options: kind, one of fifo, lifo and priority;
    maxsize, the most items it holds, 0 for no limit; max_deliveries, how often an item is delivered before it becomes a
    dead letter if nobody acknowledges it, 0 for no limit; max_dead_letters, how many of those are kept before the
    oldest is dropped, 0 for no limit. Waiting callers are served in order of arrival. Leased and delayed items count
    for maxsize, so there is always room for them to come back; dead letters do not, and they count as done for join. A
    priority queue returns equal items in order of arrival."""

    def acknowledge(self, id: int) -> None:
        """Removes a leased item for good. Fails with NotOwner if another session leased the item, or if it was
        acknowledged or went back to the queue."""
        return self._call("acknowledge", id)

    def acknowledge_many(self, ids: List[int]) -> List[int]:
        """Removes leased items for good, at most 10,000 at once. Returns the ids that were not the caller's any more:
        leased by another session, already acknowledged, or gone back to the queue."""
        return self._call("acknowledge_many", ids)

    def cancel_job(self, key_or_id: Any) -> bool:
        """Removes a job that waits, is delayed or is dead. A key also removes the job that was to run after the one
        that has it. Returns false if nothing was removed: a leased job stays with its consumer."""
        return self._call("cancel_job", key_or_id)

    def clear(self) -> int:
        """Removes all items that wait and all delayed ones. Returns how many. Leased items and dead letters stay."""
        return self._call("clear")

    def clear_dead_letters(self) -> int:
        """Removes all dead letters and returns how many there were."""
        return self._call("clear_dead_letters")

    def dead_letter_count(self) -> int:
        """Returns the number of dead letters."""
        return self._call("dead_letter_count")

    def dead_letters(self, from_: int = 1, most: int = 100) -> List[DeadLetter]:
        """Returns the dead letters with an id of at least from, the oldest first. Each has its id, its item, how often
        it was delivered, the reason (released, lease_over or session_ended), and the last error that fail was given.
        They stay in the queue. Returns at most 10,000, and fewer if they are large."""
        return self._call("dead_letters", from_, most)

    def delayed(self) -> int:
        """Returns the number of items whose delay has not passed yet."""
        return self._call("delayed")

    def delayed_jobs(self, after: int = 0, most: int = 100) -> List[QueuedJob]:
        """Returns the delayed jobs with an id greater than after, by id. Pass the last id to get the next page. Returns
        at most 10,000, and fewer if they are large."""
        return self._call("delayed_jobs", after, most)

    def drain(self, most: int = 10000) -> List[V]:
        """Removes and returns the next items without waiting, up to most; an empty list if there is none, even if the
        queue is shut down. Returns at most 10,000, and fewer if they are large: repeat until the list is empty. Leased
        and delayed items stay."""
        return self._call("drain", most)

    def empty(self) -> bool:
        """Returns true if size is 0."""
        return self._call("empty")

    def extend(self, id: int, lease: Time = 30.0) -> None:
        """Sets the lease of an item to end lease from now. Fails with NotOwner if another session leased the item, or
        if it was acknowledged or went back to the queue."""
        return self._call("extend", id, in_ms(lease))

    def full(self) -> bool:
        """Returns true if the queue holds maxsize items, leased and delayed ones included. Always false without
        maxsize."""
        return self._call("full")

    def get_many(self, most: int = 100, timeout: Optional[Time] = None) -> List[V]:
        """Removes and returns the next items, up to most. Waits while there is none, but not for more than there are.
        Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. Fails as get does."""
        return self._call("get_many", most, in_ms(timeout))

    def get_nowait(self) -> V:
        """Removes and returns the next item without waiting. Fails with Empty if there is none, and with ShutDown as
        get does."""
        return self._call("get_nowait")

    def job(self, key_or_id: Any) -> Optional[QueuedJob]:
        """Returns the job with this key, which is text, or this id, which put_job returns; null if there is none, for
        example because it is done. Its state is waiting, delayed, leased or dead. A key finds the latest dead letter
        only if no other job has it. The id of a delivery or of a dead letter is not that of its job."""
        return self._call("job", key_or_id)

    def lease(self, lease: Time = 30.0, timeout: Optional[Time] = None) -> Delivery:
        """Takes the next item for lease, 1 ms to 30 days. Waits while there is none. Acknowledge the item when you are
        done with it; it is then gone for good. If you release it, the lease runs out or your session ends, the item
        goes back to the front, and after max_deliveries deliveries it becomes a dead letter instead. Count the lease
        from when you sent the call; if the call waited, extend the lease first. After a restart of the host the lease
        starts again, in full. Fails with Empty if the wait ends first, ShutDown as get does, and Denied for callers
        without a session."""
        return self._call("lease", in_ms(lease), in_ms(timeout))

    def lease_many(self, most: int = 100, lease: Time = 30.0, timeout: Optional[Time] = None) -> List[Delivery]:
        """Takes the next items for lease, up to most; each is a delivery of its own. Waits while there is none, but not
        for more than there are. Returns at most 10,000, and fewer if they are large. Otherwise as lease."""
        return self._call("lease_many", most, in_ms(lease), in_ms(timeout))

    def leased(self) -> int:
        """Returns the number of items that are leased and not yet acknowledged."""
        return self._call("leased")

    def pause(self) -> bool:
        """Pauses the queue: callers that take or lease wait as if it had no items. Everything else goes on: items can
        be put, leases end, and delays pass. Returns false if it was paused already."""
        return self._call("pause")

    def peek(self) -> V:
        """Returns the next item without removing it. Fails with Empty if there is none."""
        return self._call("peek")

    def peek_many(self, most: int = 100) -> List[V]:
        """Returns the next items without removing them, in the order in which they will be taken; those that wait for
        another of their group or key come last. Returns at most 10,000, and fewer if they are large."""
        return self._call("peek_many", most)

    def put_job(self, item: V, key: Optional[str] = None, group: Optional[str] = None,
                delay: Time = 0.0, if_taken: str = 'refuse', keep_key: Time = 0.0,
                timeout: Optional[Time] = None) -> Optional[int]:
        """Adds an item and returns its id as a job, or null if its key kept it out. Of the jobs of a group, one is
        leased at a time, the oldest first; one that is tried again keeps the others waiting. If another job has the
        key, if_taken decides. With refuse this one is not added. With again it runs after the other if that is leased,
        unless a job already waits for that. With replace it takes the place of the one that waits or is delayed, and
        runs after one that is leased. A key that is only kept always refuses. The group has at most 1,000 characters.
        Otherwise as put_unique."""
        return self._call("put_job", item, key, group, in_ms(delay), if_taken, in_ms(keep_key), in_ms(timeout))

    def put_many(self, items: List[V], timeout: Optional[Time] = None, delay: Time = 0.0) -> None:
        """Adds items in their order, all of them or none. Waits until all fit. At most 10,000 at once and at most
        maxsize; more fail with TooLarge. Otherwise as put."""
        return self._call("put_many", items, in_ms(timeout), in_ms(delay))

    def put_many_unique(self, items: List[V], keys: List[str], timeout: Optional[Time] = None,
                        delay: Time = 0.0, keep_key: Time = 0.0) -> List[str]:
        """Adds items, each with the key at the same place of keys, except those whose key is taken. Waits until all
        fit. Returns the keys of the items that were not added. Otherwise as put_many and put_unique."""
        return self._call("put_many_unique", items, keys, in_ms(timeout), in_ms(delay), in_ms(keep_key))

    def put_nowait(self, item: V) -> None:
        """Adds an item without waiting. Fails with Full if there is no room, and otherwise as put does."""
        return self._call("put_nowait", item)

    def put_unique(self, item: V, key: str, timeout: Optional[Time] = None, delay: Time = 0.0,
                   keep_key: Time = 0.0) -> bool:
        """Adds an item unless the queue has one with an equal key that waits, is delayed or is leased. Returns true if
        it was added. With keep_key, up to 365 days, the key stays taken for this time after the item was taken for good
        or acknowledged. A dead letter does not keep others with its key out. The key has at most 1,000 characters.
        Otherwise as put."""
        return self._call("put_unique", item, key, in_ms(timeout), in_ms(delay), in_ms(keep_key))

    def release(self, id: int, delay: Time = 0.0) -> None:
        """Puts a leased item back at the front, or after delay where an item put at that moment would be. Fails with
        NotOwner if another session leased the item, or if it was acknowledged or went back to the queue."""
        return self._call("release", id, in_ms(delay))

    def release_untried(self, ids: List[int]) -> List[int]:
        """Puts leased items that were not worked on back at the front, in their order, at most 10,000 at once. These
        deliveries do not count for max_deliveries. Returns the ids that were not the caller's any more."""
        return self._call("release_untried", ids)

    def requeue_dead_letter(self, id: int) -> None:
        """Puts a dead letter back into the queue as a new item that was never delivered. Fails with KeyError if none
        has this id, ValueError if its key is taken again, and otherwise as put_nowait does."""
        return self._call("requeue_dead_letter", id)

    def requeue_dead_letters(self, most: int = 10000) -> int:
        """Puts the oldest dead letters back into the queue, up to most and as many as there is room for. Returns how
        many. Those whose key is taken again stay, and those that a priority queue cannot order with its items. One call
        reads at most an eighth of the host's heap from disk, so it may requeue fewer if they are large. Fails with
        ShutDown once the queue is shut down."""
        return self._call("requeue_dead_letters", most)

    def resume(self) -> bool:
        """Ends a pause. Returns false if the queue was not paused."""
        return self._call("resume")

    def run_now(self, key_or_id: Any) -> bool:
        """Ends the delay of a job and moves it to the front. It still waits for its group, and in a priority queue for
        smaller items. A dead job is requeued first, with a new id, which fails as requeue_dead_letter does. Returns
        false if there is no such job, or it is leased."""
        return self._call("run_now", key_or_id)

    def set_aside_one(self, error: str, id: Optional[int] = None, position: int = 0) -> bool:
        """As set_aside, for a client that knows which item it cannot deserialize: the one that it has leased with this
        id, or else the one at this position, from 0, of those that went back from its last call. The dead letter has
        the error."""
        return self._call("set_aside_one", error, id, position)

    def shutdown(self, immediate: bool = False) -> None:
        """Shuts the queue down. From now on, and for callers that already wait, put fails with ShutDown, and get fails
        with it once no items are left. Leased items can still be acknowledged or go back, and delayed items still come.
        With immediate=true all items are removed at once, and leased ones when they would go back. Dead letters
        stay."""
        return self._call("shutdown", immediate)

    def size(self) -> int:
        """Returns the number of items that wait, without leased and delayed ones. It includes those that wait for their
        group or key, or for the end of a pause."""
        return self._call("size")

    def qsize(self) -> int:
        """Returns the number of items that wait, without leased and delayed ones. It includes those that wait for their
        group or key, or for the end of a pause."""
        return self._call("size")

    def take_dead_letter(self, id: Optional[int] = None) -> DeadLetter:
        """Removes and returns the dead letter with this id, or the oldest if id is null. Fails with Empty if there are
        no dead letters, and with KeyError if none has this id."""
        return self._call("take_dead_letter", id)

    def task_done(self) -> None:
        """Marks one item that was taken as done, for join. Acknowledging a leased item does this too, and so do clear,
        a dead letter and a shutdown for the items they remove. Fails with ValueError if every item put is already
        done."""
        return self._call("task_done")

    def trace_of(self, id: int) -> Dict[Any, Any]:
        """Returns the W3C trace context of the call that put a leased item, so that its work can be part of that trace:
        traceparent, and perhaps tracestate. It is empty if that call had none, or the lease is over. The queue
        remembers the contexts of its latest 10,000 traced items, in memory."""
        return self._call("trace_of", id)


class RlockOperations(ObjectOperations):
    """A reentrant lock: its holder can acquire it again, and has it until it has released it as often. Waiting callers
    get it in order of arrival. It belongs to one holder of one session. Option: owned. If true, it is released when the
    session ends, and its hold has a fencing token, and a lease if wanted; of the leases of several levels the one that
    ends last counts. If false, the lock works as CPython's: it has no token and no lease, and stays locked when its
    holder is gone. It has any number of named conditions."""

    def acquire_lock(self, timeout: Optional[Time] = None) -> bool:
        """Acquires the lock and holds it until it is released or the session ends. Waits while somebody else holds it.
        Returns true once acquired, false if the wait ends first. Fails with Denied for callers without a session,
        unless owned=false."""
        return self._call("acquire", in_ms(timeout))

    def wait(self, timeout: Optional[Time] = None, condition: str = '') -> bool:
        """Releases the lock completely, waits for a signal, and acquires the lock again as often as it was held before.
        Returns true after a signal, false if the wait ends first; both only once the caller has the lock again, which
        can take longer than the wait. The token is then a new one and the lease starts again in full; renew returns
        both. A call that is cancelled or times out returns without the lock and passes its signal on. Fails with
        NotOwner, or RuntimeError if owned=false, when the caller does not hold the lock."""
        return self._call("await", in_ms(timeout), condition)

    def locked(self) -> bool:
        """Returns true if somebody holds the lock."""
        return self._call("locked")

    def locked_lock(self) -> bool:
        """Returns true if somebody holds the lock."""
        return self._call("locked")

    def lost(self, token: int, timeout: Optional[Time] = None) -> Optional[str]:
        """Waits until the hold with this token has ended. Returns how it ended: released, expired (the lease ran out)
        or session_ended; null if the wait ends first. An object remembers its latest 16 lost holds; an older one counts
        as released."""
        return self._call("lost", token, in_ms(timeout))

    def release_lock(self) -> None:
        """Releases the lock; the caller that has waited longest gets it at once. Fails with NotOwner if the caller does
        not hold it or has lost it, with RuntimeError if owned=false and it is not locked."""
        return self._call("release")

    def renew(self, lease: Time = 30.0) -> Hold:
        """Extends the caller's hold to lease from now: 1 ms to 30 days, or 0 for as long as the session lives. Never
        shortens it. Returns the token, which stays the same, and the lease. Fails with NotOwner if the caller holds
        nothing; the message says how a hold was lost."""
        return self._call("renew", in_ms(lease))

    def signal(self, n: int = 1, condition: str = '') -> None:
        """Wakes up to n callers that wait for the condition, the longest waiting first. Each goes on once it has the
        lock. Fails with NotOwner, or RuntimeError if owned=false, when the caller does not hold the lock."""
        return self._call("signal", n, condition)

    def notify(self, n: int = 1, condition: str = '') -> None:
        """Wakes up to n callers that wait for the condition, the longest waiting first. Each goes on once it has the
        lock. Fails with NotOwner, or RuntimeError if owned=false, when the caller does not hold the lock."""
        return self._call("signal", n, condition)

    def signal_all(self, condition: str = '') -> None:
        """Wakes all callers that wait for the condition. Fails with NotOwner, or RuntimeError if owned=false, when the
        caller does not hold the lock."""
        return self._call("signal_all", condition)

    def notify_all(self, condition: str = '') -> None:
        """Wakes all callers that wait for the condition. Fails with NotOwner, or RuntimeError if owned=false, when the
        caller does not hold the lock."""
        return self._call("signal_all", condition)

    def notifyAll(self, condition: str = '') -> None:
        """Wakes all callers that wait for the condition. Fails with NotOwner, or RuntimeError if owned=false, when the
        caller does not hold the lock."""
        return self._call("signal_all", condition)

    def token(self) -> Optional[int]:
        """Returns the fencing token of the caller's hold, or null if it holds nothing."""
        return self._call("token")


class RwlockOperations(ObjectOperations):
    """A lock that many holders can read under at the same time, or one can write under. Waiting callers get it in order
    of arrival: a reader that comes after a waiting writer waits behind it, so writers do not starve. It is reentrant
    and belongs to one holder of one session; it is released when the session ends. The writer may read too, and a
    reader that is the only holder may become the writer. At most 100,000 holders at the same time; one more fails with
    TooLarge."""

    def acquire_read(self, timeout: Optional[Time] = None) -> bool:
        """Acquires the lock for reading and holds it until it is released or the session ends. Waits while somebody
        writes or a writer waits; a caller that holds the lock already gets it at once. Returns true once acquired,
        false if the wait ends first. Fails with Denied for callers without a session."""
        return self._call("acquire_read", in_ms(timeout))

    def acquire_write(self, timeout: Optional[Time] = None) -> bool:
        """Acquires the lock for writing and holds it until it is released or the session ends. Waits while somebody
        else holds it. Returns true once acquired, false if the wait ends first. A reader that is the only holder
        becomes the writer at once and gets a new token. Fails with RuntimeError if the caller reads while others do and
        wants to wait: it would wait for itself. Fails with Denied for callers without a session."""
        return self._call("acquire_write", in_ms(timeout))

    def downgrade(self) -> None:
        """Turns one level of writing into one of reading, in one step: no other writer can come between. The token
        stays the same. Fails with NotOwner if the caller does not write or has lost the lock."""
        return self._call("downgrade")

    def lease_read(self, lease: Time = 30.0, timeout: Optional[Time] = None) -> Optional[Hold]:
        """Acquires the lock for reading, as acquire_read does, for lease: 1 ms to 30 days, or 0 for as long as the
        session lives. The host releases everything the caller holds when the lease runs out, unless it is renewed.
        Returns the fencing token, the lease, and how long the call waited, in ms; null if the wait ends first. Count
        the lease from when you sent the call, plus waited_ms."""
        return self._call("lease_read", in_ms(lease), in_ms(timeout))

    def lease_write(self, lease: Time = 30.0, timeout: Optional[Time] = None) -> Optional[Hold]:
        """Acquires the lock for writing, as acquire_write does, for lease. Lease and result are those of lease_read."""
        return self._call("lease_write", in_ms(lease), in_ms(timeout))

    def lost(self, token: int, timeout: Optional[Time] = None) -> Optional[str]:
        """Waits until the hold with this token has ended. Returns how it ended: released, expired (the lease ran out)
        or session_ended; null if the wait ends first. An object remembers its latest 16 lost holds; an older one counts
        as released."""
        return self._call("lost", token, in_ms(timeout))

    def readers(self) -> int:
        """Returns how many holders read."""
        return self._call("readers")

    def release_read(self) -> None:
        """Releases one level of reading. Fails with NotOwner if the caller does not read or has lost the lock."""
        return self._call("release_read")

    def release_write(self) -> None:
        """Releases one level of writing. Fails with NotOwner if the caller does not write or has lost the lock."""
        return self._call("release_write")

    def renew(self, lease: Time = 30.0) -> Hold:
        """Extends the caller's hold to lease from now: 1 ms to 30 days, or 0 for as long as the session lives. Never
        shortens it. Returns the token, which stays the same, and the lease. Fails with NotOwner if the caller holds
        nothing; the message says how a hold was lost."""
        return self._call("renew", in_ms(lease))

    def token(self) -> Optional[int]:
        """Returns the fencing token of the caller's hold, or null if it holds nothing."""
        return self._call("token")

    def writing(self) -> bool:
        """Returns true if somebody writes."""
        return self._call("writing")


class ScheduleOperations(ObjectOperations):
    """Calls other objects at a time, after a delay, or again and again. Each job has a name, so any number of programs
    can plan the same job, and it still runs once each time. A call is {object, op, args}, for example {"object":
    "jobs", "op": "put", "args": ["report"]}. Whoever plans it needs the permission to make it. Each run of a job is one
    call, which is repeated under its number after a crash: so it takes effect once, if the host keeps its object. A job
    never runs twice at the same time, even if it is planned anew meanwhile. A call fails if it has no answer within the
    time limit of its job, which is a minute unless you give one. If the object exists and has no such operation, or
    that takes other arguments, the job is refused. Times are those of the host's clock."""

    def after(self, name: str, delay: Time, call: ObjectCall, time_limit: Optional[Time] = None) -> bool:
        """Makes the call once, delay from now, at most 10 years. Returns false and changes nothing if a job with this
        name waits to make the same call once. If that job runs now, the new one runs after it. Otherwise as at."""
        return self._call("after", name, in_ms(delay), call, in_ms(time_limit))

    def at(self, name: str, time: Time, call: ObjectCall, time_limit: Optional[Time] = None) -> bool:
        """Makes the call once, at a time in seconds since 1970; at once if that has passed. The job is forgotten when
        it has succeeded. If it fails, it stays with the error until it is removed or planned again. Returns false and
        changes nothing if the same job waits already; another job with this name is replaced."""
        return self._call("at", name, moment_ms(time), call, in_ms(time_limit))

    def cron(self, name: str, expression: str, call: ObjectCall, zone: str = 'UTC', missed: str = 'once',
             time_limit: Optional[Time] = None) -> bool:
        """Makes the call whenever the cron expression says, for example 30 2 * * 1-5: minute, hour, day of the month,
        month, day of the week. If both kinds of days are given, a day of either counts. Also takes the forms of node-
        cron and Quartz, with the second first, and names such as @daily. With six fields, both kinds of days must
        match, as in node-cron. The zone is one such as Europe/Berlin. If a change of the clocks skips a time, the job
        runs when they change; a time that comes twice counts once. But if the hour begins with *, the job goes on as if
        the clocks had not changed. Otherwise as every."""
        return self._call("cron", name, expression, call, zone, missed, in_ms(time_limit))

    def every(self, name: str, every: Span, call: ObjectCall, missed: str = 'once',
              time_limit: Optional[Time] = None) -> bool:
        """Makes the call again and again, at an interval of 100 ms to 10 years that begins now. If runs were missed,
        the job runs once for all of them, with missed=all once for each, and with missed=skip not before its next time.
        Returns false and changes nothing if the same job exists already; another job with this name is replaced."""
        return self._call("every", name, interval_ms(every), call, missed, in_ms(time_limit))

    def job(self, name: str) -> ScheduledJob:
        """Returns a job: its call, when it runs, the times of its next and its last run, whether it runs now, how often
        it has run, the error of the last run if that failed, whether it is paused, and its time limit. Fails with
        KeyError if there is no job with this name."""
        return self._call("job", name)

    def jobs(self, after: str = '', most: int = 100) -> List[ScheduledJob]:
        """Returns the jobs whose names come after the given one, sorted by name. Returns at most 10,000, and fewer if
        they are large: go on after the last name."""
        return self._call("jobs", after, most)

    def pause(self, name: str) -> bool:
        """Pauses a job: it does not run until it is resumed, even if it is planned anew. A call that it makes now goes
        on. Returns false if it is paused already. Fails with KeyError if there is no job with this name."""
        return self._call("pause", name)

    def remove(self, name: str) -> bool:
        """Removes a job. A call that it makes now goes on. Returns false if there is no job with this name."""
        return self._call("remove", name)

    def resume(self, name: str) -> bool:
        """Lets a paused job run again. Runs whose time has passed meanwhile count as missed. Returns false if it is not
        paused. Fails with KeyError if there is no job with this name."""
        return self._call("resume", name)

    def size(self) -> int:
        """Returns the number of jobs."""
        return self._call("size")


class SemaphoreOperations(ObjectOperations):
    """A number of permits that callers acquire and release. Waiting callers are served in order of arrival: one that
    needs more permits than there are holds up those behind it, so it gets them in the end. Options: value, how many
    permits there are at first; owned. If owned is true, permits belong to one holder of one session: only that holder
    can release them, and they are released when the session ends. The permits of a holder have one fencing token, and a
    lease if wanted; of several leases the one that ends last counts. At most 100,000 holders at the same time; one more
    fails with TooLarge. If owned is false, the semaphore works as CPython's: anybody can release permits, even more
    than were acquired, and none come back from sessions that end."""

    def available(self) -> int:
        """Returns how many permits are free."""
        return self._call("available")

    def lost(self, token: int, timeout: Optional[Time] = None) -> Optional[str]:
        """Waits until the hold with this token has ended. Returns how it ended: released, expired (the lease ran out)
        or session_ended; null if the wait ends first. An object remembers its latest 16 lost holds; an older one counts
        as released."""
        return self._call("lost", token, in_ms(timeout))

    def renew(self, lease: Time = 30.0) -> Hold:
        """Extends the caller's hold to lease from now: 1 ms to 30 days, or 0 for as long as the session lives. Never
        shortens it. Returns the token, which stays the same, and the lease. Fails with NotOwner if the caller holds
        nothing; the message says how a hold was lost."""
        return self._call("renew", in_ms(lease))

    def token(self) -> Optional[int]:
        """Returns the fencing token of the caller's hold, or null if it holds nothing."""
        return self._call("token")


class SetOperations(ObjectOperations, Generic[V]):
    """A set with every operation of Python's. Members keep the order in which they were added. Any hashable value can
    be a member; 1, 1.0 and true are the same member. At most 10,000,000 members; more fail with TooLarge."""

    def add(self, member: V) -> None:
        """Adds a member. Does nothing if the set has it already."""
        return self._call("add", member)

    def add_if_absent(self, member: V) -> bool:
        """Adds a member. Returns true if the set did not have it."""
        return self._call("add_if_absent", member)

    def clear(self) -> None:
        """Removes all members."""
        return self._call("clear")

    def combine(self, operator: str, other: Any) -> Set[Any]:
        """Returns this set combined with the other by the operator | & - or ^, as a set. Does not change this set.
        Fails with TypeError if the other is not a set or frozenset."""
        return self._call("combine", operator, other)

    def combine_in_place(self, operator: str, other: Any) -> None:
        """Combines this set with the other by the operator | & - or ^, and keeps the result. This is Python's |= &= -=
        and ^=. Fails with TypeError if the other is not a set or frozenset."""
        return self._call("combine_in_place", operator, other)

    def combine_over(self, operator: str, other: Any) -> Set[Any]:
        """Returns the other combined with this set by the operator | & - or ^, as a set or frozenset like the other.
        Does not change this set. Fails with TypeError if the other is not a set or frozenset."""
        return self._call("combine_over", operator, other)

    def compare(self, operator: str, other: Any) -> bool:
        """Compares this set with another value. The operator is == or !=, or < <= > >= for subsets and supersets. Fails
        with TypeError for < <= > >= if the other is not a set or frozenset."""
        return self._call("compare", operator, other)

    def contains(self, member: V) -> bool:
        """Returns true if the set has the member. A set is looked up as a frozenset."""
        return self._call("contains", member)

    def copy(self) -> Set[Any]:
        """Returns the members as a set."""
        return self._call("copy")

    def discard(self, member: V) -> None:
        """Removes the member if the set has it."""
        return self._call("discard", member)

    def isdisjoint(self, other: Any) -> bool:
        """Returns true if no member is in the other."""
        return self._call("isdisjoint", other)

    def issubset(self, other: Any) -> bool:
        """Returns true if all members are in the other."""
        return self._call("issubset", other)

    def issuperset(self, other: Any) -> bool:
        """Returns true if the set has all members of the other."""
        return self._call("issuperset", other)

    def length(self) -> int:
        """Returns the number of members."""
        return self._call("length")

    def members(self) -> List[V]:
        """Returns the members as a list, oldest first."""
        return self._call("members")

    def pop(self) -> V:
        """Removes and returns the newest member. Fails with KeyError if the set is empty."""
        return self._call("pop")

    def range(self, offset: int = 0, most: int = 1000) -> List[V]:
        """Returns members from this offset on, up to most; an empty list after the last. Returns at most 10,000, and
        fewer if they are large, so that the answer fits a frame. Removing a member moves later ones up by one."""
        return self._call("range", offset, most)

    def range_before(self, offset: Optional[int] = None, most: int = 1000) -> Tuple[Any, ...]:
        """Returns a page of up to most members that ends before this offset, or the last page, as a tuple of the page's
        offset and a list. Clients call it by themselves when the whole does not fit a frame."""
        return self._call("range_before", offset, most)

    def remove(self, member: V) -> None:
        """Removes the member. Fails with KeyError if the set does not have it."""
        return self._call("remove", member)

    def remove_if_present(self, member: V) -> bool:
        """Removes the member if the set has it. Returns true if it did."""
        return self._call("remove_if_present", member)

    def repr(self) -> str:
        """Returns the set as Python writes it, oldest member first, cut after 1,048,576 characters."""
        return self._call("repr")

    def symmetric_difference(self, other: Any) -> Set[Any]:
        """Returns the members that are either in this set or in the other, but not in both, as a set. Does not change
        this set."""
        return self._call("symmetric_difference", other)

    def symmetric_difference_update(self, other: Any) -> None:
        """Removes the members that are also in the other, and adds those that are only there."""
        return self._call("symmetric_difference_update", other)


class TopicOperations(ObjectOperations, Generic[V]):
    """A log of messages that any number of readers follow, each at its own pace. Messages are numbered from 1; reading
    does not remove them. Options: history, how many of the latest messages are kept, at most 1,000,000; history_bytes,
    how many bytes they may take together, roughly. The oldest are dropped first; reading one that was dropped fails
    with Gap, unless the call has skip_lost. A subscription is a named position. The topic keeps it when the reader's
    session ends, and keeps the messages that it has not acknowledged, even beyond history."""

    def acknowledge(self, name: str, number: int) -> int:
        """Moves a subscription past the message with this number. Returns the number that it reads next; it never moves
        back. Fails with KeyError if there is no such subscription, and with BadArguments if the message is not
        published yet."""
        return self._call("acknowledge", name, number)

    def drop_unread(self, drops: bool) -> None:
        """With true, subscriptions keep no messages from being dropped: a publisher never fails with Full, and a slow
        reader fails with Gap. A new topic has false."""
        return self._call("drop_unread", drops)

    def next(self, name: str, most: int = 100, timeout: Optional[Time] = None,
             skip_lost: Optional[bool] = None) -> Messages:
        """Returns the messages from the subscription's position on, as read does. The position stays until acknowledge
        moves it, so messages that a reader did not finish are read again. Fails with KeyError if there is no such
        subscription, and with Gap if the message at its position was dropped. With skip_lost it then begins at the
        oldest message that is kept."""
        return self._call("next", name, most, in_ms(timeout), skip_lost)

    def publish(self, message: V) -> int:
        """Publishes a message and returns its number. Fails with TooLarge if the message alone is larger than
        history_bytes. Fails with Full if the messages that a subscription has not acknowledged would exceed
        history_bytes, or be more than 1,000,000."""
        return self._call("publish", message)

    def publish_many(self, messages: List[V]) -> int:
        """Publishes 1 to 10,000 messages, all of them or none, with no other message between them. Returns the number
        of the last. Otherwise as publish."""
        return self._call("publish_many", messages)

    def range(self) -> MessageRange:
        """Returns the number of the oldest message that is kept, and the number that the next message will get."""
        return self._call("range")

    def read(self, from_: int, most: int = 100, timeout: Optional[Time] = None,
             skip_lost: Optional[bool] = None) -> Messages:
        """Returns the messages from this number on, up to most. Waits until there is one; returns no messages if the
        wait ends first. Returns at most 10,000, and fewer if they are large. Fails with Gap if the message was dropped
        already, and with BadArguments for a number after the next one to be published. With skip_lost it begins at the
        oldest message that is kept instead of failing with Gap; 'first' shows how many were lost."""
        return self._call("read", from_, most, in_ms(timeout), skip_lost)

    def subscribe(self, name: str, from_: Optional[int] = None, skip_lost: Optional[bool] = None) -> int:
        """Creates a subscription that reads from this message number on, or from the next message if from is null.
        Returns the number. An existing subscription stays where it is. A name has 1 to 255 characters. Fails with
        TooLarge above 10,000 subscriptions, and with Gap if the message was dropped already. With skip_lost it then
        begins at the oldest message that is kept."""
        return self._call("subscribe", name, from_, skip_lost)

    def subscriptions(self) -> Dict[Any, Any]:
        """Returns the subscriptions by name, oldest first, each with the number that it reads next."""
        return self._call("subscriptions")

    def unsubscribe(self, name: str) -> bool:
        """Removes a subscription. Returns true if there was one."""
        return self._call("unsubscribe", name)


class ValueOperations(ObjectOperations, Generic[V]):
    """One value, as Python's SyncManager.Value: the typecode is kept but not checked. Every change is atomic."""

    def add(self, amount: Any = 1) -> V:
        """Adds to the value and returns the sum: a whole number of any size, or a float. Fails with TypeError if the
        value is not a number."""
        return self._call("add", amount)

    def compare_and_set(self, expected: V, value: V) -> bool:
        """Replaces the value if it equals the expected one. Returns true if it did."""
        return self._call("compare_and_set", expected, value)

    def get(self) -> V:
        """Returns the value."""
        return self._call("get")

    def get_and_set(self, value: V) -> V:
        """Replaces the value and returns the previous one."""
        return self._call("get_and_set", value)

    def repr(self) -> str:
        """Returns the value as Python writes it, such as Value('i', 1), cut after 1,048,576 characters."""
        return self._call("repr")

    def set(self, value: V) -> None:
        """Replaces the value."""
        return self._call("set", value)

    def typecode(self) -> Any:
        """Returns the typecode that the value was made with. It can be any value, such as "i" or a class of Python's
        ctypes."""
        return self._call("typecode")
