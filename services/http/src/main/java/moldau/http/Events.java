package moldau.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/// A stream of server-sent events to one page. Not thread-safe. Sending blocks while the page does not read, and throws
/// once the page is gone or its credential has ended.
public final class Events {
    private final OutputStream out;
    private final BooleanSupplier hasCredentialEnded;

    Events(OutputStream out, BooleanSupplier hasCredentialEnded) {
        this.out = out;
        this.hasCredentialEnded = hasCredentialEnded;
    }

    /// @param kind what the page listens for
    /// @param data one line, such as JSON
    public void send(String kind, String data) throws IOException {
        assert data.indexOf('\n') < 0 : "an event is one line";
        write("event: " + kind + "\ndata: " + data + "\n\n");
    }

    /// Sends a heartbeat, which detects a closed connection while there are no events.
    public void beat() throws IOException {
        write(":\n\n");
    }

    private void write(String text) throws IOException {
        if (hasCredentialEnded.getAsBoolean()) throw new EOFException("the token or the password is no longer valid");
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
