/**
 * One object's life: its state, its turns, the callers that wait in it. A host runs it as an
 * {@link io.holdfast.object.ObjectVerticle}.
 */
package io.holdfast.object;

/*
 * For those who change this package. These notes stay out of the published Javadoc.
 *
 * This package has the API, and the turn with all that reaches into SharedObject and WaitLine: users extend and call
 * these, so their inner members cannot be public. The sub-packages use this package, and have no cycles among them.
 *
 * CALLS
 *
 * - Callers are served in order of arrival. If a waiting caller needs more than is available, the callers behind it
 *   wait too.
 * - A batch is one turn, in which the clock stands still. If a call fails, the facts are undone in reverse order
 *   (UndoLog), and nothing reaches the journal. So whatever an undone operation leaves behind, such as a timer, must
 *   have no effect. If a type cannot undo its facts, the batch runs on a copy of the object, whose state may have at
 *   most 10,000 facts.
 * - An object removes nothing that its caller cannot receive. If the result does not fit the caller's frame or Java
 *   class (Call.refusalOf), the facts are undone. A remote Java client can check the class only after it has the
 *   answer. If the result does not fit, it calls put_back.
 * - A call that could never run is refused. While an operation waits for a Future, its object runs nothing else. A call
 *   that this operation causes to the same object would therefore wait for ever. The object recognises such a call by
 *   its Origin, which travels in the OperationContext of the user's code.
 *
 * HOLDING AND WAITING
 *
 * - When a session ends, facts release its locks, permits and leased items, and its parked calls end.
 * - A client without a connection is given nothing. Its parked calls keep their places, but the callers behind them are
 *   served meanwhile (WaitLine.setAside).
 * - The highest fencing token that an object has seen is a CommonFact. It stays raised even if the guarded operation
 *   fails, and parked calls with a lower token are refused. docs/architecture.md says where tokens come
 *   from.
 *
 * STATE
 *
 * - Expiry is a fact, which an object commits before its next call, or when its timer fires. Nobody hears of an expiry
 *   before it is committed.
 * - Watchers ask for the next facts (Feed), and get only committed facts. So a slow watcher costs the host nothing. If
 *   it falls too far behind, it gets the current state instead.
 *
 * OBJECTS IN WORKERS
 *
 * An object whose class is in a worker has a StandIn on the node that has the pool "workers". Each operation of the
 * object is a call of that pool, which handles deadlines, cancellations and lost workers. StandIns makes each object
 * once, and ends it when its worker ends. In a cluster, the log records the workers and stand-ins, but no arguments or
 * results. It only gets an intent record before each call that must not run twice (PassedCalls).
 */
