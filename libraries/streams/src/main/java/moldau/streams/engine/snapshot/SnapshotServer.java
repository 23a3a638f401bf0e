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
import moldau.client.TopicPartition;
import moldau.streams.engine.store.Trees;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives snapshots of the tasks that are open here to other members of the group. On a [SnapshotConnection]:
///
/// ```
/// caller    the task
/// answerer  a challenge of 16 random bytes
/// caller    an empty message, when it has left its ReadProof
/// answerer  why it refuses, and hangs up; or an empty message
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
    private static final int FINISH_LOOK_MS = 50;

    private final ServerSocket listener;
    private final MemberCertificate own;
    private final ReadProof proof;
    private final ByteAllowance allowance;
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private ThreadFactory threads;
    private Thread accepting;

    /// Takes the port.
    ///
    /// @param bytesPerSecond of all that it sends; negative for no limit
    public SnapshotServer(InetSocketAddress address, MemberCertificate own, ReadProof proof, long bytesPerSecond)
            throws IOException {
        this.own = own;
        this.proof = proof;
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
    public void serve(ThreadFactory threads, SnapshotSource source, SnapshotFolder folder) {
        this.threads = threads;
        accepting = threads.newThread(() -> {
            while (!listener.isClosed()) accept(source, folder);
        });
        accepting.start();
    }

    private void accept(SnapshotSource source, SnapshotFolder folder) {
        // A write to one who does not read has no time limit of its own.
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
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
        }
    }

    /// Ends the call that has waited longest for its caller to prove membership, so that idle connections cannot keep
    /// members out.
    ///
    /// @return false if all callers are members
    private boolean makeRoom() {
        long nowNanos = System.nanoTime();
        Call oldest = calls.stream().filter(each -> !each.isOfMember)
                .min(Comparator.comparingLong(each -> each.deadlineNanos - nowNanos)).orElse(null);
        if (oldest == null) return false;
        oldest.hangUp();
        try {
            // The call counts until its thread has ended, which bounds the threads.
            oldest.thread.join(LOOK_MS);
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
            allow(GREETING_MS);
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
                Trees.delete(made);
            }
        }

        /// @return the stores of the task, whose changelogs the caller has proved that it may read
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

    /// Takes no more calls, and waits for the snapshots that are on their way. These have files of their own, so their
    /// stores may be closed.
    ///
    /// @param limitMs how long it waits at most
    /// @param patienceMs how long it waits for a snapshot that makes no progress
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
                Thread.sleep(FINISH_LOOK_MS);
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

    /// Ends all calls, and waits until they have deleted their snapshots.
    @Override
    public void close() {
        try {
            stopAccepting();
            for (Call each : calls) each.hangUp();
            for (Call each : calls) each.thread.join(GREETING_MS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
