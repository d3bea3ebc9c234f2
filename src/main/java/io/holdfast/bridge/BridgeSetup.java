package io.holdfast.bridge;

import io.holdfast.host.Host;
import io.holdfast.object.Clock;
import io.holdfast.wire.ConnectionLimiter;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What the event loops of one bridge have in common.
 *
 * @param challenges gives 32 new random bytes each time
 * @param loops all event loops of the Vert.x instance
 * @param listeners by the threads of their loops; thread-safe
 * @param owed for answers that clients have not taken yet
 * @param pickles of clients with the shared key
 * @param usersPickles of the others
 * @param isForCallers whether it is that of a {@link CallerBridge}
 */
record BridgeSetup(Host host, BridgeOptions options, ConnectionLimiter limiter, Clock clock, String server,
    Supplier<byte[]> challenges, List<EventExecutor> loops, Map<Thread, BridgeListener> listeners, OwedMemory owed,
    PickledValues pickles, PickledValues usersPickles, boolean isForCallers) {
}
