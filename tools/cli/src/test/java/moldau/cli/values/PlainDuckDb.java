package moldau.cli.values;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.duckdb.DuckDBDriver;

/// DuckDB without anything of Moldau in between.
final class PlainDuckDb implements AutoCloseable {
    private final Connection connection;

    PlainDuckDb() throws SQLException {
        var settings = new Properties();
        settings.putAll(Map.of("autoinstall_known_extensions", "false", "threads", "1"));
        connection = new DuckDBDriver().connect("jdbc:duckdb:", settings);
        column("set TimeZone = 'UTC'");
    }

    /// The first column of the result, if there is one.
    List<String> column(String sql) {
        try (Statement statement = connection.createStatement()) {
            var cells = new ArrayList<String>();
            if (!statement.execute(sql)) return cells;
            for (ResultSet rows = statement.getResultSet(); rows.next(); ) cells.add(rows.getString(1));
            return cells;
        } catch (SQLException e) {
            throw new AssertionError(sql, e);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
