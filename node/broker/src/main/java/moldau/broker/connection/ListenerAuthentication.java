package moldau.broker.connection;

import moldau.base.Network.Connection;
import moldau.broker.config.SecurityProtocol;

/// Authenticates the clients of one listener. All event loops share it.
public interface ListenerAuthentication {
    /// No authentication: every client is anonymous.
    ListenerAuthentication OPEN = new ListenerAuthentication() {
        @Override
        public SecurityProtocol protocol() {
            return SecurityProtocol.PLAINTEXT;
        }

        @Override
        public Principal recognized(Connection it) {
            return Principal.ANONYMOUS;
        }

        @Override
        public Login login(ClientConnection client) {
            return null;
        }

        @Override
        public int frameBytesMax() {
            return Integer.MAX_VALUE;
        }
    };

    SecurityProtocol protocol();

    /// Returns a new connection's principal before any SASL login: from its certificate, from a plug-in, or anonymous.
    ///
    /// @throws Malformed if the connection needs a principal, and none can be derived
    Principal recognized(Connection it);

    /// Returns the credential of a new connection's client certificate.
    default Credential certificate(Connection it) {
        return Credential.LASTING;
    }

    /// Deserializes the principal of a request that a broker has forwarded to this listener.
    ///
    /// @throws Malformed if the bytes are no valid principal
    default Principal passedOn(byte[] bytes) {
        return Principal.read(bytes);
    }

    /// Returns the handler of a new connection's requests until it has authenticated ([ClientConnection#letIn]), or
    /// null if the listener does not use SASL.
    Login login(ClientConnection client);

    /// The size limit for requests of clients that have not authenticated yet (T1).
    int frameBytesMax();

    /// One client's SASL authentication. It is used on the connection's event loop.
    interface Login {
        /// Answers a request.
        void handle(Request request, Responder responder);

        /// Whether only a SASL token may come next. Before that, clients may send ApiVersions.
        boolean awaitsSaslToken();

        /// Whether the next frame is a SASL token without a request header, as clients before Kafka 1.0 send it.
        boolean awaitsBareProof();

        /// Handles a SASL token that came without a request header.
        void handleBare(byte[] proof);
    }
}
