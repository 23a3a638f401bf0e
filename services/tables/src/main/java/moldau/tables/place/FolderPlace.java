package moldau.tables.place;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.objectstore.ObjectStore;
import moldau.base.objectstore.StoreFault;
import moldau.tables.round.TableStop;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableProperties;

/// Tables in a directory or a bucket, without a catalog server. A commit creates `metadata/vN.metadata.json` if there
/// is none, and the highest number is current. Other engines know this layout as the Hadoop catalog's.
public final class FolderPlace implements TablePlace {
    private static final String HINT = "version-hint.text";
    private static final Pattern VERSION = Pattern.compile("(?s).*/v(\\d{1,18})\\.metadata\\.json");
    /// A catalog server's version, or a compressed one, whose name would not conflict with ours.
    private static final Pattern OF_OTHER_CATALOG =
            Pattern.compile("(?s).*/(\\d{5,}-[-\\p{XDigit}]{36}(\\.gz)?|v\\d+\\.gz)\\.metadata\\.json");
    /// What a killed writer leaves of a version or a hint in a directory.
    private static final Pattern UNFINISHED =
            Pattern.compile("(?s).*/(v\\d+\\.metadata\\.json|version-hint\\.text)\\.moldau-[^/]*");

    private final TableFolder root;
    private final String writer = "moldau-" + UUID.randomUUID();
    private boolean isWriter;

    public FolderPlace(TableFolder root) {
        this.root = root;
    }

    @Override
    public void prepareForWriting() {
        if (!root.store().createsOnlyIfAbsent(root.prefix(), writer)) {
            throw new IllegalArgumentException(root.location() + " overwrites an object although it is asked not to"
                    + " (If-None-Match), so commits could be lost there. Use a REST catalog with this object store.");
        }
        isWriter = true;
    }

    @Override
    public List<String> names() {
        return root.store().folders(root.prefix()).stream()
                .map(each -> each.substring(root.prefix().length(), each.length() - 1)).sorted().toList();
    }

    @Override
    public TableVersion load(String name) {
        TableFolder folder = root.child(name);
        TableFolder versions = folder.child("metadata");
        long hinted = hinted(versions);
        long number = newest(versions, hinted);
        while (number > 0) {
            try {
                // PyIceberg trusts the hint. A writer may have been killed before it wrote that.
                if (!isWriter || hinted == number) return read(folder, number);
                hint(versions, number);
                hinted = number;
                // If this hint came late, it has replaced a newer one.
                if (has(versions, number + 1) || !has(versions, number)) number = newest(versions, hinted);
            } catch (StoreFault e) {
                // Another writer's sweep deletes old versions and unfinished hints.
                long failed = number;
                number = newest(versions, hinted);
                if (number == failed) throw e;
            }
        }
        return null;
    }

    private TableVersion read(TableFolder folder, long number) {
        TableFolder versions = folder.child("metadata");
        TableMetadata metadata = TableMetadataParser.read(TableFiles.whole(root.store(),
                versions.prefix() + fileName(number), versions.location() + "/" + fileName(number)));
        if (!folder.isAt(metadata.location())) {
            throw new TableStop(TableStop.Cause.OTHER_TABLE, "the table was moved or copied, and its metadata names"
                    + " the files in " + metadata.location());
        }
        return new NumberedVersion(metadata, folder, number);
    }

    /// A listing can lag behind, so the search ends only at a version that the store itself denies.
    private long newest(TableFolder versions, long hinted) {
        long number = hinted > 0 && has(versions, hinted) ? hinted : 0;
        for (String key : root.store().list(versions.prefix())) {
            if (OF_OTHER_CATALOG.matcher(key).matches()) {
                throw new TableStop(TableStop.Cause.OTHER_TABLE, "another catalog has written " + key);
            }
            number = Math.max(number, numberOf(key));
        }
        while (has(versions, number + 1)) number++;
        return number;
    }

    private boolean has(TableFolder versions, long number) {
        return root.store().has(versions.prefix() + fileName(number), 1);
    }

    private long hinted(TableFolder versions) {
        try {
            String text = StandardCharsets.UTF_8.decode(root.store().read(versions.prefix() + HINT, 0, 20)).toString();
            return text.strip().matches("\\d{1,18}") ? Long.parseLong(text.strip()) : 0;
        } catch (StoreFault e) {
            if (e.isMissing()) return 0;
            throw e;
        }
    }

    private void hint(TableFolder versions, long number) {
        // Spark writes a checksum beside its own hint in a directory, and would take ours for corrupt.
        String checksum = versions.prefix() + "." + HINT + ".crc";
        if (root.store().has(checksum, 1)) root.store().delete(checksum);
        try (ObjectStore.Upload upload = root.store().upload(versions.prefix() + HINT, writer + "-" + number)) {
            upload.write(StandardCharsets.UTF_8.encode(Long.toString(number)));
            upload.finish();
        }
    }

    @Override
    public void create(String name, Schema schema, Map<String, String> properties) {
        TableFolder folder = root.child(name);
        store(folder, 1,
                TableMetadata.newTableMetadata(schema, PartitionSpec.unpartitioned(), folder.location(), properties));
    }

    private void store(TableFolder folder, long number, TableMetadata metadata) {
        assert isWriter;
        root.store().create(folder.child("metadata").prefix() + fileName(number), writer,
                ByteBuffer.wrap(TableMetadataParser.toJson(metadata).getBytes(StandardCharsets.UTF_8)));
    }

    private static String fileName(long number) {
        return "v" + number + ".metadata.json";
    }

    private static long numberOf(String key) {
        Matcher version = VERSION.matcher(key);
        return version.matches() ? Long.parseLong(version.group(1)) : 0;
    }

    @Override
    public boolean isWaiting() {
        return !root.store().retrying().isEmpty();
    }

    @Override
    public void close() {}

    private final class NumberedVersion extends TableVersion {
        private final long number;

        NumberedVersion(TableMetadata metadata, TableFolder folder, long number) {
            super(metadata, folder);
            this.number = number;
        }

        @Override
        public void commit(TableDraft draft) {
            store(files().folder(), number + 1, draft.metadata());
        }

        @Override
        boolean isObsolete(String key) {
            long other = numberOf(key);
            if (other == 0) return UNFINISHED.matcher(key).matches();
            return other < number - metadata().previousFiles().size()
                    && metadata().propertyAsBoolean(TableProperties.METADATA_DELETE_AFTER_COMMIT_ENABLED, true);
        }
    }
}
