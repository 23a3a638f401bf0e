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
    private final ByteBuffer gathered;
    private boolean isNextLast;
    private boolean hasEnded;

    /// @param gatheredBytes the size of a further buffer, in which several pieces wait for one write; may be 0
    JsonBodyStream(Response response, int gatheredBytes) {
        this.response = response;
        this.gathered = ByteBuffer.allocate(gatheredBytes);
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
        if (count > gathered.remaining() && gathered.position() > 0) sendGathered(false);
        if (count > gathered.remaining()) {
            Content.Sink.write(response, hasEnded, ByteBuffer.wrap(bytes, from, count));
            return;
        }
        gathered.put(bytes, from, count);
        if (hasEnded) sendGathered(true);
    }

    private void sendGathered(boolean isLast) throws IOException {
        Content.Sink.write(response, isLast, gathered.flip());
        gathered.clear();
    }

    @Override
    public void close() throws IOException {
        expectLastPiece();
        if (!hasEnded) write(new byte[0]);
    }
}
