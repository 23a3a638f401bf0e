package moldau.client;

import java.util.Locale;

/// The values of `client.dns.lookup`.
public enum ClientDnsLookup {
    USE_ALL_DNS_IPS, RESOLVE_CANONICAL_BOOTSTRAP_SERVERS_ONLY;

    public static ClientDnsLookup forConfig(String config) {
        return valueOf(config.toUpperCase(Locale.ROOT));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
