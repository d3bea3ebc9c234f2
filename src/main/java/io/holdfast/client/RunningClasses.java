package io.holdfast.client;

import io.holdfast.client.call.CallTerms;
import io.holdfast.host.HostOperations;
import io.holdfast.model.binding.schemas.ReadersClasses;
import io.holdfast.model.binding.schemas.TypedReads;
import io.holdfast.schema.ClassSchema;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** What a client knows about the classes of actors at the host, so that typed reads agree with them. Thread-safe. */
final class RunningClasses {
  /** A client notices a deployment after this time. */
  private static final long FRESH_MS = 1_000;
  private static final long TIMEOUT_MS = 5_000;

  /** The schemas of one type, and the readers that follow from them. */
  private record KnownType(TypedReads reads, Map<ReadersClasses, TypedReader> readers) {
  }

  private final Vertx vertx;
  private final HostOperations host;
  private final Map<String, Future<KnownType>> byType = new ConcurrentHashMap<>();
  private final Map<String, TypedReads> latest = new ConcurrentHashMap<>(); // for when the host does not answer

  RunningClasses(Vertx vertx, HostOperations host) {
    this.vertx = vertx;
    this.host = host;
  }

  /** Completes on any thread. It never fails: without the host's schemas, the reader's class decides. */
  Future<TypedReader> readerOf(ReadersClasses classes) {
    return classes == null || !classes.hasVersion() ? Future.succeededFuture(TypedReader.AS_STORED)
        : schemasOf(classes.type())
            .map(type -> type.readers.computeIfAbsent(classes, first -> new TypedReader(classes, type.reads)));
  }

  private Future<KnownType> schemasOf(String type) {
    Promise<KnownType> asked = Promise.promise();
    Future<KnownType> known = byType.putIfAbsent(type, asked.future());
    if (known != null) {
      return known;
    }
    // The timer of a verticle would end with that verticle, and leave the entry for ever.
    ((ContextInternal) vertx.getOrCreateContext()).nettyEventLoop()
        .schedule(() -> byType.remove(type), FRESH_MS, TimeUnit.MILLISECONDS);
    ((HostOperations) ObjectProxy.behind(host).with(CallTerms.OFF_CONTEXT.withTimeout(TIMEOUT_MS)).newProxy())
        .actorSchemas(type).map(all -> new TypedReads(all.running().map(ClassSchema::parse).orElse(null),
            all.remembered().stream().map(ClassSchema::parse).toList()))
        .onSuccess(reads -> latest.compute(type, (same, before) -> reads.known().isEmpty() ? null : reads))
        .otherwise(unknown -> latest.getOrDefault(type, TypedReads.WITHOUT_CLASS))
        .map(reads -> new KnownType(reads, new ConcurrentHashMap<>())).onComplete(asked);
    return asked.future();
  }
}
