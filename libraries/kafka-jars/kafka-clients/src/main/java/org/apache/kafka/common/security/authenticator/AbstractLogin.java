package org.apache.kafka.common.security.authenticator;

/// An empty placeholder that Quarkus needs at build time. Our client does not use it.
public final class AbstractLogin {
    private AbstractLogin() {}

    public static final class DefaultLoginCallbackHandler {
        private DefaultLoginCallbackHandler() {}
    }
}
