package org.apache.kafka.common.security.oauthbearer.internals;

/// Only a name, without which no program of Quarkus can be built. Our client logs in by other classes.
public final class OAuthBearerRefreshingLogin {
    private OAuthBearerRefreshingLogin() {}
}
