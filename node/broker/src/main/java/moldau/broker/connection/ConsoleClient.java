package moldau.broker.connection;

/// Marks a connection on which a web console asks what its pages need, and makes its user's changes. Nobody has chosen
/// those questions, so they are neither refusals nor reads of that user. They are authorized like any others.
public final class ConsoleClient {
    /// Other clients can take this id too. It only spares their requests the look-up.
    private static final String CLIENT_ID = "console";

    private volatile boolean isConfirmed;

    private ConsoleClient() {}

    /// A broker has signed that this client is its console's.
    public static void confirm(ClientConnection client) {
        client.attachment(ConsoleClient.class, ConsoleClient::new).isConfirmed = true;
    }

    /// On the event loop of the request.
    public static boolean hasSent(Request request) {
        return request.clientId().equals(CLIENT_ID) && !request.isEnclosed()
                && request.client().attachment(ConsoleClient.class, ConsoleClient::new).isConfirmed;
    }
}
