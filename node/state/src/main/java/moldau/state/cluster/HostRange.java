package moldau.state.cluster;

import moldau.base.Addresses;

/// A network as access rules write it since Kafka 4.4 (CIDR): `10.1.0.0/16`, `2001:db8::/32`.
public record HostRange(byte[] network, int bits) {
    /// @return null if the text is not in CIDR notation
    public static HostRange of(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !text.substring(slash + 1).matches("\\d{1,3}") || text.indexOf('%') >= 0) return null;
        byte[] network = Addresses.bytes(text.substring(0, slash));
        int bits = Integer.parseInt(text.substring(slash + 1));
        return network == null || bits > network.length * Byte.SIZE ? null : new HostRange(network, bits);
    }

    /// @param host an IP address as text; an invalid one matches no network
    public boolean has(String host) {
        byte[] address = Addresses.bytes(host);
        if (address == null || address.length != network.length) return false;
        for (int i = 0, left = bits; left > 0; i++, left -= Byte.SIZE) {
            int mask = left >= Byte.SIZE ? 0xff : 0xff << Byte.SIZE - left & 0xff;
            if (((address[i] ^ network[i]) & mask) != 0) return false;
        }
        return true;
    }
}
