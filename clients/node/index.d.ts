import type { ConnectionOptions } from 'node:tls';
import type { Errors, Host, Types } from './types.js';

export * from './types.js';

/** A whole number. Beyond 2^53 it is a bigint, in results too. */
export type Integer = number | bigint;

export interface ConnectOptions {
  /** The host's shared key, or that of the user. White space and a byte order mark around it do not count. */
  key?: string | Uint8Array;
  /** The file with the key, if there is no `key`. `holdfast serve` writes it to data/authkey. */
  keyFile?: string | URL;
  /** The user to connect as; by default the client has the shared key. */
  user?: string;
  /** For a connection over TLS: the options of tls.connect, and PEM files that are read for each connection. */
  tls?: ConnectionOptions & { caFile?: string; certFile?: string; keyFile?: string };
  /**
   * How long the host keeps the session while the connection is broken, in milliseconds. After that its locks are
   * released. The default is 10,000.
   */
  lease?: number;
  /**
   * How long calls wait while no host can be reached, in milliseconds. Then they fail with Unavailable, or with Unknown
   * if they may have run. If the client holds a lock, they wait for the lease at most. The default is 30,000.
   */
  patience?: number;
  /**
   * How long to try the first connection again while no host answers, in milliseconds. A wrong key or a TLS failure
   * ends the wait. By default, each address is tried once.
   */
  waitForHost?: number;
  /** Adds the W3C trace context of the calling code to the headers, for each call. */
  trace?: (headers: Record<string, string>) => void;
}

/**
 * Connects to a host. Rejects with Unavailable if none answers there, and with Denied if the key is wrong.
 *
 * When the connection breaks later, the client connects again and repeats the calls without an answer; each runs once.
 *
 * @param address 'host:port'; the port may be left out if it is 7870. Separate several hosts of a cluster by commas:
 *     when one is lost, the client goes on at the next
 */
export function connect(address: string, options: ConnectOptions): Promise<Holdfast>;

export interface CommonOptions {
  /** Drops the object after this time. */
  ttl_ms?: number;
  /** With true, each use starts `ttl_ms` again: the object ends when it is idle. The next call makes it again. */
  ttl_idle?: boolean;
  /** Whether the object outlives its host. By default it does if it has a name and the host a journal. */
  durability?: 'journal' | 'memory';
}

/**
 * The types of actors that TypeScript knows. The file that `holdfast types` prints adds a member for each, with its
 * `operations`, its `state` and its `entries`.
 */
export interface Actors {}

/** The proxy of an actor of a known type. What every object can do hides an operation of that name, except describe. */
export type Actor<T extends keyof Actors> =
  Omit<Actors[T]['operations'], Exclude<keyof SharedObject, 'describe'> | 'then'> & SharedObject;

/** The state of an actor of a known type, as it is stored. */
export type StateOf<T extends keyof Actors> = Actors[T]['state'];

// The overloads for known actors have more type parameters, so a call such as `state<any>(…)` skips them.

/** A client of a host. It is one session: locks and waiting calls of its proxies end with it. */
export interface Holdfast extends Types {
  /** The operations of the host itself. */
  readonly host: Host;
  /**
   * An object of any type, or of a class that a worker offers. The options `args` and `named` are the arguments of its
   * constructor. T has the class's methods, which return promises.
   */
  object<T = HostedObject>(type: string, name: string | Literal, options?: object): T & SharedObject;
  object<T = HostedObject>(type: string, options?: object): T & SharedObject;
  /** The actor of this type and key. Its first call makes it. */
  actor<T extends keyof Actors, K extends Key>(type: T, key: K): Actor<T>;
  /** The actor of this type and key. Its first call makes it. T has its operations, which return promises. */
  actor<T = HostedObject>(type: string, key: Key): T & SharedObject;
  /** The last committed state of an actor, as it is stored. It waits for no operation, and needs no class. */
  state<T extends keyof Actors, K extends Key>(type: T, key: K,
    options?: ReadOptions): Promise<ActorState<StateOf<T> | null>>;
  /** The same for a type that `Actors` lacks. */
  state<S = any>(type: string, key: Key, options?: ReadOptions): Promise<ActorState<S | null>>;
  /** Finds actors by their states. It asks for the next page when the loop wants more. */
  states<T extends keyof Actors, S extends StateOf<T>>(type: T,
    options?: SortOptions): AsyncGenerator<ActorState<S>, void>;
  /** The same for a type that `Actors` lacks. */
  states<S = any>(type: string, options?: SortOptions): AsyncGenerator<ActorState<S>, void>;
  /** One page of a sorted search. Without `orderBy`, the actors come in the order of their names. */
  page<T extends keyof Actors, S extends StateOf<T>>(type: T, options?: PageOptions): Promise<ActorPage<S>>;
  /** The same for a type that `Actors` lacks. */
  page<S = any>(type: string, options?: PageOptions): Promise<ActorPage<S>>;
  /** Counts the actors that a search finds, and adds up their numbers at the paths in `sum`. */
  totals<P extends string = never>(type: string, options?: TotalsOptions<P>): Promise<Totals<P>>;
  /** The entries that an actor has under this name, by their keys. It asks for a page when the loop wants more. */
  entries<T extends keyof Actors, K extends Key, N extends keyof Actors[T]['entries']>(type: T, key: K, name: N,
    options?: EntryOptions): AsyncGenerator<ActorEntry<Actors[T]['entries'][N]>, void>;
  /** The same for entries that `Actors` lacks. */
  entries<V = any, K extends EntryKey = EntryKey>(type: string, key: Key, name: string,
    options?: EntryOptions): AsyncGenerator<ActorEntry<V, K>, void>;
  /**
   * Changes parts of a state without an operation. Rejects with StaleToken if the state changes meanwhile, and with
   * BadArguments if the result does not fit the class.
   *
   * @param changes or a function that returns them for the present state
   */
  mend<T extends keyof Actors, K extends Key>(type: T, key: K,
    changes: StateChanges<StateOf<T>> | ((state: StateOf<T>) => StateChanges<any> | Promise<StateChanges<any>>),
    options?: ReadOptions): Promise<void>;
  /** The same for a type that `Actors` lacks, and for values that the host converts, such as the text of a decimal. */
  mend<S = any>(type: string, key: Key,
    changes: StateChanges<S> | ((state: S) => StateChanges<S> | Promise<StateChanges<S>>),
    options?: ReadOptions): Promise<void>;
  /**
   * The answer of a reading operation now, and each new answer after a change of the actor's state or entries:
   * `follow(auction, (a) => a.highest())`. An operation that is not marked as reading is refused with BadArguments.
   */
  follow<A extends SharedObject, R>(actor: A, question: (actor: A) => PromiseLike<R>,
    options?: Abortable): AsyncGenerator<R, never>;
  /**
   * The answer of a reading operation now, and each new answer after a change of the actor's state or entries:
   * `follow(auction, (a) => a.highest())`. An operation that is not marked as reading is refused with BadArguments.
   */
  follow<A extends SharedObject, R>(actor: A, question: (actor: A) => PromiseLike<R>,
    options?: Abortable): AsyncGenerator<R, never>;
  /**
   * The state now, and the latest one after each change. It can skip states, and goes on through lost connections and
   * changes of the leader.
   */
  follow<T extends keyof Actors, K extends Key>(type: T, key: K,
    options?: ReadOptions): AsyncGenerator<ActorState<StateOf<T> | null>, never>;
  /** The same for a type that `Actors` lacks. */
  follow<S = any>(type: string, key: Key,
    options?: ReadOptions): AsyncGenerator<ActorState<S | null>, never>;
  /** Waits for an answer of a reading operation that meets the condition. It asks as `follow` does. */
  until<A extends SharedObject, R, S extends R>(actor: A, question: (actor: A) => PromiseLike<R>,
    holds: (answer: R) => answer is S, options?: Abortable): Promise<S>;
  until<A extends SharedObject, R>(actor: A, question: (actor: A) => PromiseLike<R>, holds: (answer: R) => unknown,
    options?: Abortable): Promise<R>;
  /** Waits for an answer of a reading operation that meets the condition. It asks as `follow` does. */
  until<A extends SharedObject, R, S extends R>(actor: A, question: (actor: A) => PromiseLike<R>,
    holds: (answer: R) => answer is S, options?: Abortable): Promise<S>;
  until<A extends SharedObject, R>(actor: A, question: (actor: A) => PromiseLike<R>, holds: (answer: R) => unknown,
    options?: Abortable): Promise<R>;
  /** Waits until the actor has a state that meets the condition. It can skip states, so give one that stays true. */
  until<T extends keyof Actors, K extends Key>(type: T, key: K, holds: (state: StateOf<T>) => unknown,
    options?: ReadOptions): Promise<StateOf<T>>;
  /** The same for a type that `Actors` lacks. */
  until<S = any>(type: string, key: Key, holds: (state: S) => unknown, options?: ReadOptions): Promise<S>;
  /** The object that has this name, and later the next one of that type. Rejects with NoSuchObject if there is none. */
  find<T = HostedObject>(name: string | Literal): Promise<T & SharedObject>;
  /** The object that a reference names, and no other: when it is gone, calls reject with ObjectGone. */
  at<T = HostedObject>(reference: Reference | SharedObject): T & SharedObject;
  /**
   * Sets the function that hears when a listener that you have passed to an object has missed events, or has ended.
   * Without one, the client emits the process warning HOLDFAST_LISTENER.
   */
  onListenerNotice(handler: (notice: ListenerNotice) => unknown): void;
  /**
   * Runs up to 1,000 calls of several objects as one: either all take effect or none, and nobody sees a part of it. The
   * function must not await the calls that it makes, but can pass their promises to later ones. Returns their results.
   * With an idempotency key, a repeat of the same calls gets the first results.
   */
  batch(record: (together: Together) => void, options?: Pick<Terms, 'idempotencyKey'>): Promise<any[]>;
  /**
   * Ends the session: the host releases the locks that its proxies hold, and cancels their waiting calls. Later calls
   * reject with Unavailable.
   */
  close(): Promise<void>;
}

/** The state of an actor. The items of a queue of changes have this form, too. */
export interface ActorState<S = any> {
  /** TYPE/KEY */
  actor: string;
  key: string;
  /** Higher for each later state of this actor. A read that finds no state gives 0. */
  number: number;
  /** Of the class that has stored it. */
  version: number;
  state: S;
  /** How many entries it has, by their names. Absent if it has none. */
  entries?: Record<string, number>;
  /** Only in a queue of changes: what this change has done to the entries. */
  changed?: ChangedEntries[];
}

export type EntryKey = string | Integer;

/** A key as an argument. A literal stands for its text. */
export type Key = EntryKey | Literal;

/** One of an actor's entries, as it is stored. */
export interface ActorEntry<V = any, K extends EntryKey = EntryKey> {
  key: K;
  /** Of the class that has stored it. */
  version: number;
  value: V;
}

/** What one operation has done to the entries of one name. */
export interface ChangedEntries {
  name: string;
  /** Whether all earlier ones are gone. That comes before `put`. */
  cleared: boolean;
  put: ActorEntry[];
  removed: EntryKey[];
}

export interface EntryOptions extends ReadOptions {
  /** Only this key and higher ones. */
  from?: Key;
  /** Only this key and lower ones. */
  through?: Key;
  /** Only lower keys. */
  before?: Key;
  /** Only keys that begin with this text. */
  prefix?: string;
  /** The highest key first. */
  reverse?: boolean;
}

/** New values by their paths, such as 'address.city'. With undefined, the part is removed. */
export type StateChanges<S = any> = Partial<S> | Record<`${string}.${string}`, unknown>;

/** A path, an operator and a value; or the same as text: 'total>=100'. */
export type StateCondition = string
  | readonly [path: string | readonly (string | number)[], operator: '=' | '==' | '!=' | '<' | '<=' | '>' | '>=',
    value: unknown]
  | readonly [path: string | readonly (string | number)[], operator: 'in',
    values: readonly unknown[] | ReadonlySet<unknown>];

export interface Abortable {
  /** Ends it: it rejects with the signal's reason. `AbortSignal.timeout(ms)` sets a time limit. */
  signal?: AbortSignal;
}

export interface ReadOptions extends Abortable {
  /** The version of the actor's class that this program is written for. The class converts what others have stored. */
  version?: number;
}

export interface SearchOptions extends ReadOptions {
  /** Values by their paths, for equality; or conditions. All must hold. */
  where?: string | readonly StateCondition[] | Record<string, unknown>;
  /** The beginning of the keys. */
  prefix?: string;
}

export interface SortOptions extends SearchOptions {
  /** Up to four paths. '-placed' puts the highest value first. Null comes last. */
  orderBy?: string | readonly string[];
}

export interface PageOptions extends SortOptions {
  /** The most actors on the page, from 1 to 1,000. The default is 100. */
  limit?: number;
  /** The `next` of the page before. */
  after?: string | null;
}

export interface TotalsOptions<P extends string = string> extends SearchOptions {
  /** Up to eight paths of numbers. */
  sum?: P | readonly P[];
}

export interface SearchCost {
  /** How many states the hosts have read. */
  read: number;
  /** The paths of the index that they have used; empty if there was none. */
  index: string[];
}

export interface ActorPage<S> extends SearchCost {
  states: ActorState<S>[];
  /** Pass it as `after` to get the following page. It is null on the last page. */
  next: string | null;
}

export interface Totals<P extends string = string> extends SearchCost {
  count: number;
  /** A sum of decimals is exact text, such as '59.70'. */
  sums: Record<P, Integer | string>;
}

/** Gives an object for a batch: its calls become parts of the batch. If it has a guard, the whole batch has. */
export interface Together {
  <T extends SharedObject>(object: T): T;
  /** Requires something of a result. If it is not so, the batch changes nothing and rejects. Returns the result. */
  must<R>(result: Promise<R>, be: '==' | '!=' | '<' | '<=' | '>' | '>=', value: unknown): Promise<R>;
}

/** An object of a class that TypeScript knows nothing of. */
export type HostedObject = Record<string, (...args: any[]) => Promise<any>>;

export interface Terms {
  /**
   * The deadline in milliseconds. A call that has not run by then rejects with Timeout. The default is 30,000, counted
   * from the end of the call's own wait; a call that waits for ever has none.
   */
  timeout?: number;
  /**
   * Cancels the calls that have not run: they reject with the signal's reason, as fetch does. A call that has run
   * already keeps its answer.
   */
  signal?: AbortSignal;
  /**
   * Refuses the calls with StaleToken when a later holder of the lock has called the object in the same way. If the
   * guard is a Hold, they reject with the reason of its signal once that is aborted.
   */
  guard?: { lock: string; token: number; signal?: AbortSignal };
  /**
   * For a method of an actor or a durable object, or for a batch: the first call with this key runs, and a repeat gets
   * the first answer, also in another process. 1 to 255 characters. `undefined` is a TypeError, so that a missing id
   * does not go unnoticed.
   */
  idempotencyKey?: string | Literal;
  /** With true, the proxy means the present object alone, not the next one of its name. */
  pinned?: boolean;
}

/** What every object can do. Each proxy is a holder of its own: two proxies of one lock exclude each other. */
export interface SharedObject {
  /** Returns a proxy for the same object and holder, with other terms for its calls. */
  with(terms: Terms): this;
  /** Names this life of the object. It can be stored in other objects. */
  reference(): Promise<Reference>;
  /** Returns the object's name, type, options, number of changes and waiting callers, and what its type adds. */
  describe(): Promise<any>;
  /** Removes the object and frees its name. Calls that wait in it reject with ObjectGone. */
  drop(): Promise<void>;
  /** Drops the object after this time, or with `idle` when nobody has called it for so long. */
  expireAfter(ttlMs: number, idle?: boolean): Promise<void>;
  /** Removes the expiry. Returns true if one was set. */
  neverExpire(): Promise<boolean>;
  /**
   * Runs up to 1,000 calls as one: nothing else runs in between, and either all take effect or none. The function must
   * not await the calls that it makes. Returns their results.
   */
  batch(record: (calls: this) => void): Promise<any[]>;
  /**
   * The changes of the object, from this one on. The first is its present state, unless `from` is the number of a
   * change that the host still has. Skips and repeats nothing when the connection breaks. If the object was gone after
   * an interruption, a proxy by name goes on at the next one, and tells its incarnation and state. So does the
   * proxy of an actor that was removed.
   */
  watch(from?: number): AsyncGenerator<Change, never>;
}

export type Change =
  | { number: number; fact: string; parts: any }
  /** The facts that give the state after the change of that number; null if they are too large. */
  | { number: number; state: { fact: string; parts: any }[] | null; incarnation?: number };

/** The name of the actor with this key, as in the call of a schedule. It escapes some characters of the key. */
export function actorName(type: string, key: string | number | bigint | Literal): string;

/** Whether two proxies or references mean the same object. Throws a TypeError for a proxy that was not used yet. */
export function sameObject(one: SharedObject | Reference, other: SharedObject | Reference): boolean;

export interface ListenerNotice {
  /** The function or object that you have passed. */
  readonly listener: any;
  /** The name of the object; for a child, the name of its parent. */
  readonly object: string;
  /** After 'missed', the listener gets further events. After 'ended', it gets none until you pass it again. */
  readonly kind: 'missed' | 'ended';
  readonly reason: string;
}

export type DictChange<K = any, V = any> =
  | { kind: 'set'; key: K; value: V }
  | { kind: 'removed' | 'expired'; key: K; value?: undefined }
  /** Changes may be missing here. Read the dict again; later changes follow as usual. */
  | { kind: 'gap'; key?: undefined; value?: undefined };

export interface DictListening {
  /** Stops listening: the listener is not called again. */
  close(): void;
  /** Resolves after this or the client is closed. Rejects if it ends for another reason, such as ObjectGone. */
  readonly ended: Promise<void>;
}

export interface Listened<K, V> {
  /**
   * Calls the listener with each change of an entry, in order, and awaits what it returns. Once the promise has
   * resolved, the listener gets every later change, or a gap in its place.
   */
  listen(listener: (change: DictChange<K, V>) => unknown): Promise<DictListening>;
}

/** A lock while it is held. Pass it as `guard` to the objects that the lock protects. */
export interface Hold {
  readonly lock: string;
  readonly token: number;
  /** Is aborted as soon as you may not hold the lock any more, also if it is gone with its node. */
  readonly signal: AbortSignal;
}

export interface Holder {
  /**
   * Resolves as soon as you may not have the hold with this token any more, and never rejects. 'dropped' says that the
   * lock itself is gone, as when its node has died. After 'unknown', release the lock, in case you still have it.
   */
  whenEnded(token: number): Promise<'released' | 'expired' | 'session_ended' | 'dropped' | 'unknown'>;
}

export interface Exclusive extends Holder {
  /**
   * Acquires the lock, or one permit, runs the function and releases it. Rejects with NotOwner if the lock was lost
   * meanwhile. Blocks exclude each other. Only code inside the block can acquire an rlock or a condition again.
   */
  using<T>(work: (hold: Hold) => T | Promise<T>): Promise<T>;
}

export interface ReadersAndWriter extends Holder {
  /** Runs the function while nobody writes. */
  usingRead<T>(work: (hold: Hold) => T | Promise<T>): Promise<T>;
  /** Runs the function while nobody else reads or writes. */
  usingWrite<T>(work: (hold: Hold) => T | Promise<T>): Promise<T>;
}

export interface Consumed<V> {
  /**
   * A consumer. Runs the function for each job, extends the lease meanwhile, and acknowledges the job. If the
   * function throws, the job goes back with the error and a growing delay. Resolves when the loop has ended and its
   * jobs are settled: at SIGTERM, by `signal` or `wait`, or when the queue is shut down and empty.
   */
  consume(work: (job: LeasedJob<V>) => unknown, options?: ConsumeOptions<V>): Promise<void>;
}

/** Times are in milliseconds, and at most 24 days. */
export interface ConsumeOptions<V = any> {
  /** The lease of a job, which the loop extends after each third of it. The default is 30,000. */
  lease?: number;
  /** After this time a job has failed, and is delivered again even if it still runs. By default there is no limit. */
  timeLimit?: number | null;
  /** The delay after a job's first failure, which doubles with each delivery. The default is 1,000. */
  backoff?: number;
  /** The longest delay. The default is 300,000. */
  maxBackoff?: number;
  /** Ends the loop when no job has come for this time. By default it waits for ever. */
  wait?: number | null;
  /** How many jobs run at the same time, at most 1,000. The default is 1. */
  concurrency?: number;
  /** Ends the loop after the jobs that run. */
  signal?: AbortSignal;
  /** With false, the loop does not listen for SIGTERM. */
  stopOnSigterm?: boolean;
  /** Hears of jobs that fail, and of outages. By default they go to console.error. */
  onError?: (error: unknown, job?: LeasedJob<V>) => void;
}

export interface LeasedJob<V = any> {
  readonly item: V;
  /** The id of this delivery, as `traceOf` takes it. */
  readonly id: number;
  /** How often the job was delivered, this time included. */
  readonly count: number;
  /** Is aborted when the time limit is over, or the lease is lost. */
  readonly signal: AbortSignal;
  /** Gives the job back now, with a delay of your own. With `retry: false` it becomes a dead letter. */
  fail(error: unknown, options?: { retry?: boolean; delay?: number }): Promise<void>;
}

export interface Mapped<V> {
  /**
   * Calls a function that workers offer with each item, and returns the results in the order of the items. The first
   * failure cancels the calls that have not started. The calls have no deadline, unless `with` has set one.
   */
  map<R = V>(name: string, items: Iterable<V>, options?: MapOptions): Promise<R[]>;
}

export interface MapOptions {
  /** How many calls are in flight at a time, from 1 to 1,000. The default is 100. */
  concurrency?: number;
  /** How often an item may run if workers are lost, as in `call`. */
  tries?: number;
}

export interface Followed<V> {
  /**
   * The messages from this number on; by default those that are published from now on. With the name of a subscription
   * it begins at its position, which moves past a message when the loop asks for the next one. It fails with Gap if the
   * topic has dropped messages that it has not read; with `skipLost` it goes on with the oldest that is kept.
   */
  follow(from?: number | string, options?: { skipLost?: boolean }): AsyncGenerator<V, never>;
}

/** Offers classes and functions of this program to all clients of a host. */
export class Worker {
  /** `parallel` is how many functions may run at the same time, 1 by default: more are useful when they are async. */
  constructor(options?: { name?: string; parallel?: number });
  /**
   * Offers a class: clients make objects of it, which live here and run one method at a time. Methods may be async.
   * Names that begin with _ stay private.
   */
  host(type: new (...args: any[]) => object, name?: string): this;
  /** Offers a function, which may be async. */
  offer(code: (...args: any[]) => unknown, name?: string): this;
  /** Attaches to a host. When the connection breaks it attaches again, without the objects that it had. */
  attach(address: string, options: Omit<ConnectOptions, 'lease'>): Promise<void>;
  /** Takes no more calls, finishes those that run, and leaves the host. */
  close(): Promise<void>;
}

/** An error of a call on a shared object. Its class is in `errors`. */
export class HoldfastError extends Error {
  constructor(message?: string, options?: ErrorOptions);
  /** The name of its class: 'Empty'. */
  readonly code: Exclude<keyof typeof errors, symbol | number>;
  /** False if the call surely had no effect. */
  readonly mayHaveRun: boolean;
}

/** What the code of a shared object threw. */
export interface Failed extends HoldfastError {
  /** The class of the exception: KeyError, ValueError and so on, also for what Java or JavaScript threw. */
  readonly type: string;
  /** What it was raised with: the missing key of a KeyError. */
  readonly arguments: any[];
  /** Its stack trace there; empty for errors of the built-in types. */
  readonly remoteStack: string;
  /** Its fields that hold plain data, up to about 4 KB. Java's names are in snake case. */
  readonly attributes: Record<string, any>;
}

/** The class of each error, by its code. */
export const errors: Errors & {
  /** The code of the object threw an exception. */
  Failed: new (message: string) => Failed;
};

/** Names one life of a shared object. Store it in other objects; `holdfast.at(reference)` gives a proxy. */
export class Reference {
  constructor(name: string, type: string, incarnation: number);
  readonly name: string;
  readonly type: string;
  readonly incarnation: number;
}

/** A Python tuple, for keys of dicts and members of sets: `Tuple.of('a', 1)`. Everywhere else an array will do. */
export class Tuple<T = any> extends Array<T> {}

/** A Python frozenset, for the same places. */
export class FrozenSet<T = any> extends Set<T> {}

/** A float without a fraction: `new Float(2)` is 2.0 in Python, where the number 2 is an int. */
export class Float extends Number {}

/** A value that JavaScript has no type for, such as an instance of a Python class. Pass it on as it is. */
export class Opaque {
  private constructor();
  /** The text of a Literal, such as '19.90'. For any other value, its JSON. */
  toString(): string;
  /** The text of a Literal. For any other value, its tagged form. */
  toJSON(): string | object;
}

/** A decimal, a date, a time of day, a duration or a UUID. `String(value)` is its text. */
export interface Literal extends Opaque {
  readonly json: { readonly $foreign: { readonly language: string; readonly type: string; readonly parts: string } };
}
