package moldau.analytics.collect;

import java.net.InetAddress;
import java.util.List;
import org.eclipse.jetty.util.InetAddressSet;

/// A set of IP addresses.
final class Networks {
    private final InetAddressSet networks = new InetAddressSet();

    /// @param networks addresses, or networks such as `10.0.0.0/8`
    /// @param what describes an entry in error messages, such as "a trusted proxy"
    /// @throws IllegalArgumentException if an entry is neither an address nor a network
    Networks(List<String> networks, String what) {
        for (String each : networks) {
            try {
                this.networks.add(pattern(each));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(what + " is an IP address, or the first address of a network with"
                        + " its prefix length, such as 10.0.0.0/8, not '" + each + "'", e);
            }
        }
    }

    /// Lets only literals through, because Jetty would ask DNS for a name.
    private static String pattern(String text) {
        String[] parts = text.strip().split("/", 2);
        InetAddress address = literal(parts[0]);
        if (address == null || parts.length > 1 && !parts[1].matches("\\d{1,3}")) {
            throw new IllegalArgumentException(text);
        }
        return address.getHostAddress() + (parts.length > 1 ? "/" + parts[1] : "");
    }

    /// Parses an IP address, with or without a port, and never asks DNS.
    ///
    /// @return null if the text is no IP address
    static InetAddress literal(String text) {
        int colon = text.lastIndexOf(':');
        boolean hasPort = colon > 0 && (text.charAt(colon - 1) == ']' || text.indexOf(':') == colon);
        try {
            return InetAddress.ofLiteral(hasPort ? text.substring(0, colon) : text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /// @param address null is in no network
    boolean contains(InetAddress address) {
        return address != null && networks.test(address);
    }
}
