package moldau.backup;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import moldau.backup.Manifest.RecordFile;
import moldau.base.objectstore.ObjectStore;

/// Writes the batches of one partition into files of a bounded size.
final class RecordFileWriter implements AutoCloseable {
    private static final long FILE_BYTES_MAX = 128 << 20;

    private final BackupStore store;
    private final String stem;
    private final List<RecordFile> files = new ArrayList<>();
    private ObjectStore.Upload upload;
    private MessageDigest digest;
    /// The AES key of the open file; null if backups are not encrypted.
    private String secret;
    private long bytes;
    private long end;

    /// @param stem the beginning of the files' keys
    RecordFileWriter(BackupStore store, String stem) {
        this.store = store;
        this.stem = stem;
    }

    /// @param endOffset the offset after the last of these batches
    /// @return whether they filled a file, so that all batches are durable
    boolean write(ByteBuffer batches, long endOffset) {
        assert endOffset >= end : stem + " goes back from offset " + end + " to " + endOffset;
        if (upload == null) {
            upload = store.upload(key());
            secret = store.encrypts() ? RecordFileSeal.newSecret() : null;
            if (secret != null) upload = new RecordFileSeal(secret).around(upload);
            digest = BackupStore.sha256();
            bytes = 0;
        }
        bytes += batches.remaining();
        end = endOffset;
        digest.update(batches.duplicate());
        upload.write(batches);
        if (bytes >= FILE_BYTES_MAX) finishFile();
        return upload == null;
    }

    private String key() {
        return stem + files.size() + ".batches";
    }

    private void finishFile() {
        upload.finish();
        files.add(new RecordFile(key(), end, bytes, BackupStore.hex(digest), secret));
        close();
    }

    /// @return all files, each of them durable
    List<RecordFile> finish() {
        if (upload != null) finishFile();
        return List.copyOf(files);
    }

    @Override
    public void close() {
        if (upload != null) upload.close();
        upload = null;
    }
}
