package moldau.base.os;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import moldau.base.Buffers;
import moldau.base.Disk;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network;
import moldau.base.Task;

/// A TCP connection on its loop.
///
/// `OP_WRITE` is asked for only while the socket is full, so a normal answer costs no change of
/// interest.
final class OsConnection implements Network.Connection, OsLoop.Ready {
    /// A connection that has more waits for the next turn, so that others get theirs.
    private static final int READ_BYTES_PER_TURN = 256 * 1024;
    private static final int SEND_BYTES_PER_TURN = 512 * 1024;

    private final Outgoing outgoing = new Outgoing();
    private final Network.Connection.Events events;
    private OsLoop loop;
    private SocketChannel channel;
    private SelectionKey key;
    /// Null unless the connection is on its way to the peer.
    private Runnable ifNeverOpen;
    /// Null for a connection that we have made, and for one whose buffer the user has sized.
    private SendBuffer sendBuffer;
    private Endpoint peer;
    private Endpoint local;
    private String trouble = "";
    private State state = State.NEW;
    private boolean paused;
    private boolean closing;
    private boolean endsOutput;
    private boolean willSend;
    /// Whether the kernel was told to acknowledge at once, and nothing was sent since.
    private boolean acknowledgesAtOnce;

    private enum State { NEW, OPEN, CLOSED }

    OsConnection(OsLoop loop, Endpoint peer, Network.Connection.Events events) {
        this.loop = loop;
        this.peer = peer;
        this.events = events;
    }

    /// `channel` is on its way to the peer: closing this connection closes it.
    ///
    /// @param ifNeverOpen runs if the connection is closed before it has opened
    void opening(SocketChannel channel, Runnable ifNeverOpen) {
        this.channel = channel;
        this.ifNeverOpen = ifNeverOpen;
    }

    /// Keeps what the peer leaves unread within the node's budget. Called before [#open].
    void bound(SendBuffer buffer) {
        sendBuffer = buffer;
    }

    @Override
    public void servesNode() {
        if (sendBuffer != null) sendBuffer.exempt();
    }

    /// Ends a connection that has never opened.
    void failToOpen(Reason reason, Endpoint at, String why) {
        peer = at;
        trouble = why;
        close(reason);
    }

    /// A connection that was accepted or has connected begins its life here.
    void open(SocketChannel channel, SelectionKey key) throws IOException {
        assert state == State.NEW : state;
        this.channel = channel;
        this.key = key;
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        peer = endpoint(channel.getRemoteAddress());
        local = endpoint(channel.getLocalAddress());
        state = State.OPEN;
        ifNeverOpen = null;
        key.attach(this);
        updateInterest(false);
        events.onOpen(this);
    }

    static Endpoint endpoint(SocketAddress address) throws IOException {
        if (address instanceof InetSocketAddress at && at.getAddress() != null) {
            return new Endpoint(at.getAddress().getHostAddress(), at.getPort());
        }
        throw new IOException("no address: the connection is gone");
    }

    boolean isClosed() {
        return state == State.CLOSED;
    }

    @Override
    public void ready(int operations) {
        if ((operations & SelectionKey.OP_WRITE) != 0) sendLater();
        if ((operations & SelectionKey.OP_READ) != 0) read();
    }

    private void read() {
        int left = READ_BYTES_PER_TURN;
        try {
            while (state == State.OPEN && !paused && !closing) {
                ByteBuffer own = events.readInto(this);
                ByteBuffer into = own == null ? loop.shared().clear() : own;
                assert into.hasRemaining() : "nowhere to read to";
                int bytes = channel.read(into);
                if (bytes < 0) {
                    close(Reason.ENDED);
                    return;
                }
                if (bytes == 0) {
                    drained();
                    return;
                }
                if (sendBuffer != null && outgoing.isEmpty()) sendBuffer.release();
                boolean isFull = !into.hasRemaining();
                if (own == null) into.flip();
                events.onBytes(this, into);
                left -= bytes;
                if (!isFull) drained();
                boolean more = isFull && (own == null || events.expectsMoreBytes());
                if (!more || left <= 0) return;
            }
        } catch (IOException e) {
            close(reason(e));
        }
    }

    private void drained() {
        if (state == State.OPEN && events.awaitsRestOfMessage()) acknowledge();
    }

    @Override
    public void acknowledge() {
        // Bytes that are about to leave carry the acknowledgement.
        if (state != State.OPEN || acknowledgesAtOnce || willSend) return;
        acknowledgesAtOnce = true;
        try {
            TcpOptions.acknowledgeAtOnce(channel);
        } catch (IOException e) {
            close(reason(e));
        }
    }

    private static Reason reason(IOException e) {
        String message = String.valueOf(e.getMessage());
        return message.contains("timed out") ? Reason.TIMED_OUT : Reason.RESET;
    }

    @Override
    public void send(ByteBuffer bytes) {
        assert loop.isCurrent() : "sent from another loop";
        if (state != State.OPEN || closing) return;
        outgoing.add(bytes);
        sendLater();
    }

    @Override
    public void send(Buffers.Lease lease) {
        assert loop.isCurrent() : "sent from another loop";
        if (state != State.OPEN || closing) {
            lease.release();
            return;
        }
        outgoing.add(lease);
        sendLater();
    }

    @Override
    public void send(Disk.Slice slice) {
        assert loop.isCurrent() : "sent from another loop";
        if (state != State.OPEN || closing) {
            slice.release();
            return;
        }
        if (slice instanceof OsSlice ofFile) outgoing.add(ofFile);
        else sendCopy(slice);
        sendLater();
    }

    /// The kernel cannot send from a disk that lies in memory.
    private void sendCopy(Disk.Slice slice) {
        ByteBuffer copy = ByteBuffer.allocate(slice.bytes());
        slice.file().read(slice.position(), copy);
        slice.release();
        // What was cut off meanwhile leaves a frame that cannot be completed.
        if (copy.hasRemaining()) close(Reason.RESET);
        else outgoing.add(copy.flip());
    }

    private void sendLater() {
        if (willSend) return;
        willSend = true;
        loop.sendAtTurnEnd(this);
    }

    /// Writes as much as the socket takes. Called by the loop at the end of a turn.
    void sendNow() {
        willSend = false;
        if (state != State.OPEN) return;
        long before = outgoing.bytes();
        try {
            while (!outgoing.isEmpty()) {
                if (!sendSome()) {
                    updateInterest(true);
                    return;
                }
                if (before - outgoing.bytes() >= SEND_BYTES_PER_TURN && !outgoing.isEmpty()) {
                    sendLater();
                    return;
                }
            }
            if (endsOutput) channel.shutdownOutput();
        } catch (IOException e) {
            close(reason(e));
            return;
        }
        updateInterest(false);
        if (closing) {
            close(Reason.OURS);
        } else if (before > 0) {
            events.onSent(this);
        }
    }

    /// As [Outgoing#sendSome].
    private boolean sendSome() throws IOException {
        acknowledgesAtOnce = false;
        long queued = outgoing.bytes();
        if (sendBuffer != null) sendBuffer.prepare(queued);
        boolean tookAll = outgoing.sendSome(channel, loop.shared());
        if (sendBuffer != null) sendBuffer.wrote(queued - outgoing.bytes());
        return tookAll;
    }

    private void updateInterest(boolean socketFull) {
        int wanted = (paused || closing ? 0 : SelectionKey.OP_READ)
                | (socketFull ? SelectionKey.OP_WRITE : 0);
        if (key.interestOps() != wanted) key.interestOps(wanted);
    }

    @Override
    public long unsentBytes() {
        return outgoing.bytes();
    }

    @Override
    public void pauseReading(boolean paused) {
        assert loop.isCurrent() : "paused from another loop";
        if (this.paused == paused) return;
        this.paused = paused;
        if (state == State.OPEN) updateInterest((key.interestOps() & SelectionKey.OP_WRITE) != 0);
    }

    @Override
    public boolean canMove() {
        return state == State.OPEN && !closing && !willSend && outgoing.isEmpty();
    }

    @Override
    public void moveTo(Loop target, Task arrived) {
        assert loop.isCurrent() && canMove() : this;
        paused = true;
        key.attach(null);
        key.cancel();
        loop = (OsLoop) target;
        loop.receive(channel, () -> {
            try {
                key = channel.register(loop.selector(), 0, this);
            } catch (IOException closedMeanwhile) {
                close(Reason.RESET);
            }
            arrived.run();
        });
    }

    @Override
    public void close() {
        close(Reason.OURS);
    }

    @Override
    public void closeAfterSending() {
        assert loop.isCurrent() : "closed from another loop";
        if (state != State.OPEN || closing) return;
        closing = true;
        sendLater();
    }

    @Override
    public void endOutput() {
        assert loop.isCurrent() : "ended from another loop";
        endsOutput = true;
        sendLater();
    }

    @Override
    public void abandon() {
        close(Reason.OURS);
    }

    @Override
    public boolean containsBug(Throwable bug) {
        return events.containsBug(bug);
    }

    /// Closes the socket; `onClosed` is told at the end of the turn.
    void close(Reason reason) {
        assert loop.isCurrent() : "closed from another loop";
        if (state == State.CLOSED) return;
        state = State.CLOSED;
        outgoing.clear();
        if (sendBuffer != null) sendBuffer.release();
        if (channel != null) shut(channel);
        if (ifNeverOpen != null) ifNeverOpen.run();
        loop.atTurnEnd(() -> events.onClosed(this, reason));
    }

    static void shut(java.nio.channels.Channel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // It is gone either way.
        }
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public Endpoint peer() {
        return peer;
    }

    @Override
    public String trouble() {
        return trouble;
    }

    @Override
    public Endpoint local() {
        return local;
    }

    @Override
    public String toString() {
        return peer + " on " + loop;
    }
}
