import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.inmemory.InMemoryFileIO;

/// Prints the rows of the tables in the given directories, as Iceberg's library and DuckDB read them without Moldau.
void main(String[] tables) throws IOException, SQLException {
    try (var database = DriverManager.getConnection("jdbc:duckdb:"); var statement = database.createStatement()) {
        for (String each : tables) printRows(Path.of(each), statement);
    }
}

void printRows(Path table, Statement statement) throws IOException, SQLException {
    String query = """
            select r::varchar from (select _offset, _key, id, total, tags, extra, _error is not null as is_error
            from read_parquet(%s, union_by_name = true)) r order by r._offset""".formatted(quotedDataFiles(table));
    try (var rows = statement.executeQuery(query)) {
        while (rows.next()) IO.println(table.getFileName() + " " + rows.getString(1));
    }
}

List<String> quotedDataFiles(Path table) throws IOException {
    Path metadata = table.resolve("metadata");
    var files = new InMemoryFileIO();
    try (var listed = Files.list(metadata)) {
        for (Path each : listed.toList()) files.addFile("file://" + each, Files.readAllBytes(each));
    }
    String version = Files.readString(metadata.resolve("version-hint.text"));
    var operations = new StaticTableOperations("file://" + metadata + "/v" + version + ".metadata.json", files);
    var names = new ArrayList<String>();
    try (var tasks = new BaseTable(operations, "recorded").newScan().planFiles()) {
        for (FileScanTask each : tasks) names.add("'" + each.file().location() + "'");
    }
    return names;
}
