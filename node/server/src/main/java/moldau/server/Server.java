package moldau.server;

import java.util.Map;
import java.util.Optional;

/// A node as people run it: on the real machine, with its console, `/metrics`, `/health` and JMX.
///
/// ```java
///   try (Server server = Server.startDevelopment(Map.of("log.dirs", "data"))) {
///       String bootstrap = server.bootstrapServers();
///   }
/// ```
///
/// Logging, signals and the exit code are left to whoever owns the process.
public final class Server implements AutoCloseable {
    private final NodeServer running;

    private Server(NodeServer running) {
        this.running = running;
    }

    /// Starts a server and waits until clients can use it. If the settings are invalid, or an address or a directory
    /// cannot be used, it throws an exception that says why.
    ///
    /// @param settings all that a `server.properties` would have
    public static Server start(Map<String, String> settings) {
        return new Server(NodeServer.start(settings));
    }

    /// As [#start(Map)], for a single-node cluster with the defaults of the plain `moldau` command.
    ///
    /// @param changes settings that override those defaults
    public static Server startDevelopment(Map<String, String> changes) {
        return new Server(NodeServer.startDevelopment(changes));
    }

    /// Where its first listener for clients is bound, as `host:port`; empty for a controller alone.
    public String bootstrapServers() {
        return running.bootstrapServers();
    }

    /// Returns client settings with this node's identity and permissions. They may hold secrets.
    ///
    /// @throws IllegalStateException if the node is not a broker
    public Map<String, String> clientSettings() {
        return running.clientSettings();
    }

    /// The URL of the web console, if it runs.
    public Optional<String> consoleAddress() {
        return running.consoleAddress();
    }

    /// Where its REST proxy is, if it has one.
    public Optional<String> restAddress() {
        return running.restAddress();
    }

    /// Stops it in good order: leaderships are handed over and logs are synced. Only the first call does anything.
    @Override
    public void close() {
        running.close();
    }

    /// Ends it as the other nodes see a process end: its connections close, and nothing is handed over or synced.
    public void kill() {
        running.kill();
    }
}
