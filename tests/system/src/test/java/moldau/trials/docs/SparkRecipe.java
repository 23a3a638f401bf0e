package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Spark reads the tables of `moldau table` as PyIceberg does. Its upkeep does no harm, and its changes of rows and
/// columns stop the writer. The steps are in `tables/spark.py`, because they share one session of Spark.
/// It is no part of CI: `.ci/release iceberg` downloads what it needs, and runs it.
@Tag("long")
class SparkRecipe {
    private static final Path SPARK = Path.of(System.getenv().getOrDefault("MOLDAU_SPARK", "/nonexistent"));
    private static final Path PYICEBERG = Path.of(System.getenv().getOrDefault("MOLDAU_ICEBERG", "/nonexistent"));
    private static final Path RUNTIME = Path.of("target/spark/iceberg-spark-runtime-4.1_2.13.jar").toAbsolutePath();
    private static final Path STEPS = Path.of("src/test/resources/tables/spark.py").toAbsolutePath();
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    @TempDir
    Path home;

    @Test
    void sparkSharesTheTablesWithTheirWriter() throws Exception {
        assumeTrue(Files.exists(SPARK) && Files.exists(PYICEBERG) && Files.exists(RUNTIME),
                "Spark, its runtime for Iceberg and PyIceberg are not downloaded; .ci/release iceberg downloads them");
        try (var user = new PageSession(home)) {
            user.export("PYTHONUTF8", "1");
            user.export("SPARK_ICEBERG_JAR", RUNTIME.toString());
            user.type("./moldau");
            user.startUntil("%s -B %s %s".formatted(SPARK.resolve("python"), STEPS, PYICEBERG.resolve("python")),
                    "Spark has started");

            assertEquals(0, user.awaitExit("spark.py", PATIENCE), user::transcript);
            assertTrue(user.output("spark.py").contains("All steps have passed."), user::transcript);
            assertFalse(user.output("spark.py").contains("ChecksumException"), user::transcript);
        }
    }
}
