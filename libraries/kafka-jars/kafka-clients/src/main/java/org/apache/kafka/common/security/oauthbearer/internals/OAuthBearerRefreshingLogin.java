package org.apache.kafka.common.security.oauthbearer.internals;

/// An empty placeholder that Quarkus needs at build time. Our client does not use it.
public final class OAuthBearerRefreshingLogin {
    private OAuthBearerRefreshingLogin() {}
}
