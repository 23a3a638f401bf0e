package moldau.cli.topic;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjLongConsumer;
import moldau.cli.topic.RecordImport.Input;
import moldau.cli.topic.RecordImport.Row;
import moldau.client.Event;
import moldau.records.format.EncodedBytes;
import moldau.wire.batch.Header;

/// Keeps the rows that an import has encoded for its check, so that it need not encode them again to send them. They
/// are in one temporary file that only this user can read, and that has no name where the system allows it. An input
/// that is small, or for which there is no room, is encoded twice instead.
///
/// The file has blocks, each after four bytes with its size. A block has whole rows: line, partition, timestamp, key,
/// value, the number of headers, and their names and values. Numbers are zigzag varints. Bytes follow their length,
/// which is -1 for null.
final class EncodedRows implements AutoCloseable {
    private static final int BLOCK_BYTES = 256 << 10;
    /// The file takes at most this part of the free space, because a broker may need the same disk.
    private static final int SPACE_DIVISOR = 4;

    private final Path folder;
    private final long bytesMax;
    /// Null until a block is written.
    private FileChannel file;
    private long fileBytes;

    EncodedRows() {
        this(Path.of(System.getProperty("java.io.tmpdir")));
    }

    private EncodedRows(Path folder) {
        this(folder, folder.toFile().getUsableSpace() / SPACE_DIVISOR);
    }

    EncodedRows(Path folder, long bytesMax) {
        this.folder = folder;
        this.bytesMax = bytesMax;
    }

    /// Returns an input with the same encoded rows. Only its first reading has the rows as they were read too.
    Input keeping(Input input) {
        return new Kept(input);
    }

    private final class Kept implements Input {
        private final Input input;
        /// The rows that are not in the file yet; null unless they are being kept.
        private EncodedBytes block;
        private boolean isRead;
        private String topic;
        /// Where the file has all rows; the range is empty if it does not.
        private long start;
        private long end;

        Kept(Input input) {
            this.input = input;
        }

        @Override
        public String name() {
            return input.name();
        }

        @Override
        public String reading() {
            return input.reading();
        }

        @Override
        public void forEach(ObjLongConsumer<Row> taker) {
            if (end > start) repeat(taker);
            else if (isRead) input.forEach(taker);
            else keep(taker);
        }

        private void keep(ObjLongConsumer<Row> taker) {
            isRead = true;
            long first = fileBytes;
            block = new EncodedBytes();
            input.forEach((row, line) -> {
                taker.accept(row, line);
                if (block == null) return;
                topic = row.encoded().topic();
                write(row.encoded(), line, block);
                if (block.size() >= BLOCK_BYTES && !append(block)) block = null;
            });
            if (block != null && fileBytes > first && append(block)) {
                start = first;
                end = fileBytes;
            }
            block = null;
        }

        private void repeat(ObjLongConsumer<Row> taker) {
            try {
                for (long position = start; position < end; ) {
                    int size = read(position, Integer.BYTES).getInt(0);
                    var rows = new Block(read(position + Integer.BYTES, size).array());
                    while (rows.at < size) {
                        long line = rows.number();
                        taker.accept(new Row(null, rows.event(topic)), line);
                    }
                    position += Integer.BYTES + size;
                }
            } catch (IOException e) {
                throw InputFiles.unreadable("a temporary file in " + folder, e.getMessage());
            }
        }
    }

    private static void write(Event event, long line, EncodedBytes block) {
        block.zigzag(line);
        block.zigzag(event.partition());
        block.zigzag(event.timestampMs());
        write(event.key(), block);
        write(event.value(), block);
        block.zigzag(event.headers().size());
        for (int i = 0; i < event.headers().size(); i++) {
            write(event.headers().get(i).key().getBytes(StandardCharsets.UTF_8), block);
            write(event.headers().get(i).valueBytes(), block);
        }
    }

    private static void write(byte[] bytes, EncodedBytes block) {
        block.zigzag(bytes == null ? -1 : bytes.length);
        if (bytes != null) block.put(bytes);
    }

    /// Moves a block into the file.
    ///
    /// @return false if there is no room for it
    private boolean append(EncodedBytes block) {
        ByteBuffer framed = ByteBuffer.allocate(Integer.BYTES + block.size()).putInt(block.size()).put(block.from(0));
        block.truncate(0);
        if (fileBytes + framed.capacity() > bytesMax) return false;
        try {
            if (file == null) {
                file = FileChannel.open(Files.createTempFile(folder, "moldau-", ".rows"), StandardOpenOption.READ,
                        StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
            }
            for (framed.flip(); framed.hasRemaining(); ) file.write(framed, fileBytes + framed.position());
            fileBytes += framed.capacity();
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private ByteBuffer read(long position, int size) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(size);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) throw new EOFException("it is incomplete");
        }
        return bytes;
    }

    /// Reads the rows of one block.
    private static final class Block {
        private final byte[] bytes;
        private int at;

        Block(byte[] bytes) {
            this.bytes = bytes;
        }

        Event event(String topic) {
            return new Event(topic, (int) number(), number(), part(), part(), headers());
        }

        private List<Header> headers() {
            long count = number();
            if (count == 0) return List.of();
            var headers = new ArrayList<Header>();
            for (int i = 0; i < count; i++) headers.add(Header.of(new String(part(), StandardCharsets.UTF_8), part()));
            return headers;
        }

        private byte[] part() {
            int length = (int) number();
            if (length < 0) return null;
            at += length;
            return Arrays.copyOfRange(bytes, at - length, at);
        }

        long number() {
            long zigzag = 0;
            for (int shift = 0; ; shift += 7) {
                byte each = bytes[at++];
                zigzag |= (each & 0x7fL) << shift;
                if (each >= 0) return zigzag >>> 1 ^ -(zigzag & 1);
            }
        }
    }

    @Override
    public void close() {
        try {
            if (file != null) file.close();
        } catch (IOException _) {
            // The system drops the file when the command ends.
        }
    }
}
