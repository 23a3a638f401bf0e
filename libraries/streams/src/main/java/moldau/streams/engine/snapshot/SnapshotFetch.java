package moldau.streams.engine.snapshot;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;

/// One call to a [SnapshotServer]. What it leaves in its directory when it breaks is not fetched again by the next, of
/// the same instance or another, as far as that has the same files.
public final class SnapshotFetch implements AutoCloseable {
    private static final int CONNECT_MS = 3_000;

    private final Socket socket = new Socket();
    private final MemberCertificate own;
    private final ReadProof proof;
    private SnapshotConnection line;

    public SnapshotFetch(MemberCertificate own, ReadProof proof) {
        this.own = own;
        this.proof = proof;
    }

    /// @param other the fingerprint of the instance at that address
    /// @param changelogs of the task
    public SnapshotOffer ask(InetSocketAddress address, String other, TaskId task,
            Collection<TopicPartition> changelogs) throws IOException {
        socket.connect(address, CONNECT_MS);
        socket.setSoTimeout(FileSums.silenceMs(0));
        line = SnapshotConnection.call(socket, own, other);
        line.sendText(task.toString());
        // Only a UUID is committed on another member's behalf.
        UUID challenge = new UUID(line.receiveNumber(), line.receiveNumber());
        proof.leave(task, changelogs, ReadProof.token(challenge, own.fingerprint()));
        try {
            line.sendText("");
            String refusal = line.receiveText();
            if (!refusal.isEmpty()) throw new IOException(refusal);
        } finally {
            proof.remove(task);
        }
        return SnapshotOffer.read(line.receive());
    }

    /// Returns when the directory has the files of the offer, each with the right checksum, and no others.
    ///
    /// @param arrivals hears of the bytes that are here, piece by piece
    public void take(SnapshotOffer offer, Path directory, LongConsumer arrivals) throws IOException {
        SnapshotFolder.keepOnly(offer, directory);
        for (SnapshotOffer.File each : offer.files()) take(directory.resolve(each.path()), each.bytes(), arrivals);
    }

    private void take(Path path, long bytes, LongConsumer arrivals) throws IOException {
        Files.createDirectories(path.getParent());
        byte[] buffer = new byte[SnapshotConnection.PIECE_BYTES];
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            long had = Math.min(file.length(), bytes);
            CRC32C sum = FileSums.of(file, had, buffer);
            socket.setSoTimeout(FileSums.silenceMs(bytes));
            line.sendNumbers(had, sum.getValue());
            long from = line.receiveNumber();
            if (from != had && from != 0) {
                throw new IOException(path.getFileName() + " cannot be resumed at that position");
            }
            if (from == 0) sum.reset();
            file.setLength(from);
            file.seek(from);
            arrivals.accept(from);
            for (long left = bytes - from; left > 0; ) {
                int count = line.receivePiece(buffer, left);
                file.write(buffer, 0, count);
                sum.update(buffer, 0, count);
                left -= count;
                arrivals.accept(count);
            }
            if (line.receiveNumber() != sum.getValue()) {
                file.setLength(0);
                throw new IOException(path.getFileName() + " arrived with a wrong checksum");
            }
        }
    }

    /// Callable from any thread: it makes the others throw.
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
