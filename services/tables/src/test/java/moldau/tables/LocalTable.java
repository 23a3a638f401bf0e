package moldau.tables;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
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
import moldau.tables.parquet.DataFileWriter;
import moldau.tables.parquet.KeyCopies;
import moldau.tables.parquet.LastRows;
import moldau.tables.parquet.RoundDatabase;
import moldau.tables.parquet.WorkFolder;
import moldau.tables.place.FolderPlace;
import moldau.tables.place.TableDraft;
import moldau.tables.place.TableFolder;
import moldau.tables.place.TablePlace;
import moldau.tables.place.TableVersion;
import moldau.tables.round.LastCommit;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TableRecord;
import moldau.tables.round.TopicState;
import moldau.tables.rows.RecordColumns;
import moldau.tables.rows.RecordFormat;
import moldau.tables.rows.RecordRows;
import moldau.tables.rows.RowFile;
import moldau.tables.rows.TableColumns;
import moldau.wire.batch.SchemaMark;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;

/// A table in a directory that takes records without a cluster, and shows its rows as DuckDB reads them.
final class LocalTable implements AutoCloseable {
    private static final String NAME = "orders";

    private final OsWorld world = new OsWorld(OsWorld.Options.standard().withName("test").withLoops(1));
    private final List<Map<String, Object>> schemas = new ArrayList<>();
    private final RegistryClient registry = new RegistryClient(request -> {
        int id = Integer.parseInt(request.target().replaceAll("/schemas/ids/(\\d+).*", "$1"));
        return id > schemas.size() ? new RestResponse(404, "application/json", Map.of(),
                "{\"error_code\": 40403, \"message\": \"no such schema\"}", null)
                : new RestResponse(200, "application/json", Map.of(), PlainJson.write(schemas.get(id - 1)), null);
    });
    private final TableMode mode;
    private final WorkFolder work;
    final TablePlace place;
    final Path folder;
    RecordFormat format = RecordFormat.AUTO;
    List<String> accepted = List.of();
    private long offset;

    LocalTable(Path home, TableMode mode) throws IOException {
        this.mode = mode;
        Path lake = Files.createDirectories(home.resolve("it's a=lake"));
        folder = lake.resolve(NAME);
        work = new WorkFolder(lake.getParent());
        place = new FolderPlace(
                new TableFolder(new FolderStore(world.disk(new LogDir(lake.toString()))), "", "file://" + lake));
        place.prepareForWriting();
        Schema schema = RecordColumns.of(mode);
        var topic = new TopicState(NAME, "id", new TreeMap<>(), -1, 0);
        place.create(NAME, schema, new TableRecord(NAME, mode, TableProgress.atBeginningOf(topic),
                LastCommit.beforeFirst(schema), 0, 0).properties());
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

    static byte[] utf8(String json) {
        return json == null ? null : json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    Received record(String key, byte[] value) {
        return record(0, 1_000, utf8(key), value);
    }

    Received record(int partition, long timestampMs, byte[] key, byte[] value) {
        return new Received(NAME, partition, offset++, timestampMs, false, key, value, List.of(), 0);
    }

    TableVersion load() {
        return place.load(NAME);
    }

    void add(Received... records) throws IOException, SQLException {
        TableVersion version = load();
        version.commit(draft(version, records));
    }

    TableDraft draft(TableVersion version, Received... records) throws IOException, SQLException {
        TableMetadata table = version.metadata();
        var columns = new TableColumns(table.schema(), table.lastColumnId(), table.properties());
        try (var database = new RoundDatabase(work, 256)) {
            var file = new RowFile(database.file("rows.json"));
            var rows = new RecordRows(columns, mode, format, registry, accepted, file);
            try (file) {
                for (Received each : records) rows.add(each);
            }
            TableDraft draft = new TableDraft(version).withSchema(columns.schema()).with(columns.properties());
            if (mode == TableMode.APPEND) {
                return draft.changing(List.of(),
                        new DataFileWriter(database, version.files(), columns.schema(), null).append(file));
            }
            var last = new LastRows(database, version.files(), columns.schema(), new KeyCopies(work, NAME),
                    rows.unchangedIds());
            last.apply(file, version.dataFiles());
            return draft.changing(last.removed(), last.added());
        }
    }

    void mergeAll() throws IOException, SQLException {
        TableVersion version = load();
        try (var database = new RoundDatabase(work, 256)) {
            var writer = new DataFileWriter(database, version.files(), version.metadata().schema(), null);
            version.commit(new TableDraft(version).replacing(version.dataFiles(), writer.merge(version.dataFiles())));
        }
    }

    /// The names and types of the columns that schemas have added.
    String columns() {
        return load().metadata().schema().columns().stream()
                .filter(each -> RecordColumns.of(mode).findField(each.name()) == null)
                .map(each -> each.name() + " " + each.type().toString().replaceAll("\\d+: |optional ", ""))
                .collect(Collectors.joining(", "));
    }

    /// These cells of each row, in the order of the offsets.
    List<String> rows(String cells) throws SQLException {
        if (load().dataFiles().isEmpty()) return List.of();
        String files = load().dataFiles().stream()
                .map(each -> "'" + each.location().substring("file://".length()).replace("'", "''") + "'")
                .collect(Collectors.joining(", "));
        try (Connection duck = new org.duckdb.DuckDBDriver().connect("jdbc:duckdb:", new Properties());
                Statement statement = duck.createStatement()) {
            statement.execute("set TimeZone = 'UTC'");
            ResultSet result = statement.executeQuery("select columns(*)::varchar from (select " + cells
                    + " from read_parquet([" + files + "], union_by_name = true) order by _offset)");
            var rows = new ArrayList<String>();
            while (result.next()) {
                var row = new StringJoiner(" | ");
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) row.add(result.getString(i));
                rows.add(row.toString());
            }
            return rows;
        }
    }

    @Override
    public void close() throws IOException {
        try (world) {
            work.close();
        }
    }
}
