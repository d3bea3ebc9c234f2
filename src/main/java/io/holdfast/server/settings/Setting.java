package io.holdfast.server.settings;

import io.holdfast.bridge.BridgeOptions;
import io.holdfast.host.ClusterOptions;
import io.holdfast.host.HostOptions;
import io.holdfast.http.HttpOptions;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.object.ObjectLimits;
import io.holdfast.python.PythonOptions;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Every setting of a host: its key in the configuration file, its kind and its default. Reading and
 * {@code docs/settings.md} follow this table.
 */
@ApiStatus.Internal
public enum Setting {
  BRIDGE("bridge", SettingKind.listening(), "127.0.0.1:7870",
      "The address of the bridge: HOST:PORT, with port 0 for any free port, or off."),
  PYTHON("python", SettingKind.listening(), "127.0.0.1:7871",
      "The address for programs that use multiprocessing.managers: HOST:PORT, with port 0 for any free port, or off."),
  PYTHON_MD5("pythonMd5", SettingKind.flag(), true,
      "Accept clients of Python 3.11 and older. They can only authenticate with HMAC-MD5."),
  HTTP("http.address", SettingKind.listening(), "127.0.0.1:7872",
      "The address of the dashboard, metrics, health and calls over HTTP: HOST:PORT, with port 0 for any free port, "
          + "or off. Beyond this machine it needs TLS or a proxy."),
  HTTP_PROXY("http.behindProxy", SettingKind.optionalText(), null,
      "The address under which browsers reach a proxy in front of it, such as https://holdfast.example.com. The proxy "
          + "takes care of TLS."),
  HTTP_OPEN_METRICS("http.metrics.open", SettingKind.flag(), false,
      "Let everybody who reaches the port read /metrics. On loopback, without a proxy, everybody may in any case."),
  HTTP_METRICS_OBJECTS("http.metrics.objects", SettingKind.texts(), List.of(),
      "Objects whose names appear in /metrics, at most 1000: how long they have been held, and how many items a queue "
          + "has. Each text is a name, or the beginning of names and then *."),
  DATA("data", SettingKind.text(), "./data",
      "The data directory: it holds the journal and the generated key. Created with mode 0700 if it does not exist."),
  IN_MEMORY("inMemory", SettingKind.flag(), false,
      "Keep objects in memory only, without a journal: they end with the host. In a cluster, it has no vote."),
  JOURNAL_SNAPSHOT_BYTES("journal.snapshotBytes", SettingKind.whole(1, 1L << 40, "bytes"),
      JournalOptions.DEFAULT_SNAPSHOT_BYTES,
      "The host writes a snapshot, and then shortens its log, after the log has grown by this much. If the latest "
          + "snapshot is larger than that, its size counts instead, or three times its size for many actors."),
  JOURNAL_SPILL_BYTES("journal.spillBytes", SettingKind.whole(1, 1L << 40, "bytes"),
      JournalOptions.DEFAULT_SPILL_BYTES,
      "A long durable queue keeps this much of its next items in the heap. Idle actors take four times as much, or a "
          + "tenth of the heap if that is less. The rest goes to files in the data directory. Below the default, "
          + "actors use no spare heap either."),
  AUTHKEY_FILE("authkeyFile", SettingKind.optionalText(), null,
      "The file with the key that clients share. White space around it is ignored. Null: the variable "
          + "HOLDFAST_AUTHKEY, or else the file authkey in the data directory, which the first start creates."),
  OTHER_AUTHKEY_FILE("otherAuthkeyFile", SettingKind.optionalText(), null,
      "The file with a second key that admits clients, while the key is changed. Needs sealKeyFile."),
  SEAL_KEY_FILE("sealKeyFile", SettingKind.optionalText(), null,
      "The file with the key that seals stored Python values; it admits nobody. After a change of the key, this is "
          + "the first one. Null: the key that clients share."),
  DECLARE("declare", SettingKind.texts(), List.of(),
      "Objects to create at the start if they do not exist: NAME=TYPE[,option=value…]. For Python clients also "
          + "typeids with arguments: get_queue({0})=TYPE for one object per argument, AioQueue()=TYPE for a new "
          + "object on each call."),
  DEPLOY("deploy", SettingKind.texts(), List.of(),
      "Objects of your own classes to create at the start: NAME=CLASS[:METHOD+METHOD…][,option=value…]."),
  ACTORS("actors", SettingKind.texts(), List.of(),
      "Your classes of actors, by their full names. Each needs a constructor without parameters."),
  TASKS("tasks", SettingKind.texts(), List.of(),
      "Your classes that implement interfaces of tasks, by their full names. Each needs a constructor without "
          + "parameters. With CLASS:N, at most N tasks of each interface run at once, and not 100."),
  CLASSPATH("classpath", SettingKind.texts(), List.of(),
      "Jars and directories with the classes of deploy, actors and tasks."),
  CLUSTER("cluster.address", SettingKind.optionalText(), null,
      "This host's address in its cluster, HOST:PORT. Other hosts must be able to connect to it. Null: this host runs "
          + "alone, unless it is a verticle with expect on a clustered Vert.x, which takes the host of its event bus."),
  CLUSTER_EVENT_BUS_PORT("cluster.eventBusPort", SettingKind.optionalPort(), null,
      "The port of Vert.x's event bus; 0 for any free port. Null: that of address plus 330, or any free port if that "
          + "is taken."),
  CLUSTER_LOG_PORT("cluster.logPort", SettingKind.optionalPort(), null,
      "The port at which voters replicate the log and take calls of other hosts; 0 for any free port. Null: that of "
          + "address plus 660, or any free port if that is taken."),
  CLUSTER_JOIN("cluster.join", SettingKind.texts(), List.of(),
      "Addresses of the hosts of the cluster. That of this host may be among them. A later host needs only one."),
  CLUSTER_EXPECT("cluster.expect", SettingKind.whole(0, 9, "hosts"), 0,
      "How many hosts begin a new cluster together. 0: one if join names no other host; else this host waits for an "
          + "existing cluster. A verticle with expect and without address opens only the listeners that are given."),
  CLUSTER_PARTITIONS("cluster.partitions", SettingKind.whole(1, PartitionLayout.MOST_PARTITIONS, "partitions"), 1,
      "Into how many partitions a new cluster is divided. Above 1, the start fails if the cluster has another "
          + "number."),
  CLUSTER_REPLACE_AFTER("cluster.replaceAfterMs", SettingKind.whole(1_000, 31_536_000_000L, "ms"),
      HostOptions.DEFAULT_REPLACE_AFTER_MS,
      "With partitions: when a host has been away for this long, its copies are made again on other hosts."),
  CLUSTER_NAME("cluster.name", SettingKind.text(), ClusterOptions.DEFAULT_NAME,
      "The name of the cluster. Hosts with another name are refused."),
  CLUSTER_SECRET("cluster.secretFile", SettingKind.optionalText(), null,
      "The file with the secret that all hosts of the cluster share, of at least 16 bytes. White space around it is "
          + "ignored. Null: verticles on a clustered Vert.x agree on one, and keep it in their data directories."),
  CLUSTER_OTHER_SECRET("cluster.otherSecretFile", SettingKind.optionalText(), null,
      "The file with a second secret that other hosts may have, while the secret is changed."),
  CLUSTER_CONFIG("cluster.configFile", SettingKind.optionalText(), null,
      "A Hazelcast configuration, for networks where hosts find each other in another way, such as Kubernetes. Null: "
          + "they connect to the addresses of join."),
  EVENT_LOOPS("eventLoops", SettingKind.whole(0, 1024, "threads"), 0,
      "The number of event-loop threads. 0: one per processor, at least two."),
  OBJECTS("limits.objects", SettingKind.whole(1, 100_000_000, "objects"), HostOptions.DEFAULT_MAX_OBJECTS,
      "The most objects on this host. Creating another fails with TooLarge."),
  SESSIONS("limits.sessions", SettingKind.whole(1, 10_000_000, "sessions"), HostOptions.DEFAULT_MAX_SESSIONS,
      "The most sessions on this host. Opening another fails with TooLarge."),
  LONGEST_LEASE("limits.longestLeaseMs", SettingKind.whole(0, 86_400_000, "ms"), HostOptions.DEFAULT_LONGEST_LEASE_MS,
      "The longest lease a client may ask for: how long its session survives without a connection."),
  ANONYMOUS_IDLE("limits.anonymousIdleMs", SettingKind.whole(1_000, 31_536_000_000L, "ms"),
      HostOptions.DEFAULT_ANONYMOUS_IDLE_MS,
      "An anonymous object that is not called for this long is dropped, unless a program that has made or called it "
          + "still has its session."),
  PARKED_CALLS("limits.parkedCalls", SettingKind.whole(1, 10_000_000, "calls"), new ObjectLimits().getParkedCalls(),
      "The most calls that may wait in one object, for example for an item. Another fails with TooLarge."),
  QUEUED_CALLS("limits.queuedCalls", SettingKind.whole(1, 10_000_000, "calls"), new ObjectLimits().getQueuedCalls(),
      "The most calls that may queue for one busy object. Another fails with Unavailable."),
  IDEMPOTENCY("limits.idempotencyMs", SettingKind.whole(1_000, 31_536_000_000L, "ms"),
      new ObjectLimits().getIdempotencyMs(),
      "How long an actor keeps the answer of a call with an idempotency key. A later repeat runs as a new call."),
  DURABLE_BYTES("limits.durableBytes", SettingKind.whole(1 << 20, 16 << 20, "bytes"),
      new ObjectLimits().getDurableBytes(),
      "The largest state of a durable object, as JSON. A call that grows it further fails with TooLarge."),
  FRAME("limits.bridge.frameBytes", SettingKind.whole(1, 1 << 30, "bytes"), BridgeOptions.DEFAULT_FRAME_BYTES,
      "The longest frame, in both directions."),
  CONNECTIONS("limits.bridge.connections", SettingKind.whole(1, 10_000_000, "connections"),
      BridgeOptions.DEFAULT_CONNECTIONS,
      "The most connections at a time."),
  CALLS_IN_FLIGHT("limits.bridge.callsInFlight", SettingKind.whole(1, 10_000_000, "calls"),
      BridgeOptions.DEFAULT_CALLS_IN_FLIGHT,
      "The most unanswered calls of one connection, including those that wait. With more, the host stops reading "
          + "from it."),
  IDLE("limits.bridge.idleMs", SettingKind.whole(0, 31_536_000_000L, "ms"), 0,
      "A connection that sends nothing for this long is closed. 0: never."),
  PYTHON_MESSAGE("limits.python.messageBytes", SettingKind.whole(0, 1 << 30, "bytes"), 0,
      "The longest message of a Python client. A longer one gets an error. 0: an eighth of the heap, from 64 to "
          + "240 MiB."),
  PYTHON_CONNECTIONS("limits.python.connections", SettingKind.whole(1, 10_000_000, "connections"),
      PythonOptions.DEFAULT_CONNECTIONS,
      "The most connections of Python clients at a time."),
  PYTHON_GRACE("limits.python.graceMs", SettingKind.whole(1, 86_400_000, "ms"),
      PythonOptions.DEFAULT_GRACE_MS,
      "How long an object of a Python program stays after its last proxy is gone, because another proxy may be on "
          + "its way."),
  HTTP_CONNECTIONS("limits.http.connections", SettingKind.whole(1, 10_000_000, "connections"),
      HttpOptions.DEFAULT_CONNECTIONS,
      "The most connections of browsers and other HTTP clients at a time."),
  HTTP_BODY("limits.http.bodyBytes", SettingKind.whole(1, 1 << 30, "bytes"), HttpOptions.DEFAULT_BODY_BYTES,
      "The longest arguments and the longest result of a call over HTTP. Longer ones fail with TooLarge."),
  QUOTAS("quotas", QuotaSettings.KIND, List.of(),
      "How many objects, items and bytes the objects of a user, or those with some names, may have together: "
          + "{\"names\": \"shop/*\", \"objects\": 100, \"items\": 50000} or {\"user\": \"ana\", \"bytes\": 1000000}."),
  LOG_LEVELS("logLevels", LogLevels.KIND, List.of(),
      "What is logged, in place of the levels in conf/logback.xml. A level alone is for all of Holdfast."),
  LOG_FORMAT("logFormat", SettingKind.logFormat(), "text",
      "How the log is written: text for people, or json for a collector, with one object in each line."),
  GRACE("graceMs", SettingKind.whole(0, 86_400_000, "ms"), 3_000L,
      "How long a host that is told to stop lets the running tasks of its actors finish. It serves meanwhile."),
  STUCK_DEADLOCK("stuck.deadlockMs", SettingKind.whole(1, 86_400_000, "ms"), HostOptions.DEFAULT_STUCK.deadlockMs(),
      "A wait that cannot end by itself is reported as stuck after this long, for example by 'holdfast top': clients "
          + "or actors wait for each other, all workers decline a call, or an actor's class declines a message or a "
          + "reminder."),
  STUCK_SILENT("stuck.silentMs", SettingKind.whole(1, 86_400_000, "ms"), HostOptions.DEFAULT_STUCK.silentMs(),
      "Anything else is reported as stuck when nothing has happened for this long: others wait for a holder that makes "
          + "no calls, nobody takes from a queue, nobody comes to a barrier."),
  PERMITTED_INBOUND("permitted.inbound", SettingKind.patterns(), List.of(),
      "Event-bus addresses that bridge clients may send and publish to. Each regular expression must match the whole "
          + "address. Addresses that begin with holdfast. are never permitted."),
  PERMITTED_OUTBOUND("permitted.outbound", SettingKind.patterns(), List.of(),
      "Event-bus addresses that bridge clients may register at, by the same rules."),
  TLS_CERTIFICATE("tls.certificate", SettingKind.optionalText(), null,
      "The host's certificate chain, a PEM file. With it and tls.key the bridge and HTTP accept TLS only."),
  TLS_KEY("tls.key", SettingKind.optionalText(), null,
      "The private key of that certificate, a PEM file in PKCS #8."),
  TLS_CLIENT_CA("tls.clientCa", SettingKind.optionalText(), null,
      "A PEM file with the authorities that issue client certificates. With it every client must present one, except "
          + "to ask about health over HTTP."),
  ACCESS_USERS("access.users", SettingKind.optionalText(), null,
      "The file of users with their own keys and permissions; 'holdfast users' creates it. Null: only the shared key "
          + "is valid.");

  private final String key;
  private final SettingKind kind;
  private final Object absent;
  private final String meaning;

  Setting(String key, SettingKind kind, Object absent, String meaning) {
    this.key = key;
    this.kind = kind;
    this.absent = absent instanceof Integer number ? Long.valueOf(number) : absent;
    this.meaning = meaning;
  }

  /** The key in the file; a dot goes one object deeper. */
  public String key() {
    return key;
  }

  SettingKind kind() {
    return kind;
  }

  /** The default. */
  Object absent() {
    return absent;
  }

  String meaning() {
    return meaning;
  }
}
