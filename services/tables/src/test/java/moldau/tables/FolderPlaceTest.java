package moldau.tables;

import static moldau.tables.LocalTable.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.tables.place.TableDraft;
import moldau.tables.place.TableSweep;
import moldau.tables.place.TableVersion;
import moldau.tables.round.SnapshotExpiry;
import moldau.tables.round.StopRules;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableRecord;
import moldau.tables.round.TableStop;
import moldau.tables.round.TableUpkeep;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Commits, sweeps and foreign changes in a directory.
class FolderPlaceTest {
    private LocalTable table;

    @BeforeEach
    void open(@TempDir Path home) throws IOException {
        table = new LocalTable(home, TableMode.APPEND);
    }

    @AfterEach
    void close() throws IOException {
        table.close();
    }

    private void add(String value) throws Exception {
        table.add(table.record("k", utf8(value)));
    }

    private boolean commit(TableVersion base, TableDraft draft) {
        var commit = new TableCommit(base, draft);
        commit.send();
        return commit.confirm(table.load());
    }

    private void sweep() {
        TableVersion version = table.load();
        var sweep = new TableSweep(version);
        assertTrue(commit(version, new TableDraft(version).withoutSnapshotsBefore(Long.MAX_VALUE).unchanged()));
        sweep.deleteUnnamedBy(table.load());
    }

    private Set<String> files(String folder) throws IOException {
        try (Stream<Path> all = Files.list(table.folder.resolve(folder))) {
            return all.map(each -> each.getFileName().toString()).collect(Collectors.toSet());
        }
    }

    @Test
    void ofTwoRoundsOnOneVersionOnlyTheFirstLands() throws Exception {
        TableVersion base = table.load();
        TableDraft late = table.draft(base, List.of(table.record("k", utf8("late"))));
        add("first");

        assertFalse(commit(base, late));
        assertEquals(List.of("first"), table.rows("_value"));
    }

    @Test
    void aWriterThatFindsItsVersionDeletedDoesNotBelieveItsCommit() throws Exception {
        TableVersion base = table.load();
        TableDraft late = table.draft(base, List.of(table.record("k", utf8("late"))));
        add("first");
        add("second");
        Files.delete(table.folder.resolve("metadata/v2.metadata.json"));

        assertFalse(commit(base, late));
        assertEquals(List.of("first", "second"), table.rows("_value"));
    }

    @Test
    void aStaleHintIsRepaired() throws Exception {
        add("first");
        Path hint = Files.writeString(table.folder.resolve("metadata/version-hint.text"), "1");
        Path sparksChecksum = Files.writeString(hint.resolveSibling(".version-hint.text.crc"), "crc");

        table.load();

        assertEquals("2", Files.readString(hint));
        assertFalse(Files.exists(sparksChecksum));
    }

    @Test
    void aSweepDeletesOurLeftoversAndSparesOthersFiles() throws Exception {
        add("first");
        add("second");
        table.draft(table.load(), List.of(table.record("k", utf8("killed"))));
        table.mergeAll();
        Files.writeString(table.folder.resolve("data/of-spark.parquet"), "not yet committed");
        Files.writeString(table.folder.resolve("metadata/v3.metadata.json.moldau-killed.part"), "{");

        sweep();

        String kept = table.files().getFirst().data().location().replaceFirst(".*/", "");
        assertEquals(Set.of(kept, "of-spark.parquet"), files("data"));
        assertEquals(2, files("metadata").stream().filter(each -> each.contains("snap-")).count());
        assertFalse(files("metadata").stream().anyMatch(each -> each.endsWith(".part")));
        assertEquals(List.of("first", "second"), table.rows("_value"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSweepDeletesEarlierVersionsUnlessTheTableKeepsThem(boolean deletes) throws Exception {
        TableVersion version = table.load();
        version.commit(new TableDraft(version).with(Map.of(TableProperties.METADATA_PREVIOUS_VERSIONS_MAX, "1",
                TableProperties.METADATA_DELETE_AFTER_COMMIT_ENABLED, Boolean.toString(deletes))).unchanged());
        add("first");

        sweep();

        assertEquals(!deletes, files("metadata").contains("v1.metadata.json"));
    }

    @Test
    void filesAreNamedAsIcebergsLibraryNamesThem() throws Exception {
        add("first");

        String uuid = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";
        List<String> names = files("metadata").stream().filter(each -> each.endsWith(".avro"))
                .map(each -> each.replaceFirst(uuid, "UUID").replaceAll("\\d+", "N")).sorted().toList();
        assertEquals(List.of("UUID-mN.avro", "snap-N-N-UUID.avro"), names);
    }

    @Test
    void aSnapshotsAgeCountsFromItsReplacement() throws Exception {
        add("first");
        long firstMs = table.load().metadata().currentSnapshot().timestampMillis();
        add("second");
        TableMetadata metadata = table.load().metadata();
        long secondMs = metadata.currentSnapshot().timestampMillis();

        assertEquals(firstMs, SnapshotExpiry.of(metadata, 1_000).expiryMs(secondMs + 999));
        assertEquals(secondMs, SnapshotExpiry.of(metadata, 1_000).expiryMs(secondMs + 1_000));
    }

    @Test
    void snapshotsStayForAsLongAsTheTableOrTheWriterSays() {
        TableMetadata plain = table.load().metadata();
        TableMetadata week = plain.replaceProperties(Map.of("history.expire.max-snapshot-age-ms", "604800000"));
        TableMetadata minute = plain.replaceProperties(Map.of("history.expire.max-snapshot-age-ms", "60000"));

        assertEquals(List.of(3_600_000L, 5L, 604_800_000L, 604_800_000L, 60_000L, 90_000L),
                Stream.of(SnapshotExpiry.of(plain, -1), SnapshotExpiry.of(plain, 5), SnapshotExpiry.of(week, -1),
                        SnapshotExpiry.of(week, 5), SnapshotExpiry.of(minute, -1), SnapshotExpiry.of(minute, 90_000))
                        .map(SnapshotExpiry::keepMs).toList());
    }

    @Test
    void aMergeLongAfterTheLastRecordIsSweptToo() throws Exception {
        add("first");
        add("second");
        TableRecord own = TableRecord.of(table.load().metadata().properties());
        var idle = new TableRecord(own.topic(), own.mode(), own.progress(), own.last(), 0, 1_001);
        assertFalse(SnapshotExpiry.of(table.load().metadata(), 1_000).hasFilesToExpire(idle));

        table.mergeAll();

        assertTrue(SnapshotExpiry.of(table.load().metadata(), 1_000).hasFilesToExpire(idle));
    }

    @Test
    void smallFilesAreMergedWhenThereAreEight() throws Exception {
        for (int i = 0; i < 7; i++) add("row");
        assertEquals(List.of(), TableUpkeep.toMerge(table.files(), table.load().metadata(), 0));

        add("row");

        assertEquals(8, TableUpkeep.toMerge(table.files(), table.load().metadata(), 0).size());
    }

    @Test
    void othersMayCompactAndCommentButChangeNothing() throws Exception {
        add("first");
        long first = table.load().metadata().currentSnapshot().snapshotId();
        add("second");
        TableMetadata ours = table.load().metadata();
        table.mergeAll();
        TableMetadata merged = table.load().metadata();
        add("third");
        var commented = new Schema(ours.schema().columns().reversed().stream()
                .map(each -> Types.NestedField.from(each).withDoc("a comment").build()).toList());

        assertEquals(List.of(), stops(ours, TableMetadata.buildFrom(merged).setCurrentSchema(commented, 99).build()));
        assertEquals(List.of(), stops(ours, merged.removeSnapshotsIf(each -> each.operation().equals("append"))));
        assertEquals(List.of(TableStop.Cause.FOREIGN_ROWS), stops(ours, table.load().metadata()));
        assertEquals(List.of(TableStop.Cause.FOREIGN_ROWS),
                stops(ours, TableMetadata.buildFrom(ours).setBranchSnapshot(first, "main").build()));
        assertEquals(List.of(TableStop.Cause.FOREIGN_LAYOUT), stops(ours, ours.upgradeToFormatVersion(3)));
        assertEquals(List.of(TableStop.Cause.FOREIGN_LAYOUT), stops(ours, TableMetadata.buildFrom(ours)
                .setCurrentSchema(ours.schema().select("_offset"), ours.lastColumnId()).build()));
    }

    @Test
    void aCatalogMayNumberTheColumnsOfANewTableOnly() throws Exception {
        TableMetadata created = table.load().metadata();
        add("first");
        TableMetadata written = table.load().metadata();

        assertEquals(List.of(), stops(created, renumbered(created)));
        assertEquals(List.of(TableStop.Cause.FOREIGN_LAYOUT), stops(written, renumbered(written)));
    }

    private static TableMetadata renumbered(TableMetadata table) {
        Schema schema = TypeUtil.assignFreshIds(table.schema(), new AtomicInteger(50)::incrementAndGet);
        return TableMetadata.buildFrom(table).setCurrentSchema(schema, 99).build();
    }

    private static List<TableStop.Cause> stops(TableMetadata ours, TableMetadata changed) {
        return StopRules.of(changed, TableRecord.of(ours.properties()), () -> null, null).stream()
                .map(TableStop::reason).toList();
    }

    @Test
    void aCopiedTableIsNotTouched() throws Exception {
        Files.move(table.folder, table.folder.resolveSibling("copy"));

        assertEquals(TableStop.Cause.OTHER_TABLE,
                assertThrows(TableStop.class, () -> table.place.load("copy")).reason());
    }
}
