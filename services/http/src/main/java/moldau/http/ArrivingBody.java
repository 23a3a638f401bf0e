package moldau.http;

import java.io.IOException;
import java.io.InputStream;
import org.eclipse.jetty.io.Content;

/// A request's body as a stream that knows whether more has arrived, which Jetty's own stream does not tell.
final class ArrivingBody extends InputStream {
    private final Content.Source request;
    private final InputStream blocking;
    /// What [#available] has taken from the request, and the stream has not; null if there is nothing.
    private Content.Chunk ahead;

    ArrivingBody(Content.Source request) {
        this.request = request;
        this.blocking = Content.Source.asInputStream(new Source());
    }

    /// Counts only what lies behind the piece that is being read, so it may be too little.
    @Override
    public int available() {
        if (ahead == null) ahead = request.read();
        return ahead == null ? 0 : ahead.remaining();
    }

    @Override
    public int read() throws IOException {
        return blocking.read();
    }

    @Override
    public int read(byte[] bytes, int from, int count) throws IOException {
        return blocking.read(bytes, from, count);
    }

    @Override
    public void close() throws IOException {
        blocking.close();
    }

    private final class Source implements Content.Source {
        @Override
        public Content.Chunk read() {
            Content.Chunk next = ahead == null ? request.read() : ahead;
            ahead = null;
            return next;
        }

        @Override
        public void demand(Runnable callback) {
            request.demand(callback);
        }

        @Override
        public void fail(Throwable failure) {
            request.fail(failure);
        }
    }
}
