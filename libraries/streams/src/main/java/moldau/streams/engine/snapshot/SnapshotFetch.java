package moldau.streams.engine.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import moldau.streams.processor.TaskId;

/// One call to a [SnapshotServer]. What it leaves in its directory when it breaks is not fetched again by the next, of
/// the same instance or another, as far as that has the same files.
public final class SnapshotFetch implements AutoCloseable {
    private static final int CONNECT_MS = 3_000;

    private final Socket socket = new Socket();
    private SealedLine line;

    /// @param other the [MemberKey] of the instance at that address
    public SnapshotOffer ask(InetSocketAddress address, MemberKey own, String other, boolean wantsPrivacy, TaskId task)
            throws IOException {
        socket.connect(address, CONNECT_MS);
        socket.setSoTimeout(FileSums.silenceMs(0));
        line = SealedLine.call(socket, own, other, wantsPrivacy);
        line.send(task.toString().getBytes(UTF_8));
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
        byte[] buffer = new byte[SealedLine.PIECE_BYTES];
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            long had = Math.min(file.length(), bytes);
            CRC32C sum = FileSums.of(file, had, buffer);
            socket.setSoTimeout(FileSums.silenceMs(had));
            line.sendNumbers(had, sum.getValue());
            long from = line.receiveNumbers(1)[0];
            if (from != had && from != 0) throw new IOException(path.getFileName() + " is to go on where it is not");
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
            if (line.receiveNumbers(1)[0] != sum.getValue()) {
                file.setLength(0);
                throw new IOException(path.getFileName() + " has come with another checksum than it was sent with");
            }
        }
    }

    /// Callable from any thread: it makes the others throw.
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
