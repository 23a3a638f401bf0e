package org.apache.kafka.clients;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.LoggerFactory;

/// Replaces the internal Apache class with which Camel checks its brokers before a route starts.
public final class ClientUtils {
    private static final String SETTING = CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;

    private ClientUtils() {}

    /// Resolves the bootstrap servers, and skips those whose names do not resolve.
    ///
    /// @param lookup a value of `client.dns.lookup`
    /// @throws ConfigException if a server is not `host:port`, or none resolves
    public static List<InetSocketAddress> parseAndValidateAddresses(List<String> servers, String lookup) {
        boolean isCanonical =
                ClientDnsLookup.forConfig(lookup) == ClientDnsLookup.RESOLVE_CANONICAL_BOOTSTRAP_SERVERS_ONLY;
        var addresses = new ArrayList<InetSocketAddress>();
        for (String server : servers) {
            if (server == null || server.isEmpty()) continue;
            try {
                addresses.addAll(resolved(server, isCanonical));
            } catch (IllegalArgumentException _) {
                throw new ConfigException(SETTING, server, "a server is host:port, with a port up to 65535");
            } catch (UnknownHostException _) {
                LoggerFactory.getLogger(ClientUtils.class).warn("The name of the server {} is not known.", server);
            }
        }
        if (addresses.isEmpty()) throw new ConfigException(SETTING, servers, "it names no server that is known");
        return addresses;
    }

    /// Libraries call this first when they build Apache's network client.
    ///
    /// @throws UnsupportedOperationException always
    public static ChannelBuilder createChannelBuilder(AbstractConfig config, Time time, LogContext logContext) {
        throw new UnsupportedOperationException("Moldau's replacement for kafka-clients does not have Apache's internal"
                + " network client. In Micronaut, set kafka.health.restricted to false.");
    }

    private static List<InetSocketAddress> resolved(String server, boolean isCanonical) throws UnknownHostException {
        String host = Utils.getHost(server);
        if (host == null) throw new IllegalArgumentException(server);
        int port = Utils.getPort(server);
        if (!isCanonical) return List.of(new InetSocketAddress(InetAddress.getByName(host), port));
        return Arrays.stream(InetAddress.getAllByName(host))
                .map(each -> new InetSocketAddress(each.getCanonicalHostName(), port)).toList();
    }
}
