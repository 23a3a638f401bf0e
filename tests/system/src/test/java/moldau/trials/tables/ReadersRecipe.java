package moldau.trials.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// polars, ClickHouse and Spark read the copies of a [CopyTrial] as PyIceberg does. `tables/readers.py` names what one
/// of them cannot do. It is no part of CI: `.ci/release iceberg` downloads what it needs, and runs it.
@Tag("long")
class ReadersRecipe {
    private static final Path RUNTIME = Path.of("target/spark/iceberg-spark-runtime-4.1_2.13.jar").toAbsolutePath();
    private static final Path COMPARISON = Path.of("src/test/resources/tables/readers.py").toAbsolutePath();

    @Test
    void otherReadersFindTheSameRows(@TempDir Path home) throws Exception {
        assumeTrue(Files.exists(RUNTIME) && Stream.of("MOLDAU_POLARS_PYTHON", "MOLDAU_CHDB", "MOLDAU_SPARK")
                .allMatch(System.getenv()::containsKey), "the readers are not downloaded; .ci/release iceberg does it");
        CopyTrial.run(home, "--interval 200ms --partition-by day");

        try (var readers = new Program(home, List.of("env", "PYTHONUTF8=1", "SPARK_ICEBERG_JAR=" + RUNTIME,
                System.getenv("MOLDAU_POLARS_PYTHON"), "-B", COMPARISON.toString(), "tables", "polars", "ClickHouse",
                "Spark"))) {
            assertEquals(0, readers.exitAfterProgress(), readers::toString);
            assertEquals("polars agrees\nClickHouse agrees\nSpark agrees\n", readers.out());
        }
    }
}
