package org.apache.kafka.common.security.scram.internals;

/// An empty placeholder that Quarkus needs at build time. Our client does not use it.
public final class ScramSaslClient {
    private ScramSaslClient() {}

    public static final class ScramSaslClientFactory {
        private ScramSaslClientFactory() {}
    }
}
