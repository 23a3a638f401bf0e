package moldau.cli.race.generator;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import moldau.base.Endpoint;
import moldau.wire.Message;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.RequestHeader;
import moldau.wire.message.ResponseHeader;

/// A connection that carries requests of one API, without blocking. Closing its selector's keys closes it.
final class BrokerSocket {
    private static final String CLIENT_ID = "moldau-race";
    private static final int CONNECT_MS = 30_000;
    private static final int BUFFER_BYTES_MIN = 2048;
    private static final int RESPONSE_BYTES_MAX = 64 << 20;

    interface Responses {
        /// @param body the response body, valid only during this call
        void take(WireReader body, short version) throws IOException;
    }

    private final Endpoint endpoint;
    private final Api api;
    private final short version;
    private final Responses responses;
    private final SocketChannel channel;
    private final SelectionKey key;
    private final WireWriter writer = new WireWriter();
    private ByteBuffer out = ByteBuffer.allocateDirect(BUFFER_BYTES_MIN).limit(0);
    private ByteBuffer in = ByteBuffer.allocateDirect(BUFFER_BYTES_MIN);
    private int sent;
    private int answered;

    BrokerSocket(Selector selector, Endpoint endpoint, Api api, short version, Responses responses)
            throws IOException {
        this.endpoint = endpoint;
        this.api = api;
        this.version = version;
        this.responses = responses;
        channel = SocketChannel.open();
        try {
            channel.socket().connect(new InetSocketAddress(endpoint.host(), endpoint.port()), CONNECT_MS);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
            key = channel.register(selector, SelectionKey.OP_READ, this);
        } catch (IOException e) {
            channel.close();
            throw new IOException("could not connect to " + endpoint + ": " + e.getMessage(), e);
        }
    }

    /// Waits for the sockets of a selector, and lets those work that are ready.
    static void poll(Selector selector, long timeoutMs) throws IOException, InterruptedException {
        selector.select(timeoutMs);
        if (Thread.interrupted()) throw new InterruptedException();
        for (SelectionKey each : selector.selectedKeys()) {
            var socket = (BrokerSocket) each.attachment();
            if (each.isWritable()) socket.write();
            if (each.isReadable()) socket.read();
        }
        selector.selectedKeys().clear();
    }

    static void closeAll(Selector selector) throws IOException {
        try (selector) {
            for (SelectionKey each : selector.keys()) each.channel().close();
        }
    }

    int requestsInFlight() {
        return sent - answered;
    }

    boolean isWriting() {
        return out.hasRemaining();
    }

    void send(Message request) throws IOException {
        assert !isWriting();
        int frame = writer.begin().beginFrame();
        new RequestHeader(api.key(), version, sent++, CLIENT_ID).write(writer, api.requestHeaderVersion(version));
        request.write(writer, version);
        writer.endFrame(frame);
        if (writer.size() > out.capacity()) out = bufferFor((int) writer.size());
        writer.copyTo(out.clear()).flip();
        write();
    }

    /// Fails the run if a broker has throttled it, because the result would measure the quota.
    void checkNotThrottled(int throttleTimeMs) throws IOException {
        if (throttleTimeMs <= 0) return;
        throw new IOException("the broker at " + endpoint + " throttled the load, so its quota would be measured;"
                + " raise the quotas of the client id " + CLIENT_ID);
    }

    private void write() throws IOException {
        channel.write(out);
        key.interestOps(SelectionKey.OP_READ | (isWriting() ? SelectionKey.OP_WRITE : 0));
    }

    private void read() throws IOException {
        if (channel.read(in) < 0) throw new IOException("the broker at " + endpoint + " closed a connection");
        int from = 0;
        int frameBytes;
        while ((frameBytes = frameBytesAt(from)) <= in.position() - from) {
            take(new WireReader(in.slice(from + Integer.BYTES, frameBytes - Integer.BYTES)));
            from += frameBytes;
        }
        if (frameBytes > in.capacity()) in = bufferFor(frameBytes).put(in.flip().position(from));
        else if (from > 0) in.flip().position(from).compact();
    }

    /// Returns the size of a frame with its length field, or that of the field while it is incomplete.
    private int frameBytesAt(int position) throws IOException {
        if (in.position() - position < Integer.BYTES) return Integer.BYTES;
        int length = in.getInt(position);
        if (length <= 0 || length > RESPONSE_BYTES_MAX) {
            throw new IOException("the broker at " + endpoint + " announced a response of " + length + " bytes");
        }
        return Integer.BYTES + length;
    }

    private void take(WireReader frame) throws IOException {
        int correlationId = ResponseHeader.read(frame, api.responseHeaderVersion(version)).correlationId();
        if (requestsInFlight() == 0 || correlationId != answered++) {
            throw new IOException("the broker at " + endpoint + " responded out of order");
        }
        responses.take(frame, version);
    }

    /// Sizes are powers of two, so that a buffer grows only a few times.
    private static ByteBuffer bufferFor(int bytes) {
        return ByteBuffer.allocateDirect(Integer.highestOneBit(bytes - 1) << 1);
    }
}
