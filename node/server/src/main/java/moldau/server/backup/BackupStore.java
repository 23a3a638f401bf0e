package moldau.server.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import moldau.base.LogDir;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.config.TierStoreSettings;
import moldau.broker.tier.BrokerTier;
import moldau.log.tier.FolderStore;
import moldau.log.tier.ObjectStore;
import moldau.log.tier.StoreFault;
import moldau.server.backup.Manifest.RecordFile;

/// The directory or bucket that holds the backups of one cluster. Every method blocks, and may throw [StoreFault].
///
/// ```text
///   backups/<id>.jsonl      a manifest. It is written last, so a backup exists only when it is complete.
///   records/<id>/...        the record files that backup <id> wrote
///   running/<id>            see BackupLock
/// ```
public final class BackupStore implements AutoCloseable {
    static final String ID = "\\d{8}T\\d{6}\\.\\d{3}Z";

    private static final String S3 = "s3://";
    private static final String MANIFESTS = "backups/";
    private static final String SUFFIX = ".jsonl";
    private static final int READ_BYTES = 4 << 20;
    private static final int SUMMARY_BYTES = 4096;
    private static final int MANIFEST_BYTES_MAX = 512 << 20;

    private final ObjectStore objects;
    private final String prefix;
    private final String location;

    private BackupStore(ObjectStore objects, String prefix, String location) {
        this.objects = objects;
        this.prefix = prefix;
        this.location = location;
    }

    /// @param location a directory, or `s3://bucket/prefix`
    /// @param settings of a bucket, under the keys that remote storage has after `rsm.config.`
    /// @param environment gives the region and the endpoint where `settings` does not
    /// @param creates whether a missing directory is created. Its parent must exist, because it may be a mount.
    public static BackupStore open(
            World world, String location, Map<String, String> settings, Map<String, String> environment,
            boolean creates) {
        String bare = location.replaceAll("(?<=[^/:])/+$", "");
        if (!bare.startsWith(S3)) {
            if (bare.isBlank() || bare.contains("://")) {
                throw BackupFailure.refused("'" + location + "' is neither a directory nor s3://bucket/prefix");
            }
            return new BackupStore(new FolderStore(world.disk(new LogDir(directory(bare, creates)))), "", bare);
        }
        String[] parts = bare.substring(S3.length()).split("/", 2);
        var all = new HashMap<>(settings);
        all.put(TierStoreSettings.BUCKET.key(), parts[0]);
        all.putIfAbsent(TierStoreSettings.REGION.key(), environment.getOrDefault("AWS_REGION", "us-east-1"));
        all.computeIfAbsent(TierStoreSettings.ENDPOINT.key(), _ -> environment.get("AWS_ENDPOINT_URL"));
        return new BackupStore(bucket(world, all), parts.length == 1 ? "" : parts[1] + "/", bare);
    }

    private static ObjectStore bucket(World world, Map<String, String> texts) {
        for (String key : texts.keySet()) {
            // Nobody may believe that a backup is encrypted because the file has a setting for it.
            if (key.startsWith("storage.") && TierStoreSettings.STORE.has(key)) continue;
            throw BackupFailure.refused("a backup's bucket has no setting '" + key + "'");
        }
        if (texts.containsKey(TierStoreSettings.KEY_ID.key())
                != texts.containsKey(TierStoreSettings.KEY_SECRET.key())) {
            throw BackupFailure.refused(TierStoreSettings.KEY_ID.key() + " and " + TierStoreSettings.KEY_SECRET.key()
                    + " must be set together");
        }
        try {
            return switch (Settings.parse(TierStoreSettings.STORE, texts)) {
                case Settings.Parsed.Good(Settings store) -> BrokerTier.bucket(world, store);
                case Settings.Parsed.Bad bad -> throw BackupFailure.refused(String.join(" ", bad.complaints()));
            };
        } catch (SettingsRefused e) {
            throw BackupFailure.refused(e.getMessage().replace("rsm.config.", "").replace("remote storage ", ""));
        }
    }

    private static String directory(String location, boolean creates) {
        Path path = Path.of(location).toAbsolutePath().normalize();
        if (Files.isDirectory(path)) return path.toString();
        if (!creates) throw BackupFailure.notFound("there is no directory " + location);
        try {
            // A backup holds all records and the keys of users.
            Files.createDirectory(path, PosixFilePermissions.asFileAttribute(
                    PosixFilePermissions.fromString("rwx------")));
            return path.toString();
        } catch (IOException e) {
            throw BackupFailure.refused("cannot create the directory " + location + (Files.exists(path)
                    ? ": a file has that name" : ": its parent must exist and be writable"));
        }
    }

    /// The ids of all complete backups, the oldest first.
    public List<String> ids() {
        return list(MANIFESTS).stream().filter(each -> each.matches(ID + Pattern.quote(SUFFIX)))
                .map(each -> each.substring(0, each.length() - SUFFIX.length())).sorted().toList();
    }

    /// @param id null for the newest
    public Manifest manifest(String id) {
        List<String> ids = ids();
        if (id == null ? ids.isEmpty() : !ids.contains(id)) {
            throw BackupFailure.notFound("there is no backup " + (id == null ? "" : id + " ") + "in " + location);
        }
        String key = manifestKey(id == null ? ids.getLast() : id);
        return ManifestText.read(readWhole(key), nameOf(key));
    }

    /// Reads only the beginning of the manifest.
    public Manifest.Summary summary(String id) {
        return ManifestText.summary(bytes(objects.read(prefix + manifestKey(id), 0, SUMMARY_BYTES)),
                nameOf(manifestKey(id)));
    }

    void put(Manifest manifest) {
        byte[] text = ManifestText.write(manifest);
        if (text.length > MANIFEST_BYTES_MAX) {
            throw BackupFailure.refused("the manifest would be larger than " + MANIFEST_BYTES_MAX + " bytes. Divide the"
                    + " topics among several locations with --topics");
        }
        put(manifestKey(manifest.summary().id()), text);
    }

    void deleteUnfinishedManifest(String id) {
        if (listUnfinished(MANIFESTS).contains(id + SUFFIX)) delete(manifestKey(id));
    }

    static String manifestKey(String id) {
        return MANIFESTS + id + SUFFIX;
    }

    static String recordFolder(String id) {
        return "records/" + id + "/";
    }

    /// Passes a record file on in pieces, and throws after the last one if the file is not what the manifest says.
    void read(RecordFile file, Consumer<ByteBuffer> to) {
        MessageDigest digest = sha256();
        long size;
        try {
            size = read(file.key(), file.bytes(), piece -> {
                digest.update(piece.duplicate());
                to.accept(piece);
            });
        } catch (StoreFault e) {
            throw BackupFailure.damaged(nameOf(file.key()), "is missing or cannot be read: " + e.getMessage());
        }
        if (size != file.bytes()) {
            throw BackupFailure.damaged(nameOf(file.key()), size > file.bytes() ? "is longer than it was written"
                    : "is cut short: it has " + size + " of " + file.bytes() + " bytes");
        }
        if (!hex(digest).equals(file.sha256())) {
            throw BackupFailure.damaged(nameOf(file.key()), "is corrupt: its checksum is wrong");
        }
    }

    /// Reads all files and compares their checksums.
    ///
    /// @param progress gets the size of each file that is intact
    public void verify(List<RecordFile> files, LongConsumer progress) {
        Workers.map(files, Workers.COMMAND_THREADS, each -> {
            read(each, _ -> {});
            progress.accept(each.bytes());
            return each;
        });
    }

    byte[] readWhole(String key) {
        var all = new ByteArrayOutputStream();
        if (read(key, MANIFEST_BYTES_MAX, piece -> all.writeBytes(bytes(piece))) > MANIFEST_BYTES_MAX) {
            throw BackupFailure.damaged(nameOf(key), "is too large");
        }
        return all.toByteArray();
    }

    /// @return the size of the object, or more than `bytesMax`
    private long read(String key, long bytesMax, Consumer<ByteBuffer> to) {
        long position = 0;
        boolean hasMore = true;
        while (hasMore && position <= bytesMax) {
            // One byte more shows whether the object goes on. S3 refuses a read that begins at the end.
            ByteBuffer piece = objects.read(prefix + key, position, READ_BYTES + 1);
            hasMore = piece.remaining() > READ_BYTES;
            if (hasMore) piece.limit(READ_BYTES);
            position += piece.remaining();
            to.accept(piece);
        }
        return position;
    }

    private static byte[] bytes(ByteBuffer buffer) {
        var bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    ObjectStore.Upload upload(String key) {
        return objects.upload(prefix + key);
    }

    void put(String key, byte[] bytes) {
        try (ObjectStore.Upload upload = upload(key)) {
            upload.write(ByteBuffer.wrap(bytes));
            upload.finish();
        }
    }

    void delete(String key) {
        objects.delete(prefix + key);
    }

    /// The names of the files in a folder.
    List<String> list(String folder) {
        return names(objects.list(prefix + folder));
    }

    /// The names of the files in a folder that are being written, or were when their backup was killed.
    List<String> listUnfinished(String folder) {
        return names(objects.listUnfinished(prefix + folder));
    }

    private static List<String> names(List<String> keys) {
        return keys.stream().map(key -> key.substring(key.lastIndexOf('/') + 1)).toList();
    }

    String nameOf(String key) {
        return location + "/" + key;
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    @Override
    public void close() {
        objects.close();
    }

    @Override
    public String toString() {
        return location;
    }
}
