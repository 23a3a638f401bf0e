package moldau.trials.tables;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.records.json.PlainJson;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.JavaCommand;
import moldau.trials.kit.MinioServer;

/// Where a test's tables are, with the commands that write and read them there.
final class Place implements AutoCloseable {
    private static final Path READER = Path.of("src/test/python/read_tables.py").toAbsolutePath();
    private static final Path CATALOG = Path.of("src/test/iceberg/CatalogServer.java").toAbsolutePath();

    private final Path home;
    private final String location;
    private final List<String> options = new ArrayList<>();
    private final List<String> readerOptions = new ArrayList<>();
    private final List<Runnable> endings = new ArrayList<>();

    private Place(Path home, String location) {
        this.home = home;
        this.location = location;
    }

    static Place directory(Path home) {
        return new Place(home, home.resolve("tables").toString());
    }

    /// The bucket `lake` of a server on this machine.
    static Place bucket(Path home, String endpoint) throws IOException {
        var place = new Place(home, "s3://lake/kafka");
        Path settings = Files.writeString(home.resolve("store.properties"), """
                storage.s3.endpoint.url=%s
                storage.s3.path.style.access.enabled=true
                storage.aws.access.key.id=%s
                storage.aws.secret.access.key=%s
                """.formatted(endpoint, MinioServer.ACCESS_KEY, MinioServer.SECRET_KEY));
        place.options.addAll(List.of("--store-config", settings.toString()));
        place.readerOptions.addAll(List.of("--s3", endpoint, MinioServer.ACCESS_KEY, MinioServer.SECRET_KEY));
        return place;
    }

    static Place minio(Path home) throws IOException {
        String address = "127.0.0.1:" + FreePort.next();
        Place place = bucket(home, "http://" + address);
        Process server = MinioServer.start(Files.createDirectory(home.resolve("minio")), address);
        List<String> create = List.of("env", "MC_CONFIG_DIR=" + home.resolve("mc"), "MC_HOST_store=http://"
                + MinioServer.ACCESS_KEY + ":" + MinioServer.SECRET_KEY + "@" + address,
                MinioServer.programs() + "/mc", "mb", "--ignore-existing", "store/lake");
        return place.withServer(() -> server.destroyForcibly().onExit().join(),
                () -> Await.until("MinIO's bucket", () -> new Program(home, create).exit() == 0));
    }

    /// Iceberg's own REST catalog, which fails some commits before or after it has applied them.
    static Place catalog(Path home, long seed) {
        int port = FreePort.next();
        var server = new Program(home, List.of(System.getProperty("java.home") + "/bin/java", "-Xmx256m",
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + home, "-cp",
                JavaCommand.classPath() + ":" + Path.of("target/iceberg/iceberg-tests.jar").toAbsolutePath(),
                CATALOG.toString(), "" + port, home.toString(), "" + seed));
        return new Place(home, "http://127.0.0.1:" + port).withServer(server::close, () -> server.prints("listening"));
    }

    private Place withServer(Runnable ending, Runnable waiting) {
        endings.add(ending);
        try {
            waiting.run();
            return this;
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /// Starts `moldau table WORDS` for this place. It ends with the place at the latest.
    Program table(String brokers, String words) {
        var all = new ArrayList<>(List.of(("table " + words).split(" ")));
        all.addAll(List.of("-b", brokers, "--to", location));
        all.addAll(options);
        // Rounds end after a few records, so that a backlog takes several.
        var program = new Program(home, JavaCommand.withTables(
                List.of("-Dmoldau.table.round.bytes=20000", "-Djava.io.tmpdir=" + home), all.toArray(String[]::new)));
        endings.add(program::close);
        return program;
    }

    /// Skips the test unless PyIceberg is installed.
    static String python() {
        String programs = System.getenv("MOLDAU_ICEBERG");
        assumeTrue(programs != null, "MOLDAU_ICEBERG is not set: .ci/run sets it where micromamba is installed");
        return programs + "/python";
    }

    /// What PyIceberg finds in each table, by its name. `read_tables.py` describes it.
    ///
    /// @param isSettled whether to wait until the writers have nothing left to delete
    Map<?, ?> read(List<String> tables, boolean isSettled) {
        var command = new ArrayList<>(List.of(python(), READER.toString(), location));
        command.addAll(tables);
        command.addAll(readerOptions);
        if (isSettled) command.add("--settled");
        try (var reader = new Program(home, command)) {
            return (Map<?, ?>) PlainJson.read(reader.endsWith(0).out());
        }
    }

    @Override
    public void close() {
        endings.reversed().forEach(Runnable::run);
    }
}
