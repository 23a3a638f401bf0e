package org.apache.kafka.common.security.oauthbearer;

/// An empty placeholder that Quarkus needs at build time. Our client does not use it.
public final class BrokerJwtValidator {
    private BrokerJwtValidator() {}
}
