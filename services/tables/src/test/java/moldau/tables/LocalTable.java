package moldau.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.base.LogDir;
import moldau.base.objectstore.FolderStore;
import moldau.base.os.OsWorld;
import moldau.client.Received;
import moldau.records.format.ParsedSchema;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaType;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RestResponse;
import moldau.tables.columns.RecordColumns;
import moldau.tables.parquet.DeleteFiles;
import moldau.tables.parquet.FileRewriter;
import moldau.tables.parquet.KeyIndexes;
import moldau.tables.parquet.RoundDatabase;
import moldau.tables.parquet.RoundFiles;
import moldau.tables.parquet.WorkFolder;
import moldau.tables.place.FolderPlace;
import moldau.tables.place.TableDraft;
import moldau.tables.place.TableFolder;
import moldau.tables.place.TablePlace;
import moldau.tables.place.TableVersion;
import moldau.tables.round.LastCommit;
import moldau.tables.round.RowExpiry;
import moldau.tables.round.StoredFile;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TableRecord;
import moldau.tables.round.TableStop;
import moldau.tables.round.TopicState;
import moldau.tables.rows.RecordFormat;
import moldau.wire.batch.Header;
import moldau.wire.batch.SchemaMark;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;

/// A table in a directory that takes records without a cluster, and shows its rows as DuckDB reads them.
final class LocalTable implements AutoCloseable {
    private static final String NAME = "orders";
    private static final int DATABASE_MB = 256;

    private final OsWorld world = new OsWorld(OsWorld.Options.standard().withName("test").withLoops(1));
    private final List<Map<String, Object>> schemas = new ArrayList<>();
    private final TableMode mode;
    private final WorkFolder work;
    private final List<Received> log = new ArrayList<>();
    private DeleteFiles deletes;
    private KeyIndexes keys;
    private long offset;
    /// The subject of each schema by its id, unless that is `orders-value`.
    final Map<Integer, String> subjects = new HashMap<>();
    final RegistryClient registry = new RegistryClient(request -> {
        int id = Integer.parseInt(request.target().replaceAll("/schemas/ids/(\\d+).*", "$1"));
        if (id > schemas.size()) {
            return new RestResponse(404, "application/json", Map.of(),
                    "{\"error_code\": 40403, \"message\": \"no such schema\"}", null);
        }
        Object answer = request.target().contains("/versions")
                ? List.of(Map.of("subject", subjects.getOrDefault(id, NAME + "-value"))) : schemas.get(id - 1);
        return new RestResponse(200, "application/json", Map.of(), PlainJson.write(answer), null);
    });
    final TablePlace place;
    final Path folder;
    RecordFormat format = RecordFormat.AUTO;
    String dayColumn;
    int partitions = 1;
    /// Whether rows are deleted by position even in the smallest files.
    boolean deletesByPosition;

    LocalTable(Path home, TableMode mode) throws IOException {
        this.mode = mode;
        Path lake = Files.createDirectories(home.resolve("it's a=lake"));
        folder = lake.resolve(NAME);
        work = new WorkFolder(lake.getParent());
        place = new FolderPlace(
                new TableFolder(new FolderStore(world.disk(new LogDir(lake.toString()))), "", "file://" + lake));
        place.prepareForWriting();
        Schema schema = RecordColumns.of(mode);
        // Records that do not fit are what many tests are about.
        var progress = new TableProgress("id", new TreeMap<>(), 0, 0, 0, null, List.of("NOTHING_FITS"));
        place.create(NAME, schema,
                new TableRecord(NAME, mode, progress, LastCommit.beforeFirst(schema), 0, 0).properties());
        restart();
    }

    void stopsIfNothingFits() {
        TableVersion version = load();
        version.commit(new TableDraft(version).with(Map.of("moldau.accepted", "")).unchanged());
    }

    /// Gives the table these columns, and none of the properties that came with the second format.
    void commitAsFirstFormat(Schema schema) throws IOException {
        TableMetadata table = TableMetadata.buildFrom(load().metadata())
                .setCurrentSchema(schema, schema.highestFieldId())
                .setProperties(Map.of(TableRecord.FORMAT, "1")).build();
        Files.writeString(folder.resolve("metadata/v2.metadata.json"), TableMetadataParser.toJson(table));
    }

    /// Forgets what a writer keeps from round to round.
    void restart() throws IOException {
        deletes = new DeleteFiles();
        keys = mode == TableMode.LATEST ? new KeyIndexes(work, NAME) : null;
    }

    /// Registers a schema, and returns what encodes JSON with it. Both texts may have single quotes for double ones.
    Function<String, byte[]> schema(SchemaType type, String text) {
        String schema = text.replace('\'', '"');
        schemas.add(Map.of("schemaType", type.name(), "schema", schema));
        int id = schemas.size();
        ParsedSchema parsed = type.parse(schema, new LinkedHashMap<>());
        return json -> SchemaMark.before(id, type == SchemaType.JSON ? utf8(json)
                : parsed.encode(PlainJson.readRecord(json.replace('\'', '"')), null));
    }

    /// Lets a JSON Schema describe the values, as `--schema` does.
    void describe(String schema) {
        format = RecordFormat.AUTO.withSchema(SchemaType.JSON, schema.replace('\'', '"'));
    }

    static byte[] utf8(String json) {
        return json == null ? null : json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    Received record(String key, byte[] value) {
        return record(0, 1_000, utf8(key), value);
    }

    Received record(int partition, long timestampMs, byte[] key, byte[] value) {
        partitions = Math.max(partitions, partition + 1);
        return new Received(NAME, partition, offset++, timestampMs, false, key, value, List.of(), 0);
    }

    static Received withHeaders(Received record, Map<String, String> headers) {
        return new Received(NAME, record.partition(), record.offset(), record.timestampMs(), false, record.key(),
                record.value(), headers.entrySet().stream()
                        .map(each -> Header.of(each.getKey(), utf8(each.getValue()))).toList(), 0);
    }

    TableVersion load() {
        return place.load(NAME);
    }

    TableRecord state() {
        return TableRecord.of(load().metadata().properties());
    }

    /// Runs rounds until the table has these records and all earlier ones, which it reads in the order given.
    ///
    /// @throws TableStop if it stops first
    void add(Received... records) throws IOException, SQLException {
        log.addAll(List.of(records));
        while (state().progress().readable(topic(log)) > 0) {
            TableVersion version = load();
            if (draft(version, log) instanceof TableDraft draft) version.commit(draft);
            if (state().progress().stop() instanceof TableStop stop) throw stop;
        }
    }

    /// @param answer null for a stop that asks no question
    void resume(String answer) {
        TableInspection table = TableInspection.of(place, NAME);
        table.resume(topic(log), table.stops(null).getFirst(), answer);
    }

    TableDraft draft(TableVersion version, List<Received> records) throws IOException, SQLException {
        var settings = new WriterSettings(-1, -1, deletesByPosition ? 1 : WriterSettings.ROUND_BYTES, DATABASE_MB, "");
        var read = new TableRead(version, topic(records), new TableTarget(NAME, mode, format, dayColumn),
                new TableRead.Surroundings(registry, "", settings, Long.MAX_VALUE, () -> false, _ -> { }));
        try (var database = new RoundDatabase(work, DATABASE_MB)) {
            return read.run((progress, topic, taker) -> {
                var offsets = new ReadOffsets(progress, topic);
                for (Received each : records) {
                    if (each.offset() < offsets.next(each.partition())) continue;
                    if (!taker.take(each, false)) break;
                    offsets.took(each);
                }
                return offsets.reached();
            }, round(database, version));
        }
    }

    private TopicState topic(List<Received> records) {
        var ranges = new TreeMap<Integer, TopicState.Range>();
        for (int each = 0; each < partitions; each++) ranges.put(each, new TopicState.Range(0, 0, 0, 0));
        for (Received each : records) {
            long end = each.offset() + 1;
            ranges.put(each.partition(), new TopicState.Range(0, end, end, end));
        }
        return new TopicState(NAME, "id", ranges, -1, System.currentTimeMillis());
    }

    private RoundFiles round(RoundDatabase database, TableVersion version) {
        return new RoundFiles(database, version.files(), deletes, keys);
    }

    List<StoredFile> files() {
        return load().contents().files();
    }

    void mergeAll() throws IOException, SQLException {
        TableVersion version = load();
        try (var database = new RoundDatabase(work, DATABASE_MB)) {
            var rewriter = new FileRewriter(round(database, version), version.metadata());
            version.commit(new TableDraft(version).replacing(rewriter.merge(files())));
        }
    }

    /// Removes the rows that are due at this time, and returns how many commits that took.
    int expire(long nowMs) throws IOException, SQLException {
        for (int commits = 0; ; commits++) {
            TableVersion version = load();
            RowExpiry expiry = RowExpiry.of(version.metadata(), files(), nowMs);
            if (!expiry.isDue()) return commits;
            try (var database = new RoundDatabase(work, DATABASE_MB)) {
                version.commit(new TableChanges(version, round(database, version)).expired(expiry));
            }
        }
    }

    TableEdits edits(TablePlace at) {
        return new TableEdits(at, NAME, work, DATABASE_MB);
    }

    /// The names and types of the columns that schemas have added.
    String columns() {
        return load().metadata().schema().columns().stream().filter(each -> !RecordColumns.has(each.name()))
                .map(each -> each.name() + " " + each.type().toString().replaceAll("\\d+: |optional ", ""))
                .collect(Collectors.joining(", "));
    }

    /// These cells of each row, in the order of the offsets. As an engine does, it finds the columns by their ids.
    List<String> rows(String cells) throws SQLException {
        TableVersion version = load();
        var rows = new ArrayList<String>();
        try (Connection duck = new org.duckdb.DuckDBDriver().connect("jdbc:duckdb:", new Properties());
                Statement statement = duck.createStatement()) {
            statement.execute("set TimeZone = 'UTC'");
            var parts = new StringJoiner(" union all by name ");
            for (StoredFile each : version.contents().files()) parts.add(select(each, version, statement));
            if (parts.length() > 0) {
                ResultSet result = statement.executeQuery(
                        "select columns(*)::varchar from (select " + cells + " from (" + parts + ") order by _offset)");
                while (result.next()) {
                    var row = new StringJoiner(" | ");
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) row.add(result.getString(i));
                    rows.add(row.toString());
                }
            }
        }
        assertEquals(rows.size(), version.rows(), "the rows by the manifests");
        assertEquals(rows.size(), state().last().rows(), "the rows by the properties");
        return rows;
    }

    List<String> keysAsStored(DataFile file) throws SQLException {
        try (Connection duck = new org.duckdb.DuckDBDriver().connect("jdbc:duckdb:", new Properties());
                Statement statement = duck.createStatement()) {
            var found = new ArrayList<String>();
            ResultSet result = statement.executeQuery("select _key from " + path(file) + " order by file_row_number");
            while (result.next()) found.add(String.valueOf(result.getString(1)));
            return found;
        }
    }

    private static String select(StoredFile file, TableVersion version, Statement statement) throws SQLException {
        var names = new HashMap<Integer, String>();
        ResultSet stored =
                statement.executeQuery("select field_id, name from parquet_schema(" + path(file.data()) + ")");
        while (stored.next()) names.put(stored.getInt(1), stored.getString(2));
        var query = new StringBuilder(version.metadata().schema().columns().stream()
                .map(each -> (names.containsKey(each.fieldId()) ? '"' + names.get(each.fieldId()) + '"' : "null")
                        + " as \"" + each.name() + '"')
                .collect(Collectors.joining(", ", "select ", " from " + path(file.data()) + " where true")));
        for (DeleteFile each : file.deletes()) {
            query.append(" and file_row_number not in (select pos from ").append(path(each))
                    .append(" where file_path = '").append(file.data().location().replace("'", "''")).append("')");
        }
        return query.toString();
    }

    private static String path(ContentFile<?> file) {
        return "'" + file.location().substring("file://".length()).replace("'", "''") + "'";
    }

    @Override
    public void close() throws IOException {
        try (world) {
            work.close();
        }
    }
}
