package moldau.broker.observer;

import moldau.broker.connection.ClientConnection;
import moldau.broker.connection.ConsoleClient;
import moldau.broker.connection.Request;
import moldau.wire.observer.ObservedText;

/// What a broker knows of who sends a request. Connections with equal identities share a row.
///
/// @param isNode whether a node has signed for this client
record ClientIdentity(String user, String clientId, String host, String listener, ClientConnection.Software software,
        boolean isNode) {

    static final ClientIdentity OTHERS = new ClientIdentity("", "", "", "", ClientConnection.Software.UNKNOWN, false);

    static ClientIdentity of(Request request) {
        return new ClientIdentity(ObservedText.of(request.principal().toString()), ObservedText.of(request.clientId()),
                request.host(), request.listener().name(), request.client().software(),
                request.isOfNode() || ConsoleClient.hasSent(request));
    }

    int heapBytes() {
        return ObservedText.heapBytes(user, clientId, host, software.name(), software.version());
    }
}
