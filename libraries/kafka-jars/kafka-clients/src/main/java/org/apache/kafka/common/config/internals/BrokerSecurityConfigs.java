package org.apache.kafka.common.config.internals;

/// The default that Connect's `WorkerConfig` reads when it is loaded, as it is by Debezium's embedded engine.
public final class BrokerSecurityConfigs {
    public static final String SSL_CLIENT_AUTH_CONFIG = "ssl.client.auth";
    public static final String SSL_CLIENT_AUTH_DEFAULT = "none";

    private BrokerSecurityConfigs() {}
}
