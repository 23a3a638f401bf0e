package moldau.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;

/// News to one page, as server-sent events. Used by one thread; sending blocks while the page does
/// not read, and throws once it is gone.
public final class Events {
    private final Response response;

    Events(Response response) {
        this.response = response;
    }

    /// @param kind what the page listens for
    /// @param data one line, such as JSON
    public void send(String kind, String data) throws IOException {
        assert data.indexOf('\n') < 0 : "an event is one line";
        write("event: " + kind + "\ndata: " + data + "\n\n");
    }

    /// Finds out whether the page is still there when there is nothing to tell.
    public void beat() throws IOException {
        write(":\n\n");
    }

    private void write(String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        Content.Sink.write(response, false, bytes);
    }
}
