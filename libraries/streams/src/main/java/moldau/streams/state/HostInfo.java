package moldau.streams.state;

import java.util.Objects;
import moldau.client.common.config.ConfigException;

/// The address at which an instance answers queries, from `application.server`.
public class HostInfo {
    private static final HostInfo UNAVAILABLE = new HostInfo("unavailable", -1);

    private final String host;
    private final int port;

    public HostInfo(String host, int port) {
        this.host = host;
        this.port = port;
    }

    /// Parses an address.
    ///
    /// @param endPoint `host:port`, with an IPv6 address in brackets
    /// @return null if the text is null or blank
    public static HostInfo buildFromEndpoint(String endPoint) {
        if (endPoint == null || endPoint.isBlank()) return null;
        int colon = endPoint.lastIndexOf(':');
        String host = endPoint.substring(0, Math.max(colon, 0));
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        try {
            if (host.isEmpty()) throw new NumberFormatException("no host");
            return new HostInfo(host, Integer.parseInt(endPoint.substring(colon + 1)));
        } catch (NumberFormatException _) {
            throw new ConfigException("application.server must be host:port, such as app-1:8080, not: " + endPoint);
        }
    }

    /// Returns the placeholder for an instance that is not known at the moment.
    public static HostInfo unavailable() {
        return UNAVAILABLE;
    }

    public String host() {
        return host;
    }

    public int port() {
        return port;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof HostInfo that && port == that.port && host.equals(that.host);
    }

    @Override
    public int hashCode() {
        return Objects.hash(host, port);
    }

    @Override
    public String toString() {
        return "HostInfo{host='" + host + "', port=" + port + "}";
    }
}
