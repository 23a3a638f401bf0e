package moldau.cli.table;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.os.CodecDirectory;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.ProcessEnd;
import moldau.records.subject.RegistryError;
import moldau.tables.TableEdits;
import moldau.tables.TableTarget;
import moldau.tables.parquet.WorkFolder;
import moldau.tables.place.TablePlace;

/// The memory and the temporary files of a command that writes a table's files.
final class WorkOptions {
    private static final int MEMORY_MB = 1024;
    private static final int MEMORY_MB_MIN = 512;
    /// What the code and the threads of the JVM and DuckDB take, and the consumer's buffers.
    private static final int FIXED_MB = 200;
    /// DuckDB does not count all that it allocates.
    private static final int COUNTED_PERCENT = 60;

    interface Editing {
        int edit(TableEdits edits) throws IOException, SQLException;
    }

    private WorkOptions() {}

    static int databaseMb(Arguments given) {
        int memoryMb = given.integer("--memory", MEMORY_MB, MEMORY_MB_MIN);
        // The launcher gives the heap a quarter, up to 2 GB.
        return (int) ((memoryMb - Math.min(memoryMb / 4, 2_048) - FIXED_MB) * (long) COUNTED_PERCENT / 100);
    }

    /// This comes before the first use of a table.
    static WorkFolder folder(Arguments given) {
        String parent = given.get("--work-dir", System.getProperty("java.io.tmpdir"));
        try {
            var work = new WorkFolder(Path.of(parent));
            work.holdSnappy();
            // Iceberg's library loads snappy before the consumer would choose a folder that allows that.
            CodecDirectory.choose();
            return work;
        } catch (IOException _) {
            throw Failure.of(Exit.FAILED, "M-2271 TABLE_FAILED", "cannot create temporary files in " + parent)
                    .hint("choose another directory", "--work-dir");
        }
    }

    /// Runs a command that changes the rows of a topic's table, and explains what has failed.
    static int edit(Arguments given, TablePlace place, String topic, Editing editing) {
        try (WorkFolder work = folder(given)) {
            // DuckDB deletes its library in a hook, if it had to unpack it.
            ProcessEnd.runHooks();
            return editing.edit(new TableEdits(place, TableTarget.tableOf(topic), work, databaseMb(given)));
        } catch (IOException | SQLException | RegistryError e) {
            throw Failure.of(Exit.FAILED, "M-2271 TABLE_FAILED", topic + ": " + PlaceOption.reason(e))
                    .hint("to go on", "run the command again");
        }
    }
}
