package moldau.cli.race;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A RabbitMQ of the race's own, on loopback, with its files in the race's folder. One that runs as a service of the
/// machine is not touched.
final class RabbitNode implements AutoCloseable {
    private static final String NAME = "rabbitmq";
    /// Where to look for the server script. Debian's wrapper on the PATH would switch to the service's user and files.
    private static final List<String> PLACES = List.of("/usr/lib/rabbitmq/bin/rabbitmq-server",
            "/usr/local/sbin/rabbitmq-server", "/opt/rabbitmq/sbin/rabbitmq-server");

    private final Process portMapper;
    private final Process server;
    private final int port = RaceFolder.freePort();
    private final Path pidFile;

    static Optional<Path> installed() {
        return PLACES.stream().map(Path::of).filter(Files::isExecutable).findFirst();
    }

    RabbitNode(RaceFolder folder, Path script) throws IOException, InterruptedException {
        Path home = folder.folder(NAME);
        pidFile = home.resolve("pid");
        int mapperPort = RaceFolder.freePort();
        // Start epmd explicitly, because Erlang would otherwise start it as a daemon that outlives the benchmark.
        portMapper = folder.startLogged("epmd",
                new ProcessBuilder("epmd", "-address", "127.0.0.1", "-port", Integer.toString(mapperPort)));
        RacedNode.awaitPort(folder, "epmd", portMapper, mapperPort);
        Path config = Files.writeString(home.resolve("rabbitmq.conf"), """
                listeners.tcp.default = 127.0.0.1:%d
                distribution.listener.interface = 127.0.0.1
                """.formatted(port));
        var command = new ProcessBuilder(script.toString());
        Map<String, String> environment = command.environment();
        Stream.of("HOME", "RABBITMQ_MNESIA_BASE", "RABBITMQ_LOG_BASE")
                .forEach(each -> environment.put(each, home.toString()));
        environment.putAll(Map.of(
                "RABBITMQ_NODENAME", "race@localhost",
                "RABBITMQ_CONFIG_FILE", config.toString(),
                "RABBITMQ_CONF_ENV_FILE", Files.writeString(home.resolve("env.conf"), "").toString(),
                "RABBITMQ_ENABLED_PLUGINS_FILE", Files.writeString(home.resolve("plugins"), "[].\n").toString(),
                "RABBITMQ_PID_FILE", pidFile.toString(),
                "RABBITMQ_DIST_PORT", Integer.toString(RaceFolder.freePort()),
                "ERL_EPMD_PORT", Integer.toString(mapperPort)));
        server = folder.startLogged(NAME, command);
        RacedNode.awaitPort(folder, NAME, server, port);
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    ProcessMeter meter() throws IOException {
        return new ProcessMeter(Long.parseLong(Files.readString(pidFile).strip()));
    }

    @Override
    public void close() {
        RaceFolder.kill(server);
        RaceFolder.kill(portMapper);
    }
}
