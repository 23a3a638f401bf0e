package moldau.trials.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A PostgreSQL server on a free loopback port, with logical decoding. Users need a password over TCP, and the
/// administrator comes in through a socket in the server's private directory. Skips the test if there is no PostgreSQL.
public final class Postgres implements AutoCloseable {
    /// PostgreSQL refuses to run as root.
    private static final String NOBODY = "65534";

    private final boolean isRoot = System.getProperty("user.name").equals("root");
    private final int port = FreePort.next();
    private final Path programs;
    private final Path home;

    public Postgres() throws IOException {
        programs = Path.of(System.getenv().getOrDefault("MOLDAU_POSTGRES", "/nonexistent"));
        assumeTrue(Files.isExecutable(programs.resolve("initdb")),
                "MOLDAU_POSTGRES does not name the directory of PostgreSQL's programs; .ci/run installs them");
        // The test's own directory is closed to other users.
        home = Files.createTempDirectory("moldau-postgres-");
        if (isRoot) Files.setAttribute(home, "unix:uid", Integer.parseInt(NOBODY));
    }

    public void start() throws Exception {
        run("initdb", "-D", "data", "-U", "postgres", "--auth-local=trust", "--auth-host=scram-sha-256", "--no-sync",
                "--encoding=UTF8", "--no-locale");
        run("pg_ctl", "-D", "data", "-l", "server.log", "-o", "-h 127.0.0.1 -p " + port + " -k " + home
                + " -c wal_level=logical -c fsync=off -c shared_buffers=16MB", "start");
    }

    public int port() {
        return port;
    }

    /// With these variables, `psql` connects as the administrator.
    public Map<String, String> environment() {
        return Map.of("PGHOST", home.toString(), "PGPORT", Integer.toString(port), "PGUSER", "postgres",
                "PATH", programs + ":" + System.getenv("PATH"));
    }

    private void run(String program, String... arguments) throws Exception {
        var command = new ArrayList<String>();
        if (isRoot) command.addAll(List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        Path output = home.resolve(program + ".out");
        Process process = new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start();
        assertEquals(0, process.waitFor(), Files.readString(output));
    }

    @Override
    public void close() throws Exception {
        if (Files.exists(home.resolve("data/postmaster.pid"))) run("pg_ctl", "-D", "data", "-m", "immediate", "stop");
        try (Stream<Path> files = Files.walk(home)) {
            for (Path each : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(each);
        }
    }
}
