package io.holdfast.server;

import io.holdfast.host.ClusterOptions;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.JournalDirectory;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.LogLevels;
import io.holdfast.server.settings.PrivateFiles;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.server.settings.VoterForm;
import io.holdfast.system.DurableFiles;
import io.holdfast.value.Keys;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * What a voter keeps in its data directory in place of settings: the secret, the key for clients, and its port. It
 * holds the lock of the journal, so that no other host writes these files meanwhile. All methods block.
 */
final class VoterDirectory implements AutoCloseable {
  static final String SECRET_FILE = "cluster-secret";
  private static final String PORT_FILE = "cluster-port";
  private static final int LONGEST_FILE = 100;

  private final Settings settings;
  private final Terminal terminal;
  private final Path data;
  private final JournalDirectory journal; // null for a host in memory

  VoterDirectory(Settings settings, Terminal terminal) {
    this.settings = settings;
    this.terminal = terminal;
    data = PrivateFiles.directory(terminal.resolve(settings.text(Setting.DATA)), settings.source(Setting.DATA));
    try {
      journal = settings.flag(Setting.IN_MEMORY) ? null : JournalDirectory.open(data.resolve("journal"));
    } catch (BadJournal bad) {
      throw HostSetup.problem(settings, bad);
    }
  }

  /** The cluster whose log is here; empty if there is none. A single host's cluster gets the id of that host. */
  String log() {
    JournalFile file = journal == null ? null : journal.file();
    return file == null || !file.begun() ? "" : file.cluster().isEmpty() ? file.node() : file.cluster();
  }

  /** Whether objects are stored here. The secret of such a directory is never replaced. */
  boolean hasObjects() throws IOException {
    return !log().isEmpty() || journal != null && !PartitionFiles.stored(journal.path()).isEmpty();
  }

  // ---------------------------------------------------------------- the secret and the key

  Path secretFile() {
    return data.resolve(SECRET_FILE);
  }

  /** Empty if none is stored. */
  Optional<String> secret() {
    if (!Files.exists(secretFile())) {
      return Optional.empty();
    }
    String problem = "it is damaged";
    try {
      String secret = read(secretFile());
      if (Standing.isSecret(secret)) {
        return Optional.of(secret);
      }
    } catch (IOException e) {
      problem = AuthKey.reason(e);
    }
    throw refusal(secretFile(), problem + "; delete the file, and this host gets the secret from the other voters");
  }

  /** Whether the user has chosen the key with a setting or the environment. Other hosts never get such a key. */
  boolean isKeyGiven() {
    return settings.text(Setting.AUTHKEY_FILE) != null || terminal.environment().containsKey(AuthKey.VARIABLE);
  }

  /** Whether this host has a key that it must keep: any but one that has come with a secret that it may give up. */
  boolean hasOwnKey() throws IOException {
    return isKeyGiven() || Files.exists(keyFile()) && (hasObjects()
        || !secret().map(VoterDirectory::keyOf).equals(Optional.of(read(keyFile()))));
  }

  /** Keeps a secret that this host has drawn or had stored. Returns the key for clients. */
  AuthKey keep(String secret) {
    try {
      store(secret);
    } catch (IOException e) {
      throw unwritable(e);
    }
    return key(secret);
  }

  /** Keeps the secret and the key of another voter. Changes nothing if this host has a key that differs. */
  AuthKey take(Standing other) throws IOException {
    if (journal == null && secret().filter(own -> !own.equals(other.secret())).isPresent()) { // a voter may use it
      throw refusal(secretFile(), "it is of another cluster; give this host a data directory of its own, or delete "
          + "the files " + SECRET_FILE + " and " + AuthKey.FILE);
    } else if (hasOwnKey()) {
      requireSameKey(key(other.secret()), other.key());
    } else if (other.key() == null) {
      throw new UsageException(settings.source(Setting.DATA) + ": the other voters were given their key for clients, "
          + "and do not pass it on; give this host the same, as " + AuthKey.VARIABLE + " or as "
          + VoterForm.spelling(settings, Setting.AUTHKEY_FILE));
    } else {
      try { // before the secret: with only that, a directory with objects would start with another key
        DurableFiles.replacePrivate(keyFile(), draft -> Files.write(draft, line(other.key())));
      } catch (IOException e) {
        throw unwritable(e);
      }
    }
    return keep(other.secret());
  }

  /** While the key is changed, the links decide whether two hosts fit. */
  private void requireSameKey(AuthKey own, byte[] theirs) {
    if (theirs != null && !Arrays.equals(own.bytes(), Keys.of(theirs))
        && settings.text(Setting.OTHER_AUTHKEY_FILE) == null) {
      throw new UsageException(settings.source(Setting.DATA) + ": the other voters have another key for clients than "
          + own.origin() + "; give all voters the same, or remove this one, so that this host gets theirs");
    }
  }

  private AuthKey key(String secret) {
    return AuthKey.ofHost(terminal, settings.text(Setting.AUTHKEY_FILE), settings.source(Setting.AUTHKEY_FILE), data,
        () -> keyOf(secret));
  }

  private static String keyOf(String secret) {
    return new ClusterOptions("", 0, secret.getBytes(StandardCharsets.US_ASCII)).derivedKey();
  }

  private Path keyFile() {
    return data.resolve(AuthKey.FILE);
  }

  private void store(String secret) throws IOException {
    if (!secret().equals(Optional.of(secret))) {
      DurableFiles.replacePrivate(secretFile(), draft -> Files.writeString(draft, secret + "\n"));
    }
  }

  // ---------------------------------------------------------------- the port

  /** The port of the previous start if it is free, or else any free one. */
  int port(String host) throws IOException {
    int former = formerPort();
    int port;
    try {
      port = free(host, former);
    } catch (IOException taken) {
      port = free(host, 0);
    }
    if (port != former && journal != null) {
      remember(port);
    }
    return port;
  }

  /** Returns 0 if it is not known. The others find a voter at any port, so a bad file stops no start. */
  private int formerPort() {
    try {
      int port = journal == null ? 0 : Integer.parseInt(read(data.resolve(PORT_FILE)));
      return port > 0 && port <= 65_535 ? port : 0;
    } catch (IOException | NumberFormatException missingOrDamaged) {
      return 0;
    }
  }

  private void remember(int port) {
    try {
      DurableFiles.replacePrivate(data.resolve(PORT_FILE), draft -> Files.writeString(draft, port + "\n"));
    } catch (IOException e) {
      LogLevels.logger("Server").debug("the port was not stored, so the next start takes another", e);
    }
  }

  private static int free(String host, int port) throws IOException {
    try (ServerSocket trial = new ServerSocket()) {
      trial.bind(new InetSocketAddress(host, port));
      return trial.getLocalPort();
    }
  }

  // ---------------------------------------------------------------- files

  private static String read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(LONGEST_FILE), StandardCharsets.ISO_8859_1).strip();
    }
  }

  private static byte[] line(byte[] content) {
    byte[] line = Arrays.copyOf(content, content.length + 1);
    line[content.length] = '\n';
    return Arrays.equals(Keys.withoutLineEnd(line), content) ? line : content; // a key may be binary
  }

  private UsageException unwritable(IOException e) {
    return refusal(data, "the cluster's secret cannot be stored there (" + AuthKey.reason(e)
        + "); make room on its disk, or give a directory that this user can write").mayPassIf(true);
  }

  private UsageException refusal(Path file, String problem) {
    return new UsageException(settings.source(Setting.DATA) + ": cannot use '" + file + "': " + problem);
  }

  @Override
  public void close() throws IOException {
    if (journal != null) {
      journal.lock().close();
    }
  }
}
