package io.holdfast.cli.commands;

import io.holdfast.client.BridgeAddress;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Option;

/** The options for TLS of every command that connects to a bridge. */
final class ClientTls {
  @Option(names = "--trust", paramLabel = "FILE",
      description = "Use TLS and trust the certificates in this PEM file.")
  private String trust;

  @Option(names = "--certificate", paramLabel = "FILE",
      description = "The client certificate chain, a PEM file. Requires --trust.")
  private String certificate;

  @Option(names = "--certificate-key", paramLabel = "FILE", description = "The private key of the certificate, a PEM "
      + "file in PKCS #8.")
  private String certificateKey;

  void check(Terminal terminal) {
    given().forEach((option, file) -> {
      if (!Files.isReadable(terminal.resolve(file))) {
        throw UsageException.unusable(option, file, "no such file, or it cannot be read; give a PEM file");
      }
    });
    if ((certificate == null) != (certificateKey == null)) {
      throw new UsageException("--certificate and --certificate-key: give both or neither");
    }
    if (certificate != null && trust == null) {
      throw new UsageException("--certificate: client certificates need TLS; give --trust FILE as well");
    }
  }

  BridgeAddress addTo(BridgeAddress address, Terminal terminal) {
    BridgeAddress trusting = trust == null ? address : address.withTrust(terminal.resolve(trust).toString());
    return certificate == null ? trusting : trusting.withCertificate(terminal.resolve(certificate).toString(),
        terminal.resolve(certificateKey).toString());
  }

  /** The same options for another program. */
  List<String> arguments() {
    return given().entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
  }

  private Map<String, String> given() {
    Map<String, String> files = new LinkedHashMap<>();
    files.put("--trust", trust);
    files.put("--certificate", certificate);
    files.put("--certificate-key", certificateKey);
    files.values().removeIf(Objects::isNull);
    return files;
  }
}
