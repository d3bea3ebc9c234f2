package io.holdfast.bridge;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Certificates for tests, made with the JDK's own tool: issuers, and what they have issued. */
public final class Certificates {
  public static final String PASSWORD = "for-these-tests";
  private static final String THIS_MACHINE = "DNS:localhost,IP:127.0.0.1";

  private final Path directory;

  public Certificates(Path directory) {
    this.directory = directory;
  }

  /** An issuer of its own. */
  public Certificates issuer(String name) {
    keytool("-genkeypair", "-alias", name, "-dname", "CN=" + name, "-ext", "bc:c", "-keyalg", "EC", "-validity", "2");
    write(name);
    return this;
  }

  /** A certificate of this machine that has issued itself. */
  public Certificates own(String name) {
    return own(name, THIS_MACHINE);
  }

  /** As above. @param of such as {@code DNS:another.example} */
  public Certificates own(String name, String of) {
    keytool("-genkeypair", "-alias", name, "-dname", "CN=" + name, "-ext", "SAN=" + of, "-keyalg", "EC", "-validity",
        "2");
    write(name);
    return this;
  }

  /** As above. It is valid for a year, which began so many days ago. */
  public Certificates ofAge(String name, int days) {
    keytool("-genkeypair", "-alias", name, "-dname", "CN=" + name, "-ext", "SAN=" + THIS_MACHINE, "-keyalg", "EC",
        "-startdate", "%+dd".formatted(-days), "-validity", "365");
    write(name);
    return this;
  }

  /** A certificate of that subject. */
  public Certificates issued(String name, String subject, String issuer) {
    keytool("-genkeypair", "-alias", name, "-dname", subject, "-ext", "SAN=" + THIS_MACHINE, "-keyalg", "EC",
        "-validity", "2", "-signer", issuer);
    write(name);
    return this;
  }

  public String certificate(String name) {
    return directory.resolve(name + ".pem").toString();
  }

  public String key(String name) {
    return directory.resolve(name + ".key").toString();
  }

  private void keytool(String... arguments) {
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
    command.addAll(List.of(arguments));
    command.addAll(List.of("-storetype", "PKCS12", "-keystore", store().toString(), "-storepass", PASSWORD,
        "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC")); // it ends before other compilers pay
    List.of("keyPbe", "certPbe", "mac").forEach(use -> command.add("-J-Dkeystore.pkcs12." + use + "IterationCount=1"));
    Path log = directory.resolve("keytool.log");
    try {
      Process keytool = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
      if (!keytool.waitFor(60, TimeUnit.SECONDS) || keytool.exitValue() != 0) {
        throw new AssertionError(Files.readString(log));
      }
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** All keys and certificates, in PKCS #12. */
  public Path store() {
    return directory.resolve("store.p12");
  }

  private void write(String name) {
    try (InputStream in = Files.newInputStream(store())) {
      KeyStore keys = KeyStore.getInstance("PKCS12");
      keys.load(in, PASSWORD.toCharArray());
      Files.writeString(Path.of(certificate(name)), pem("CERTIFICATE", keys.getCertificate(name).getEncoded()));
      Files.writeString(Path.of(key(name)), pem("PRIVATE KEY", keys.getKey(name, PASSWORD.toCharArray())
          .getEncoded()));
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static String pem(String label, byte[] content) {
    return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content)
        + "\n-----END " + label + "-----\n";
  }
}
