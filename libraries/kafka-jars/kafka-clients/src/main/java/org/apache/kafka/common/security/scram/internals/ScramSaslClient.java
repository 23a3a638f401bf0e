package org.apache.kafka.common.security.scram.internals;

/// Only a name, without which no program of Quarkus can be built. Our client logs in by other classes.
public final class ScramSaslClient {
    private ScramSaslClient() {}

    public static final class ScramSaslClientFactory {
        private ScramSaslClientFactory() {}
    }
}
