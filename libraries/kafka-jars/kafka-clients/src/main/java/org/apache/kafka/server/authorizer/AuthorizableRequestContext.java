package org.apache.kafka.server.authorizer;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// Who asks, from where, and by which request.
public interface AuthorizableRequestContext {
    String listenerName();

    SecurityProtocol securityProtocol();

    KafkaPrincipal principal();

    InetAddress clientAddress();

    /// The key of its api.
    int requestType();

    int requestVersion();

    String clientId();

    int correlationId();
}
