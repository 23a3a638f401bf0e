package moldau.analytics.collect;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;

/// A set of IP addresses.
final class Networks {
    private record Network(byte[] address, int prefixBits) {
        boolean contains(byte[] other) {
            return other.length == address.length && new BigInteger(1, address).xor(new BigInteger(1, other))
                    .bitLength() <= address.length * Byte.SIZE - prefixBits;
        }
    }

    private final List<Network> networks;

    /// @param networks addresses, or networks such as `10.0.0.0/8`
    /// @param what describes an entry in error messages, such as "a trusted proxy"
    /// @throws IllegalArgumentException if an entry is neither an address nor a network
    Networks(List<String> networks, String what) {
        this.networks = networks.stream().map(each -> network(each, what)).toList();
    }

    private static Network network(String text, String what) {
        String[] parts = text.strip().split("/", 2);
        InetAddress address = literal(parts[0]);
        if (address != null && (parts.length == 1 || parts[1].matches("\\d{1,3}"))) {
            int bits = address.getAddress().length * Byte.SIZE;
            int prefixBits = parts.length == 1 ? bits : Integer.parseInt(parts[1]);
            if (prefixBits <= bits) return new Network(address.getAddress(), prefixBits);
        }
        throw new IllegalArgumentException(what + " is an IP address or a network such as 10.0.0.0/8, not '"
                + text + "'");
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
        return address != null && networks.stream().anyMatch(network -> network.contains(address.getAddress()));
    }
}
