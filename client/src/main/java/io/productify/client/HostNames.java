package io.productify.client;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Host names with an underscore, which Swarm and Consul give to services. Java's URI finds no host
 * in them, so its HTTP client gets their IP address. No certificate may have such a name.
 */
public final class HostNames {

  private static final Pattern AUTHORITY =
      Pattern.compile("([A-Za-z0-9.-]*+_[A-Za-z0-9_.-]*+)(:[1-9][0-9]{0,4})?");

  private static final Pattern LOOPBACK = Pattern.compile("localhost|\\[::1]|127(\\.\\d{1,3}){3}");

  private HostNames() {}

  /** Tells whether requests to an address are encrypted or stay on this machine. */
  public static boolean isPrivate(URI url) {
    return "https".equalsIgnoreCase(url.getScheme())
        || LOOPBACK.matcher(String.valueOf(url.getHost())).matches();
  }

  /** Tells whether an address has a host that a request can be sent to. */
  public static boolean hasHost(URI url) {
    Matcher name = authority(url);
    return url.getHost() != null
        || ("http".equalsIgnoreCase(url.getScheme())
            && name.matches()
            && (name.group(2) == null || Integer.parseInt(name.group(2).substring(1)) <= 65535));
  }

  /** Returns the address to send a request to. It may block, and fills the JDK's cache of names. */
  public static URI resolved(URI url) throws UnknownHostException {
    Matcher name = authority(url);
    InetAddress found = InetAddress.getByName(name.matches() ? name.group(1) : url.getHost());
    return name.matches() ? at(url, name.group(1), found) : url;
  }

  static URI at(URI url, String name, InetAddress address) {
    String number = address.getHostAddress();
    String host = address instanceof Inet6Address ? "[" + number + "]" : number;
    return URI.create(url.toString().replaceFirst(Pattern.quote(name), host));
  }

  private static Matcher authority(URI url) {
    return AUTHORITY.matcher(String.valueOf(url.getRawAuthority()));
  }
}
