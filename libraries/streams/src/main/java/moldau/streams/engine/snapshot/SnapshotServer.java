package moldau.streams.engine.snapshot;

import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;
import moldau.base.os.FileTree;
import moldau.client.TopicPartition;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves snapshots of this instance's open tasks to other group members. The protocol on a [SnapshotConnection] is:
///
/// ```
/// client    the task
/// server    a challenge of 16 random bytes
/// client    an empty message, once it has committed its ReadProof
/// server    an empty message, or an error text followed by a disconnect
/// server    a SnapshotOffer; the client disconnects if it cannot use it
/// and for each of its files:
/// client    the length and CRC-32C of the prefix that it already has
/// server    the start position (0 if that checksum is wrong); the data; the CRC-32C of the whole file
/// ```
public final class SnapshotServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotServer.class);
    private static final int CALLS_MAX = 16;
    /// The time within which a client must prove that it is a group member.
    private static final int HANDSHAKE_TIMEOUT_MS = 10_000;
    private static final int CHECK_INTERVAL_MS = 1_000;
    private static final int FINISH_CHECK_INTERVAL_MS = 50;

    private final ServerSocket listener;
    private final MemberCertificate own;
    private final ReadProof proof;
    private final ByteAllowance allowance;
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private ThreadFactory threads;
    private Thread accepting;

    /// Binds the port.
    ///
    /// @param bytesPerSecond the rate limit across all connections; negative for no limit
    public SnapshotServer(InetSocketAddress address, MemberCertificate own, ReadProof proof, long bytesPerSecond)
            throws IOException {
        this.own = own;
        this.proof = proof;
        this.allowance = new ByteAllowance(bytesPerSecond, System.nanoTime());
        this.listener = new ServerSocket();
        try {
            listener.setSoTimeout(CHECK_INTERVAL_MS);
            listener.bind(address);
        } catch (IOException failure) {
            listener.close();
            throw failure;
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    /// Starts accepting connections.
    public void serve(ThreadFactory threads, SnapshotSource source, SnapshotFolder folder) {
        this.threads = threads;
        accepting = threads.newThread(() -> {
            while (!listener.isClosed()) accept(source, folder);
        });
        accepting.start();
    }

    private void accept(SnapshotSource source, SnapshotFolder folder) {
        // Deadlines are enforced here, because a socket write to a client that does not read never times out.
        for (Call each : calls) if (System.nanoTime() - each.deadlineNanos > 0) each.hangUp();
        try {
            Socket socket = listener.accept();
            if (calls.size() >= CALLS_MAX && !makeRoom()) {
                socket.close();
                return;
            }
            Call call = new Call(socket, source, folder);
            calls.add(call);
            call.thread.start();
        } catch (SocketTimeoutException _) {
            LOG.trace("Nobody asks for a snapshot");
        } catch (IOException failure) {
            if (listener.isClosed()) return;
            LOG.warn("A snapshot connection could not be accepted: {}", failure.toString());
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(CHECK_INTERVAL_MS));
        }
    }

    /// Closes the oldest unauthenticated connection, so that idle connections cannot lock out group members.
    ///
    /// @return false if there is still no free slot, as when all connections are from members
    private boolean makeRoom() {
        long nowNanos = System.nanoTime();
        Call oldest = calls.stream().filter(each -> !each.isOfMember)
                .min(Comparator.comparingLong(each -> each.deadlineNanos - nowNanos)).orElse(null);
        if (oldest == null) return false;
        oldest.hangUp();
        try {
            // A connection counts against the limit until its thread has ended, which bounds the number of threads.
            oldest.thread.join(CHECK_INTERVAL_MS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return calls.size() < CALLS_MAX;
    }

    private final class Call {
        private final Socket socket;
        private final SnapshotSource source;
        private final SnapshotFolder folder;
        private final Thread thread;
        private volatile long deadlineNanos;
        private volatile boolean isOfMember;
        /// Null until there is a snapshot to send.
        private volatile SendingProgress progress;

        Call(Socket socket, SnapshotSource source, SnapshotFolder folder) {
            this.socket = socket;
            this.source = source;
            this.folder = folder;
            this.thread = threads.newThread(this::run);
            allow(HANDSHAKE_TIMEOUT_MS);
        }

        private void allow(long ms) {
            deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        }

        private void run() {
            try {
                SnapshotConnection line = SnapshotConnection.answer(socket, own, source::isMember);
                isOfMember = true;
                give(line, TaskId.parse(line.receiveText()));
            } catch (EOFException | InterruptedException _) {
                LOG.debug("{} stopped fetching a snapshot, or this instance is shutting down",
                        socket.getRemoteSocketAddress());
            } catch (IOException | StreamsException failure) {
                LOG.info("{} gets no snapshot: {}", socket.getRemoteSocketAddress(), failure.getMessage());
            } finally {
                hangUp();
                calls.remove(this);
            }
        }

        private void give(SnapshotConnection line, TaskId task) throws IOException, InterruptedException {
            allow(FileSums.silenceMs(0));
            List<SnapshotSource.OpenStore> stores = admit(line, task);
            Path made = folder.outgoing();
            try {
                SnapshotOffer offer = folder.snapshot(task, stores, made);
                progress = new SendingProgress(offer.bytes(), nowMs());
                line.send(offer.write());
                for (SnapshotOffer.File each : offer.files()) {
                    give(line, made.resolve(each.path()), each.bytes(), stores);
                }
            } finally {
                FileTree.delete(made);
            }
        }

        /// Checks the client's proof that it may read the task's changelogs, and returns the task's stores.
        private List<SnapshotSource.OpenStore> admit(SnapshotConnection line, TaskId task) throws IOException {
            UUID challenge = UUID.randomUUID();
            line.sendNumbers(challenge.getMostSignificantBits(), challenge.getLeastSignificantBits());
            line.receive();
            List<SnapshotSource.OpenStore> stores = source.stores(task);
            List<TopicPartition> changelogs = stores.stream().map(SnapshotSource.OpenStore::changelog).toList();
            boolean mayRead = proof.isThere(task, changelogs, ReadProof.token(challenge, line.peer()));
            String refusal = "the brokers do not confirm that the caller may read " + changelogs;
            line.sendText(mayRead ? "" : refusal);
            if (!mayRead) throw new IOException(refusal);
            return stores;
        }

        private void give(SnapshotConnection line, Path path, long bytes, List<SnapshotSource.OpenStore> stores)
                throws IOException, InterruptedException {
            allow(FileSums.silenceMs(3 * bytes));
            long hadBytes = line.receiveNumber();
            long hadSum = line.receiveNumber();
            if (hadBytes == 0) SnapshotFolder.verify(path, stores);
            byte[] buffer = new byte[SnapshotConnection.PIECE_BYTES];
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
                long from = hadBytes < 0 || hadBytes > bytes ? 0 : hadBytes;
                CRC32C sum = FileSums.of(file, from, buffer);
                if (sum.getValue() != hadSum) {
                    from = 0;
                    sum = FileSums.of(file, 0, buffer);
                }
                line.sendNumbers(from);
                progress.advanced(from, nowMs());
                for (long left = bytes - from; left > 0; ) {
                    int count = (int) Math.min(allowance.pieceBytes(), left);
                    long waitNanos = allowance.take(count, System.nanoTime());
                    allow(FileSums.silenceMs(0));
                    if (waitNanos > 0) Thread.sleep(Duration.ofNanos(waitNanos));
                    file.readFully(buffer, 0, count);
                    sum.update(buffer, 0, count);
                    line.sendPiece(buffer, count);
                    left -= count;
                    progress.advanced(count, nowMs());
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

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /// Stops accepting connections, and waits for the transfers in progress. These have their own files, so the stores
    /// may already be closed.
    ///
    /// @param limitMs the maximum total wait
    /// @param patienceMs how long to wait for a transfer that makes no progress
    public void finish(long limitMs, long patienceMs) {
        long sinceMs = nowMs();
        try {
            stopAccepting();
            while (!calls.isEmpty() && nowMs() - sinceMs < limitMs) {
                long nowMs = nowMs();
                for (Call each : calls) {
                    SendingProgress progress = each.progress;
                    if (progress == null || !progress.isWorthWaiting(nowMs, limitMs - (nowMs - sinceMs), patienceMs)) {
                        each.hangUp();
                    }
                }
                Thread.sleep(FINISH_CHECK_INTERVAL_MS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void stopAccepting() throws InterruptedException {
        try {
            listener.close();
            if (accepting != null) accepting.join();
        } catch (IOException failure) {
            LOG.warn("The port for snapshots could not be closed", failure);
        }
    }

    /// Closes all connections, and waits until their threads have deleted their outgoing snapshots.
    @Override
    public void close() {
        try {
            stopAccepting();
            for (Call each : calls) each.hangUp();
            for (Call each : calls) each.thread.join(HANDSHAKE_TIMEOUT_MS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
