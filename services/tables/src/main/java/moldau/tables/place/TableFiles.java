package moldau.tables.place;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.objectstore.ObjectStore;
import moldau.tables.round.TableStop;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.inmemory.InMemoryInputFile;
import org.apache.iceberg.inmemory.InMemoryOutputFile;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.PositionOutputStream;

/// The files of one table, for Iceberg's library and for our Parquet files. Only a sweep deletes any.
public final class TableFiles implements FileIO {
    private static final long serialVersionUID = 1;
    private static final int PIECE_BYTES = 4 << 20;
    /// The rest of a UUID still has 74 random bits.
    private static final int MARK_CHARS = 14;
    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final TableFolder folder;
    /// Begins the UUID in the name of each file that our writers make for this table. A catalog may give the folder of
    /// a renamed table to a new one. SeaweedFS's buckets for tables refuse names that Iceberg's library would not give.
    private final String mark;

    TableFiles(TableFolder folder, String tableUuid) {
        this.folder = folder;
        this.mark = UUID.nameUUIDFromBytes(("moldau " + tableUuid).getBytes(StandardCharsets.UTF_8)).toString()
                .substring(0, MARK_CHARS);
    }

    TableFolder folder() {
        return folder;
    }

    boolean isOurs(String key) {
        return key.indexOf(mark, key.lastIndexOf('/') + 1) >= 0;
    }

    String metadataLocation(String name) {
        return folder.location() + "/metadata/" + marked(name);
    }

    private String marked(String name) {
        Matcher uuid = UUID_TEXT.matcher(name);
        return uuid.find() ? name.substring(0, uuid.start()) + mark + name.substring(uuid.start() + MARK_CHARS)
                : mark + name;
    }

    /// Stores a new data file, and returns its location.
    public String upload(Path file) throws IOException {
        String location = folder.location() + "/data/" + marked(UUID.randomUUID() + ".parquet");
        try (InputStream in = Files.newInputStream(file)) {
            put(location, in);
        }
        return location;
    }

    private void put(String location, InputStream in) throws IOException {
        String key = key(location);
        long size = 0;
        try (ObjectStore.Upload upload = folder.store().upload(key)) {
            for (byte[] piece; (piece = in.readNBytes(PIECE_BYTES)).length > 0; size += piece.length) {
                upload.write(ByteBuffer.wrap(piece));
            }
            upload.finish();
        }
        folder.store().confirm(key, Map.of(key, size));
    }

    public void download(ContentFile<?> file, Path to) throws IOException {
        download(file.location(), file.fileSizeInBytes(), to);
    }

    public void download(String location, long bytes, Path to) throws IOException {
        String key = key(location);
        try (var out = FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            while (out.position() < bytes) {
                ByteBuffer piece = folder.store().read(key, out.position(), PIECE_BYTES);
                if (!piece.hasRemaining()) throw new IOException(location + " is shorter than the table says");
                while (piece.hasRemaining()) out.write(piece);
            }
        }
    }

    private String key(String location) {
        String key = folder.key(location);
        if (key != null) return key;
        throw new TableStop(TableStop.Cause.FOREIGN_LAYOUT,
                "another program has added " + location + ", which is outside " + folder.location());
    }

    @Override
    public InputFile newInputFile(String location) {
        return whole(folder.store(), key(location), location);
    }

    static InputFile whole(ObjectStore store, String key, String location) {
        ByteBuffer bytes = store.read(key, 0, Integer.MAX_VALUE);
        return new InMemoryInputFile(location, Arrays.copyOf(bytes.array(), bytes.limit()));
    }

    @Override
    public OutputFile newOutputFile(String location) {
        return new InMemoryOutputFile(location) {
            @Override
            public PositionOutputStream createOrOverwrite() {
                return new MetadataUpload(location);
            }

            @Override
            public InputFile toInputFile() {
                return newInputFile(location);
            }
        };
    }

    /// The library deletes what it has written when it believes that a commit has failed. That can be wrong.
    @Override
    public void deleteFile(String location) {}

    private final class MetadataUpload extends PositionOutputStream {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final String location;
        private boolean isStored;

        MetadataUpload(String location) {
            this.location = location;
        }

        @Override
        public long getPos() {
            return bytes.size();
        }

        @Override
        public void write(int next) {
            bytes.write(next);
        }

        @Override
        public void write(byte[] from, int offset, int length) {
            bytes.write(from, offset, length);
        }

        @Override
        public void close() throws IOException {
            if (!isStored) put(location, new ByteArrayInputStream(bytes.toByteArray()));
            isStored = true;
        }
    }
}
