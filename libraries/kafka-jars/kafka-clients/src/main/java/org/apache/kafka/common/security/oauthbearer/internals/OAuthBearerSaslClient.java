package org.apache.kafka.common.security.oauthbearer.internals;

/// An empty placeholder that Quarkus needs at build time. Our client does not use it.
public final class OAuthBearerSaslClient {
    private OAuthBearerSaslClient() {}

    public static final class OAuthBearerSaslClientFactory {
        private OAuthBearerSaslClientFactory() {}
    }
}
