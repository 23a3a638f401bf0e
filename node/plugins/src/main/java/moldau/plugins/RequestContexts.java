package moldau.plugins;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.util.Optional;
import moldau.broker.connection.ClientConnection;
import moldau.broker.connection.Request;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/// Creates the request context for an authorizer. Apache Kafka passes its internal class `RequestContext`, and some
/// authorizers depend on that: Open Policy Agent's authorizer serializes the class for its policies. A plug-in that
/// brings Apache's `kafka-clients` jar therefore gets an instance of the class from that jar. Any other plug-in
/// cannot name the class, and gets a [ClientContext].
final class RequestContexts {
    private static final String REQUESTS = "org.apache.kafka.common.requests.";
    private static final String NETWORK = "org.apache.kafka.common.network.";

    private final Method apiKey;
    private final Constructor<?> header;
    private final Constructor<?> listener;
    private final Constructor<?> software;
    private final Constructor<?> context;

    /// What a `RequestContext` holds. The facts are copied on the event loop, and used off it.
    ///
    /// @param isPrivileged whether nodes use the listener to talk to each other
    record Facts(ClientContext client, String connectionId, int port, ClientConnection.Software software,
            boolean isPrivileged) {
        static Facts of(Request request, String interBrokerListener) {
            // Apache Kafka's id ends with the numbers of the network thread and of the connection.
            String id = request.listener().bound() + "-" + request.peer() + "-" + request.loop().index() + "-0";
            return new Facts(ClientContext.of(request), id, request.peer().port(),
                    request.isEnclosed() ? ClientConnection.Software.UNKNOWN : request.client().software(),
                    request.listener().controller() || request.listener().name().equals(interBrokerListener));
        }
    }

    private RequestContexts(ClassLoader loader) throws ReflectiveOperationException {
        Class<?> keys = Class.forName("org.apache.kafka.common.protocol.ApiKeys", true, loader);
        apiKey = keys.getMethod("forId", int.class);
        header = loader.loadClass(REQUESTS + "RequestHeader").getConstructor(keys, short.class, String.class,
                int.class);
        listener = loader.loadClass(NETWORK + "ListenerName").getConstructor(String.class);
        software = loader.loadClass(NETWORK + "ClientInformation").getConstructor(String.class, String.class);
        context = loader.loadClass(REQUESTS + "RequestContext").getConstructor(header.getDeclaringClass(), String.class,
                InetAddress.class, Optional.class, KafkaPrincipal.class, listener.getDeclaringClass(),
                SecurityProtocol.class, software.getDeclaringClass(), boolean.class);
    }

    /// @return null if the plug-in does not bring Apache's class
    static RequestContexts of(ClassLoader plugin) throws ReflectiveOperationException {
        boolean hasClass = plugin.getResource(REQUESTS.replace('.', '/') + "RequestContext.class") != null;
        return hasClass ? new RequestContexts(plugin) : null;
    }

    AuthorizableRequestContext create(Facts facts) throws ReflectiveOperationException {
        ClientContext client = facts.client();
        Object key;
        try {
            key = apiKey.invoke(null, client.requestType());
        } catch (InvocationTargetException unknownApi) {
            // The plug-in's jar is older than this API.
            return client;
        }
        return (AuthorizableRequestContext) context.newInstance(
                header.newInstance(key, (short) client.requestVersion(), client.clientId(), client.correlationId()),
                facts.connectionId(), client.clientAddress(), Optional.of(facts.port()), client.principal(),
                listener.newInstance(client.listenerName()), client.securityProtocol(),
                software.newInstance(facts.software().name(), facts.software().version()), facts.isPrivileged());
    }
}
