package moldau.broker.connection;

import moldau.base.Network.Connection;
import moldau.broker.config.SecurityProtocol;

/// How those who come by one listener prove who they are. Shared by all loops.
public interface ListenerAuthentication {
    /// Everybody may come in, and says nothing of itself.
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

    /// Whose a new connection is before any log-in: by its certificate, by a plug-in, or nobody's in particular.
    ///
    /// @throws Malformed if it has to be somebody's and cannot be named
    Principal recognized(Connection it);

    /// A principal that a broker has passed on by this listener.
    ///
    /// @throws Malformed if it is none
    default Principal passedOn(byte[] bytes) {
        return Principal.read(bytes);
    }

    /// Who answers a new connection until it has logged in ([ClientConnection#letIn]); null where nobody has to.
    Login login(ClientConnection client);

    /// The largest request of those who have not (T1).
    int frameBytesMax();

    /// One client on its way in. On its loop.
    interface Login {
        /// Answers a request.
        void handle(Request request, Responder responder);

        /// Whether nothing but the proof may come next; before that, clients may ask for versions.
        boolean awaitsProof();

        /// Whether the next frame is a proof and nothing else: clients before Kafka 1.0 send it without a header.
        boolean awaitsBareProof();

        /// Answers such a proof.
        void handleBare(byte[] proof);
    }
}
