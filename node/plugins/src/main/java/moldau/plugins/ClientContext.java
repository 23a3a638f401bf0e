package moldau.plugins;

import java.net.InetAddress;
import moldau.broker.connection.Request;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/// Who sent a request, in Apache's types.
record ClientContext(
        String listenerName, SecurityProtocol securityProtocol, KafkaPrincipal principal, InetAddress clientAddress,
        int requestType, int requestVersion, String clientId, int correlationId) implements AuthorizableRequestContext {

    static ClientContext of(Request request) {
        return new ClientContext(request.listener().name(),
                SecurityProtocol.valueOf(request.listener().authentication().protocol().name()),
                AdaptedPrincipals.toKafkaPrincipal(request.principal()), address(request.host()), request.api().key(),
                request.version(), request.clientId(), request.correlationId());
    }

    /// @param host an address as sockets write it; nothing is looked up
    static InetAddress address(String host) {
        int scope = host.indexOf('%');
        return InetAddress.ofLiteral(scope < 0 ? host : host.substring(0, scope));
    }
}
