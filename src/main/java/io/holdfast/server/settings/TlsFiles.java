package io.holdfast.server.settings;

import io.holdfast.system.PemFiles;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import org.jetbrains.annotations.ApiStatus;

/** Reads the PEM files of a host as its entrances will, before one of them starts or changes its certificate. */
@ApiStatus.Internal
public final class TlsFiles implements AutoCloseable {
  private final Settings settings;
  private final Terminal terminal;
  private Vertx own; // null unless one had to be made

  public TlsFiles(Settings settings, Terminal terminal) {
    this.settings = settings;
    this.terminal = terminal;
  }

  /** @throws UsageException unless the file of this setting has certificates */
  public void requireCertificates(Setting setting) {
    Buffer content = content(setting);
    try {
      new PemTrustOptions().addCertValue(content).loadKeyStore(vertx());
    } catch (Exception e) {
      throw refused(setting, "it has no usable certificate (" + e.getMessage() + "); give a PEM file with a block "
          + "BEGIN CERTIFICATE");
    }
  }

  /** With the key of another certificate an entrance would start, but every handshake would fail. */
  public void requireKeyOfCertificate() {
    PemKeyCertOptions pair = new PemKeyCertOptions().setCertValue(content(Setting.TLS_CERTIFICATE))
        .setKeyValue(content(Setting.TLS_KEY));
    boolean fits;
    try {
      fits = PemFiles.certificateOfKey(vertx(), pair).isPresent();
    } catch (Exception e) {
      throw refused(Setting.TLS_KEY, "it has no usable key for " + Setting.TLS_CERTIFICATE.key() + " (" + e.getMessage()
          + "); give a PEM file with the private key in PKCS #8, without a password");
    }
    if (!fits) {
      throw refused(Setting.TLS_KEY, "it is not the key of the first certificate in "
          + UsageException.shown(settings.text(Setting.TLS_CERTIFICATE)) + "; give the key that this certificate was "
          + "issued for, and put the host's own certificate first");
    }
  }

  /** Vert.x reads PEM only with an instance. Before the start there is none. */
  private Vertx vertx() {
    if (Vertx.currentContext() != null) {
      return Vertx.currentContext().owner();
    } else if (own == null) {
      own = Vertx.vertx(CommandLoop.options()
          .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false)));
    }
    return own;
  }

  @Override
  public void close() {
    if (own != null) {
      own.close();
    }
  }

  private Buffer content(Setting setting) {
    try (InputStream in = Files.newInputStream(terminal.resolve(settings.text(setting)))) {
      return Buffer.buffer(in.readNBytes(PemFiles.MAX_BYTES));
    } catch (IOException e) {
      throw refused(setting, AuthKey.reason(e) + "; give a PEM file");
    }
  }

  private UsageException refused(Setting setting, String why) {
    return UsageException.unusable(settings.source(setting), settings.text(setting), Terminal.oneLine(why));
  }
}
