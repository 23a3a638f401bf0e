package org.apache.kafka.common.security.authenticator;

/// Only a name, without which no program of Quarkus can be built. Our client logs in by other classes.
public final class AbstractLogin {
    private AbstractLogin() {}

    public static final class DefaultLoginCallbackHandler {
        private DefaultLoginCallbackHandler() {}
    }
}
