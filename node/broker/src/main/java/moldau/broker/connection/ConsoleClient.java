package moldau.broker.connection;

/// Marks a connection of the web console. Its pages send requests that the user has not chosen, so those are not
/// audited as that user's denials or reads. They are authorized like any others.
public final class ConsoleClient {
    /// The console's client id. Any client can use it, so it proves nothing and only serves as a fast first check.
    private static final String CLIENT_ID = "console";

    private volatile boolean isConfirmed;

    private ConsoleClient() {}

    /// Marks the connection as the console's, after a broker's signature has proved that.
    public static void confirm(ClientConnection client) {
        client.attachment(ConsoleClient.class, ConsoleClient::new).isConfirmed = true;
    }

    /// On the event loop of the request.
    public static boolean hasSent(Request request) {
        return request.clientId().equals(CLIENT_ID) && !request.isEnclosed()
                && request.client().attachment(ConsoleClient.class, ConsoleClient::new).isConfirmed;
    }
}
