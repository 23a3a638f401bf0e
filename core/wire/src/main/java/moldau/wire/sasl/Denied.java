package moldau.wire.sasl;

import java.nio.ByteBuffer;
import moldau.base.Buffers;
import moldau.base.Disk;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network.Connection;

/// A connection that was closed because authentication failed, together with the reason.
record Denied(Connection closed, String trouble) implements Connection {
    @Override
    public Loop loop() {
        return closed.loop();
    }

    @Override
    public Endpoint peer() {
        return closed.peer();
    }

    @Override
    public Endpoint local() {
        return closed.local();
    }

    /// Discards the bytes, because the connection is closed.
    @Override
    public void send(ByteBuffer bytes) {}

    @Override
    public void send(Buffers.Lease lease) {
        lease.release();
    }

    @Override
    public void send(Disk.Slice slice) {
        slice.release();
    }

    @Override
    public long unsentBytes() {
        return 0;
    }

    @Override
    public void pauseReading(boolean paused) {}

    @Override
    public void close() {}

    @Override
    public void closeAfterSending() {}
}
