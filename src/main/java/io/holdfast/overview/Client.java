package io.holdfast.overview;

import io.holdfast.model.marks.AbsentIfEmpty;
import java.util.List;
import java.util.Optional;

/**
 * A client of the host or its cluster.
 *
 * @param client its public id; it stays the same while the client's session lives
 * @param name what the client calls itself; never trust it
 * @param language {@code java}, {@code python}, or whatever the client says
 * @param address empty while it is not connected, and for a client in the JVM of a host
 * @param user empty if it has the shared key
 * @param node the host to which it is connected; empty while it is not
 * @param oneTask whether it makes one call after another, as a thread of a Python program does. So it does nothing else
 *     while a call waits
 * @param connectedMs how long ago its session was opened, in milliseconds
 * @param silentMs how long ago it made its last call, to within a second
 * @param holds how many locks, permits and queue items it holds
 * @param waits how many of its calls wait
 * @param calls how many calls it has made; 0 for a client in the JVM of a host, whose calls are not counted
 * @param worker only in an overview, where one client stands for all connections of a worker, with their counts
 */
public record Client(String client, String name, String language, String address, String user, String node,
    boolean oneTask, long connectedMs, long silentMs, int holds, int waits, long calls,
    @AbsentIfEmpty Optional<Worker> worker) {

  /**
   * A worker of a pool.
   *
   * @param offers the first of its types of actors, tasks, classes and functions, as in "actor cart"
   * @param more how many others it offers
   */
  public record Worker(String name, List<String> offers, int more, int connections) {
  }

  /** A client that is no worker. */
  public Client(String client, String name, String language, String address, String user, String node,
      boolean oneTask, long connectedMs, long silentMs, int holds, int waits, long calls) {
    this(client, name, language, address, user, node, oneTask, connectedMs, silentMs, holds, waits, calls,
        Optional.empty());
  }

  /** The same with these counts. */
  public Client with(int held, int waiting) {
    return new Client(client, name, language, address, user, node, oneTask, connectedMs, silentMs, held, waiting,
        calls, worker);
  }

  /** This client as a worker. @param all the connections of that, with this one */
  Client as(Use.Worker one, List<Client> all) {
    return new Client(client, name, language, address, user, node, oneTask, connectedMs,
        all.stream().mapToLong(Client::silentMs).min().orElse(silentMs), holds,
        all.stream().mapToInt(Client::waits).sum(), all.stream().mapToLong(Client::calls).sum(),
        Optional.of(new Worker(one.name(), one.offers(), one.more(), all.size())));
  }

  /** The name for a sentence. */
  public String label() {
    return name.isEmpty() ? "client " + client : name;
  }
}
