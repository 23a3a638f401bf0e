package moldau.broker.connection;

/// How those who come by one listener prove who they are. Shared by all loops.
public interface ListenerAuthentication {
    /// Everybody may come in, and says nothing of itself.
    ListenerAuthentication OPEN = new ListenerAuthentication() {
        @Override
        public Principal certified(String subject) {
            return new Principal("User", subject, false);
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

    /// Whose connection it is by its certificate; null if no rule names it.
    Principal certified(String subject);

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
