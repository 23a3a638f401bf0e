package moldau.http;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;

/// Takes a response's body from a JSON generator, which has a buffer of its own. The generator's last piece also ends
/// the response, so a body that fits that buffer leaves in one write, with its length.
final class JsonBodyStream extends OutputStream {
    private final Response response;
    private boolean isNextLast;
    private boolean hasEnded;

    JsonBodyStream(Response response) {
        this.response = response;
    }

    /// Says that the generator is complete and about to be closed, which writes at most once more.
    void expectLastPiece() {
        isNextLast = true;
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet});
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        assert !hasEnded : "a write behind the end of a response";
        hasEnded = isNextLast;
        Content.Sink.write(response, hasEnded, ByteBuffer.wrap(bytes, from, count));
    }

    @Override
    public void close() throws IOException {
        expectLastPiece();
        if (!hasEnded) write(new byte[0]);
    }
}
