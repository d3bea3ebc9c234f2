package io.holdfast.server.settings;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * An address to listen at or to connect to: {@code HOST:PORT}, with an IPv6 host in brackets.
 *
 * @param port 0 for any free port
 */
@ApiStatus.Internal
public record Endpoint(String host, int port) {
  static final String LISTEN_FORM = "use HOST:PORT with a port from 0 (any free port) to 65535, or 'off'";
  static final String CONNECT_FORM = "use HOST:PORT with a port from 1 to 65535";
  private static final int LONGEST_HOST = 253;

  /** Empty for {@code off}. */
  static Optional<Endpoint> listening(String text, String source) {
    return text.equals("off") ? Optional.empty() : Optional.of(parse(text, source, 0, LISTEN_FORM));
  }

  public static Endpoint connecting(String text, String source) {
    return parse(text, source, 1, CONNECT_FORM);
  }

  private static Endpoint parse(String text, String source, int lowestPort, String allowed) {
    int colon = text.lastIndexOf(':');
    String host = colon < 0 ? "" : text.substring(0, colon);
    String port = text.substring(colon + 1);
    boolean bracketed = host.startsWith("[") && host.endsWith("]");
    if (bracketed) {
      host = host.substring(1, host.length() - 1);
    }
    if (host.isEmpty() || host.length() > LONGEST_HOST || !bracketed && host.indexOf(':') >= 0
        || host.chars().anyMatch(c -> c <= ' ' || c == '[' || c == ']' || c == '/')
        || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) < lowestPort || Integer.parseInt(port) > 65535) {
      throw UsageException.of(source, text, allowed);
    }
    return new Endpoint(host, Integer.parseInt(port));
  }

  /**
   * The numeric form of an address that this machine has.
   *
   * @throws UsageException for any other, and for one that stands for all of the machine's addresses
   */
  static String requireOwn(String host, String source) {
    String why;
    try {
      InetAddress address = InetAddress.getByName(host);
      if (!address.isAnyLocalAddress() && NetworkInterface.getByInetAddress(address) != null) {
        return address.getHostAddress();
      }
      why = address.isAnyLocalAddress() ? "it stands for every address" : "this machine does not have this address";
    } catch (UnknownHostException e) {
      throw UsageException.unusable(source, host, "this host name has no address; give the address at which other "
          + "nodes reach this machine").mayPassIf(isOutage(e));
    } catch (SocketException e) {
      throw new IllegalStateException("cannot list the addresses of this machine", e);
    }
    throw UsageException.unusable(source, host, why + "; give the address at which other nodes reach this machine");
  }

  /** Whether no name server has answered, so that the name may be right. */
  public static boolean isOutage(UnknownHostException failure) {
    return String.valueOf(failure.getMessage()).matches("(?is).*(temporary failure|try again|timed out|servfail).*");
  }

  public Endpoint withPort(int actual) {
    return new Endpoint(host, actual);
  }

  @Override
  public String toString() {
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }
}
