package org.apache.kafka.common.security.oauthbearer.internals;

/// Only a name, without which no program of Quarkus can be built. Our client logs in by other classes.
public final class OAuthBearerSaslClient {
    private OAuthBearerSaslClient() {}

    public static final class OAuthBearerSaslClientFactory {
        private OAuthBearerSaslClientFactory() {}
    }
}
