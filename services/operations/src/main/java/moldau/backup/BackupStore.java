package moldau.backup;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.backup.Manifest.RecordFile;
import moldau.base.objectstore.FolderStore;
import moldau.base.objectstore.KeyRing;
import moldau.base.objectstore.ObjectStore;
import moldau.base.objectstore.StoreFault;
import moldau.client.net.Wait;

/// The directory or bucket that holds the backups of one cluster. Every method blocks, and may throw [StoreFault].
///
/// ```text
///   backups/<id>.jsonl      a manifest. It is written last, so a backup exists only when it is complete.
///   records/<id>/...        the record files that backup <id> wrote
///   unfinished/<id>.jsonl   see Checkpoint
///   running/<id>            see BackupLock
/// ```
public final class BackupStore implements AutoCloseable {
    static final String ID = "\\d{8}T\\d{6}\\.\\d{3}Z";
    /// The latest time for which backup ids sort in chronological order.
    static final long ID_MS_MAX = Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();

    /// Up to this size, reading a file takes little more than a round trip.
    static final int SMALL_BYTES = 256 << 10;
    private static final DateTimeFormatter ID_FORMAT =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);
    private static final String MANIFESTS = "backups/";
    private static final String CHECKPOINTS = "unfinished/";
    private static final String RECORDS = "records/";
    private static final String SUFFIX = ".jsonl";
    /// About 4 MiB, and whole chunks of an encrypted file.
    private static final int READ_BYTES = 64 * RecordFileSeal.STORED_CHUNK_BYTES;
    private static final int SUMMARY_BYTES = 32 << 10;
    private static final int MANIFEST_BYTES_MAX = 512 << 20;

    private static final long LISTING_LAG_MS_MAX = 60_000;
    private static final long LISTING_PAUSE_MS_MAX = 2_000;

    private final ObjectStore objects;
    private final String prefix;
    private final String location;
    private final KeyRing keys;
    private final long listingLagMsMax;
    private boolean refusesUnencrypted;

    /// @param objects is closed with this store
    /// @param prefix of all keys: empty, or ending with a slash
    /// @param location as messages name it
    public BackupStore(ObjectStore objects, String prefix, String location, KeyRing keys) {
        this(objects, prefix, location, keys, LISTING_LAG_MS_MAX);
    }

    /// @param listingLagMsMax how long to wait for a listing to show a new file
    public BackupStore(ObjectStore objects, String prefix, String location, KeyRing keys, long listingLagMsMax) {
        this.listingLagMsMax = listingLagMsMax;
        this.objects = objects;
        this.prefix = prefix;
        this.location = location;
        this.keys = keys;
    }

    /// The id of the key pair that protects new backups; null if they are not encrypted.
    public String keyPair() {
        return keys.currentId();
    }

    public boolean encrypts() {
        return keys.encrypts();
    }

    boolean isDirectory() {
        return objects instanceof FolderStore;
    }

    /// Makes this store reject unencrypted manifests if it has keys. They are not signed, so anybody who can write to
    /// the location could have forged them.
    public void refuseUnencryptedIfKeyed() {
        refusesUnencrypted = !keys.pairs().isEmpty();
    }

    /// The ids of all complete backups, the oldest first.
    public List<String> ids() {
        return idsIn(MANIFESTS);
    }

    List<String> checkpointIds() {
        return idsIn(CHECKPOINTS);
    }

    private List<String> idsIn(String folder) {
        return list(folder).stream().filter(each -> each.matches(ID + Pattern.quote(SUFFIX)))
                .map(each -> each.substring(0, each.length() - SUFFIX.length())).sorted().toList();
    }

    /// @param id null for the newest
    public Manifest manifest(String id) {
        List<String> ids = ids();
        if (id == null ? ids.isEmpty() : !ids.contains(id) && !(id.matches(ID) && has(manifestKey(id)))) {
            throw BackupFailure.notFound("there is no backup " + (id == null ? "" : id + " ") + "in " + location);
        }
        String key = manifestKey(id == null ? ids.getLast() : id);
        Manifest manifest = manifestAt(key);
        if (manifest.summary().isEncrypted() || !refusesUnencrypted) return manifest;
        throw BackupFailure.refused("the backup file " + nameOf(key) + " is not encrypted, so your keys cannot show"
                + " who wrote it. If you trust it, add --allow-unencrypted");
    }

    Manifest manifestAt(String key) {
        ManifestSeal.Opened opened = sealOf(key).open(ofListed(key, () -> readWhole(key)), true);
        return ManifestText.read(opened.text(), nameOf(key), opened.keyPair());
    }

    private ManifestSeal sealOf(String key) {
        return new ManifestSeal(keys, key, nameOf(key));
    }

    /// Reads only the beginning of the manifest.
    public Manifest.Summary summary(String id) {
        String key = manifestKey(id);
        ManifestSeal.Opened opened = sealOf(key).open(beginning(key), false);
        return ManifestText.summary(opened.text(), nameOf(key), opened.keyPair());
    }

    /// Whether a manifest's header says that it is encrypted. This needs no key, and verifies nothing.
    boolean looksEncrypted(String id) {
        return ManifestSeal.isSealed(beginning(manifestKey(id)));
    }

    private byte[] beginning(String key) {
        return ofListed(key, () -> bytes(objects.read(prefix + key, 0, SUMMARY_BYTES)));
    }

    /// Reads a manifest that a listing has shown. It may have been deleted since, or before a listing that lags.
    private byte[] ofListed(String key, Supplier<byte[]> read) {
        try {
            return read.get();
        } catch (StoreFault e) {
            throw e.isMissing() ? BackupFailure.notFound("the backup file " + nameOf(key) + " is gone") : e;
        }
    }

    /// A restore takes no lock, so a schedule may prune a backup that it has just listed.
    ///
    /// @return empty if the backup is gone
    Optional<Manifest.Summary> summaryIfKept(String id) {
        try {
            return Optional.of(summary(id));
        } catch (BackupFailure e) {
            if (e.kind() != BackupFailure.Kind.NOT_FOUND) throw e;
            return Optional.empty();
        }
    }

    /// Completes a backup. The store must show that it has the backup's new files, and then the manifest, because
    /// older backups are deleted on the strength of this one.
    void put(Manifest manifest) {
        String id = manifest.summary().id();
        byte[] stored = stored(manifestKey(id), manifest);
        if (stored.length > MANIFEST_BYTES_MAX) {
            throw BackupFailure.refused("the manifest would be larger than " + MANIFEST_BYTES_MAX + " bytes. Divide the"
                    + " topics among several locations with --topics");
        }
        var sizes = new TreeMap<String, Long>();
        manifest.files().stream().filter(each -> writerOf(each.key()).equals(id))
                .forEach(each -> sizes.put(prefix + each.key(), RecordFileSeal.storedBytes(each)));
        if (!sizes.isEmpty()) objects.confirm(prefix + recordFolder(id), sizes);
        put(manifestKey(id), stored);
        objects.confirm(prefix + manifestKey(id), Map.of(prefix + manifestKey(id), (long) stored.length));
    }

    /// Returns the contents of the file `key`, under the current key pair if there is one.
    byte[] stored(String key, Manifest manifest) {
        // The secrets of encrypted files must never be stored in clear text.
        if (manifest.summary().isEncrypted() != encrypts() || !manifest.isEncryptedAlike()) {
            throw new IllegalStateException(key + " would mix encrypted and unencrypted files");
        }
        byte[] text = ManifestText.write(manifest);
        return encrypts() ? sealOf(key).seal(text) : text;
    }

    /// @return empty if it cannot be read, because a checkpoint only saves time
    Optional<Manifest> checkpoint(String id) {
        try {
            return Optional.of(manifestAt(checkpointKey(id)));
        } catch (BackupFailure _) {
            return Optional.empty();
        }
    }

    void putCheckpoint(Manifest checkpoint) {
        String key = checkpointKey(checkpoint.summary().id());
        put(key, stored(key, checkpoint));
    }

    void deleteUnfinishedManifests(String id) {
        for (String folder : List.of(MANIFESTS, CHECKPOINTS)) {
            if (listUnfinished(folder).contains(id + SUFFIX)) delete(folder + id + SUFFIX);
        }
    }

    static String idAt(long wallMs) {
        return ID_FORMAT.format(Instant.ofEpochMilli(wallMs));
    }

    static String checkpointKey(String id) {
        return CHECKPOINTS + id + SUFFIX;
    }

    static String manifestKey(String id) {
        return MANIFESTS + id + SUFFIX;
    }

    static String recordFolder(String id) {
        return RECORDS + id + "/";
    }

    /// The id of the backup that wrote a record file.
    static String writerOf(String key) {
        return key.substring(RECORDS.length(), key.lastIndexOf('/'));
    }

    /// Passes a record file on in pieces, and throws after the last one if the file is not what the manifest says.
    /// Each piece of an encrypted file is authenticated before it is passed on.
    void read(RecordFile file, Consumer<ByteBuffer> to) {
        MessageDigest digest = sha256();
        RecordFileSeal seal = file.secret() == null ? null : new RecordFileSeal(file.secret());
        long expected = RecordFileSeal.storedBytes(file);
        long size;
        try {
            size = read(file.key(), expected, stored -> {
                ByteBuffer piece = seal == null ? stored : decrypt(file, seal, stored);
                digest.update(piece.duplicate());
                to.accept(piece);
            });
        } catch (StoreFault e) {
            throw e.isMissing() ? BackupFailure.damaged(nameOf(file.key()), "is missing") : e;
        }
        if (size != expected) {
            throw BackupFailure.damaged(nameOf(file.key()), size > expected ? "is longer than it was written"
                    : "is cut short: it has " + size + " of " + expected + " bytes");
        }
        if (!hex(digest).equals(file.sha256())) {
            throw BackupFailure.damaged(nameOf(file.key()), "is corrupt: its checksum is wrong");
        }
    }

    private ByteBuffer decrypt(RecordFile file, RecordFileSeal seal, ByteBuffer stored) {
        try {
            return seal.open(stored);
        } catch (GeneralSecurityException _) {
            throw BackupFailure.damaged(nameOf(file.key()), "was changed or cut short: it cannot be decrypted");
        }
    }

    /// Lists the stored size of every record file, by its key.
    Map<String, Long> recordSizes() {
        var sizes = new HashMap<String, Long>();
        objects.sizesBelow(prefix + RECORDS).forEach((key, size) -> sizes.put(key.substring(prefix.length()), size));
        return sizes;
    }

    /// Throws if a file is missing or has another size. Only a small file is read, for its checksum.
    ///
    /// @param sizes see [#recordSizes]
    void check(RecordFile file, Map<String, Long> sizes) {
        long size = RecordFileSeal.storedBytes(file);
        Long listed = sizes.get(file.key());
        if (listed == null && !has(file.key())) throw BackupFailure.damaged(nameOf(file.key()), "is missing");
        if (file.bytes() <= SMALL_BYTES) {
            read(file, _ -> {});
        } else if (listed == null ? !objects.has(prefix + file.key(), size) : listed != size) {
            throw BackupFailure.damaged(nameOf(file.key()), "does not have its " + size + " bytes");
        }
    }

    /// Reads all files and compares their checksums.
    ///
    /// @param progress gets the size of each file that is intact
    public void verify(List<RecordFile> files, LongConsumer progress) {
        inParallel(files, each -> {
            read(each, _ -> {});
            progress.accept(each.bytes());
        });
    }

    /// As [#verify], and goes on after a damaged file.
    ///
    /// @return what is wrong with each damaged file
    Map<RecordFile, String> findDamaged(List<RecordFile> files, LongConsumer progress) {
        var damaged = new ConcurrentHashMap<RecordFile, String>();
        inParallel(files, each -> {
            try {
                read(each, _ -> {});
            } catch (BackupFailure e) {
                damaged.put(each, e.getMessage());
            }
            progress.accept(each.bytes());
        });
        return damaged;
    }

    private static void inParallel(List<RecordFile> files, Consumer<RecordFile> work) {
        var isSmall = files.stream().collect(Collectors.partitioningBy(each -> each.bytes() <= SMALL_BYTES));
        Workers.forEach(isSmall.get(true), Workers.WAITING_THREADS, work);
        Workers.forEach(isSmall.get(false), Workers.COMMAND_THREADS, work);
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

    /// A directory is removed with its last file, so its files go one after the other.
    void deleteAll(Collection<String> all) {
        Workers.forEach(List.copyOf(all), isDirectory() ? 1 : Workers.WAITING_THREADS, this::delete);
    }

    /// Whether a file exists, whatever the listings say.
    boolean has(String key) {
        return objects.has(prefix + key, 0);
    }

    /// Waits until the listing of its folder shows a file that was just written. Only such a listing can be trusted to
    /// show all that others have written before, and so to say what nobody needs any more.
    ///
    /// @return the names of the files in that listing
    List<String> awaitListed(String key) {
        int slash = key.lastIndexOf('/') + 1;
        Wait wait = Wait.inRealTime().upTo(listingLagMsMax).doublingTo(LISTING_PAUSE_MS_MAX);
        do {
            List<String> names = list(key.substring(0, slash));
            if (names.contains(key.substring(slash))) return names;
        } while (wait.again());
        throw BackupFailure.refused("the object store does not list " + nameOf(key) + ", "
                + listingLagMsMax / 1_000 + " s after it was written");
    }

    /// Why calls to the object store are being repeated at the moment. Does not block.
    public Collection<String> retrying() {
        return objects.retrying().values();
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
