package moldau.streams.engine.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;
import moldau.streams.engine.store.Trees;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives snapshots of the tasks that are open here to other members of the group. On a [SealedLine]:
///
/// ```
/// caller    the task
/// answerer  a SnapshotOffer; the caller hangs up if it is of no use
/// and for each of its files:
/// caller    how many bytes of it it has from before, their CRC-32C
/// answerer  from where it sends: there if the sum is right, else 0; the pieces; the CRC-32C of the whole file
/// ```
public final class SnapshotServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotServer.class);
    private static final int CALLS_MAX = 16;
    /// Within which a caller has to prove that it is a member.
    private static final int GREETING_MS = 10_000;
    private static final int LOOK_MS = 1_000;

    private final ServerSocket listener;
    private final MemberKey key;
    private final boolean wantsPrivacy;
    private final ByteAllowance allowance;
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private Thread accepting;

    /// Takes the port.
    ///
    /// @param bytesPerSecond of all that it sends; negative for no limit
    public SnapshotServer(InetSocketAddress address, MemberKey key, boolean wantsPrivacy, long bytesPerSecond)
            throws IOException {
        this.key = key;
        this.wantsPrivacy = wantsPrivacy;
        this.allowance = new ByteAllowance(bytesPerSecond, System.nanoTime());
        this.listener = new ServerSocket();
        try {
            listener.setSoTimeout(LOOK_MS);
            listener.bind(address);
        } catch (IOException failure) {
            listener.close();
            throw failure;
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    /// Begins to answer.
    public void serve(String name, SnapshotSource source, SnapshotFolder folder) {
        accepting = Thread.ofPlatform().daemon().name(name).start(() -> {
            while (!listener.isClosed()) accept(name, source, folder);
        });
    }

    private void accept(String name, SnapshotSource source, SnapshotFolder folder) {
        // A write to one who does not read has no time limit of its own.
        for (Call each : calls) if (System.nanoTime() - each.deadlineNanos > 0) each.hangUp();
        try {
            Socket socket = listener.accept();
            if (calls.size() >= CALLS_MAX) {
                socket.close();
                return;
            }
            Call call = new Call(name, socket, source, folder);
            calls.add(call);
            call.thread.start();
        } catch (SocketTimeoutException _) {
            LOG.trace("Nobody asks for a snapshot");
        } catch (IOException failure) {
            if (listener.isClosed()) return;
            LOG.warn("A call for a snapshot could not be taken: {}", failure.toString());
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
        }
    }

    private final class Call {
        private final Socket socket;
        private final SnapshotSource source;
        private final SnapshotFolder folder;
        private final Thread thread;
        private volatile long deadlineNanos;

        Call(String name, Socket socket, SnapshotSource source, SnapshotFolder folder) {
            this.socket = socket;
            this.source = source;
            this.folder = folder;
            this.thread = Thread.ofPlatform().daemon().name(name + "-call").unstarted(this::run);
            allow(GREETING_MS);
        }

        private void allow(long ms) {
            deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        }

        private void run() {
            try {
                SealedLine line = SealedLine.answer(socket, key, source::isMember, wantsPrivacy);
                give(line, TaskId.parse(new String(line.receive(), UTF_8)));
            } catch (EOFException | InterruptedException _) {
                LOG.debug("{} wants no more of a snapshot, or this instance ends", socket.getRemoteSocketAddress());
            } catch (IOException | StreamsException failure) {
                LOG.info("{} gets no snapshot: {}", socket.getRemoteSocketAddress(), failure.getMessage());
            } finally {
                hangUp();
                calls.remove(this);
            }
        }

        private void give(SealedLine line, TaskId task) throws IOException, InterruptedException {
            allow(FileSums.silenceMs(0));
            Path made = folder.outgoing();
            try {
                SnapshotOffer offer = folder.snapshot(task, source.stores(task), made);
                line.send(offer.write());
                for (SnapshotOffer.File each : offer.files()) give(line, made.resolve(each.path()), each.bytes());
            } finally {
                Trees.delete(made);
            }
        }

        private void give(SealedLine line, Path path, long bytes) throws IOException, InterruptedException {
            allow(FileSums.silenceMs(2 * bytes));
            long[] had = line.receiveNumbers(2);
            byte[] buffer = new byte[SealedLine.PIECE_BYTES];
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
                long from = had[0] < 0 || had[0] > bytes ? 0 : had[0];
                CRC32C sum = FileSums.of(file, from, buffer);
                if (sum.getValue() != had[1]) {
                    from = 0;
                    sum = FileSums.of(file, 0, buffer);
                }
                line.sendNumbers(from);
                for (long left = bytes - from; left > 0; ) {
                    int count = (int) Math.min(allowance.pieceBytes(), left);
                    long waitNanos = allowance.take(count, System.nanoTime());
                    allow(FileSums.silenceMs(0));
                    if (waitNanos > 0) Thread.sleep(Duration.ofNanos(waitNanos));
                    file.readFully(buffer, 0, count);
                    sum.update(buffer, 0, count);
                    line.sendPiece(buffer, count);
                    left -= count;
                }
                line.sendNumbers(sum.getValue());
            }
        }

        private void hangUp() {
            try {
                socket.close();
            } catch (IOException failure) {
                LOG.debug("A connection for a snapshot could not be closed", failure);
            }
        }
    }

    /// Ends all calls, and waits until they have deleted their snapshots.
    @Override
    public void close() {
        try {
            listener.close();
            if (accepting != null) accepting.join();
            for (Call each : calls) each.hangUp();
            for (Call each : calls) each.thread.join(GREETING_MS);
        } catch (IOException failure) {
            LOG.warn("The port for snapshots could not be closed", failure);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
