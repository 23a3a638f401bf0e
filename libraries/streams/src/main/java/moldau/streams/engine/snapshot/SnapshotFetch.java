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

/// The client side of one snapshot download from a [SnapshotServer]. After an interruption, the next download reuses
/// the data already in the directory, even from another server if its files are identical.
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

    /// @param other the certificate fingerprint of the instance at that address
    /// @param changelogs the task's changelog partitions
    public SnapshotOffer ask(InetSocketAddress address, String other, TaskId task,
            Collection<TopicPartition> changelogs) throws IOException {
        socket.connect(address, CONNECT_MS);
        socket.setSoTimeout(FileSums.silenceMs(0));
        line = SnapshotConnection.call(socket, own, other);
        line.sendText(task.toString());
        // The challenge is read as a UUID, so that the server cannot make this instance commit arbitrary text.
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

    /// Downloads the offered files into a directory, verifies their checksums and deletes all other files there.
    ///
    /// @param arrivals called with the size of each chunk that is received or reused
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

    /// Closes the socket, which makes a download in progress throw. Callable from any thread.
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
