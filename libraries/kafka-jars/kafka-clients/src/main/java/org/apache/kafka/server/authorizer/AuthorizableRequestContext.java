package org.apache.kafka.server.authorizer;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// The principal, connection and header of the request that is being authorized.
public interface AuthorizableRequestContext {
    String listenerName();

    SecurityProtocol securityProtocol();

    KafkaPrincipal principal();

    InetAddress clientAddress();

    /// The request's API key.
    int requestType();

    int requestVersion();

    String clientId();

    int correlationId();
}
