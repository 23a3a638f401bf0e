package moldau.cli.connect;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.local.JmxPort;
import moldau.cli.local.SecretFile;

/// One of Apache's programs in a JVM of its own, which shares this process's output and never outlives it.
/// Its settings are in a temporary directory that only this user can enter.
final class ApacheProcess implements AutoCloseable {
    /// The shutdown timeout. A worker waits five seconds for its tasks, and then leaves its group.
    private static final Duration STOPPING = Duration.ofSeconds(60);
    /// A shell script that starts a background watcher and then execs the program. The watcher waits for EOF on a pipe
    /// from this process, so even after `kill -9` it stops the program and deletes the settings.
    private static final String WATCHED = """
            exec 3<&0 < /dev/null
            { read -r _ <&3; kill $$; rm -rf -- "$0"; } > /dev/null 2>&1 &
            exec "$@" 3<&-
            """;
    private static final String WORKER_FILE = "worker.properties";
    private static final String LOG_LINE = "[%d] %p %X{connector.context}%m (%c)%n";
    private static final String LOGGING = """
            appender.out.type=Console
            appender.out.name=out
            appender.out.layout.type=PatternLayout
            appender.out.layout.pattern=%s
            rootLogger.appenderRef.out.ref=out
            logger.jersey.name=org.glassfish.jersey
            logger.jersey.level=ERROR
            rootLogger.level=%s
            """;
    /// Workers before Kafka 4.0 log with Log4j 1. Each version ignores the other's file.
    private static final String OLDER_LOGGING = """
            log4j.appender.out=org.apache.log4j.ConsoleAppender
            log4j.appender.out.layout=org.apache.log4j.PatternLayout
            log4j.appender.out.layout.ConversionPattern=%s
            log4j.logger.org.glassfish.jersey=ERROR
            log4j.logger.org.reflections=ERROR
            log4j.rootLogger=%s, out
            """;

    private final ApacheJars jars;
    private final Map<String, String> environment;
    private final Path directory;
    private final boolean hasSecrets;
    private Process process;
    private boolean isClosed;

    /// @param hasSecrets whether its JMX port needs a login
    ApacheProcess(ApacheJars jars, Map<String, String> environment, boolean hasSecrets) {
        this.hasSecrets = hasSecrets;
        this.jars = jars;
        this.environment = environment;
        try {
            directory = Files.createTempDirectory("moldau-connect-").toAbsolutePath();
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", "cannot create a temporary directory: " + e);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "stop"));
    }

    /// Writes settings for the program, and returns the name of their file.
    String save(Map<String, String> settings) {
        var properties = new Properties();
        properties.putAll(settings);
        // Apache reads the file as ISO 8859-1. Properties escapes other characters only when it writes to a stream.
        var ascii = new ByteArrayOutputStream();
        try {
            properties.store(ascii, null);
        } catch (IOException impossible) {
            throw new AssertionError(impossible);
        }
        return write(WORKER_FILE, ascii.toString(StandardCharsets.US_ASCII));
    }

    private String write(String name, String text) {
        SecretFile.write(directory.resolve(name), text);
        return directory.resolve(name).toString();
    }

    /// @param logLevel applies unless the user names a Log4j configuration
    synchronized void start(String mainClass, List<String> arguments, String logLevel) {
        if (isClosed) throw failed("it was stopped before it had started");
        var command = new ArrayList<>(List.of("/bin/sh", "-c", WATCHED, directory.toString(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
        // The launcher script collects these JVM options from KAFKA_HEAP_OPTS, KAFKA_OPTS and similar variables.
        String options = environment.getOrDefault("MOLDAU_CONNECT_JVM", "");
        Stream.of(options.split("\\s+")).filter(each -> !each.isEmpty()).forEach(command::add);
        command.addAll(jmxOptions(options));
        if (!options.matches("(?s).*-Dlog4j2?\\.configuration.*")) {
            command.add("-Dlog4j2.configurationFile="
                    + write("log4j2.properties", LOGGING.formatted(LOG_LINE, logLevel)));
            command.add("-Dlog4j.configuration="
                    + Path.of(write("log4j.properties", OLDER_LOGGING.formatted(LOG_LINE, logLevel))).toUri());
        }
        command.addAll(WorkerJar.options(directory.resolve(WORKER_FILE)));
        command.addAll(List.of("-cp", workerJar() + File.pathSeparator + classPath(), mainClass));
        command.addAll(arguments);
        try {
            process = new ProcessBuilder(command).inheritIO().redirectInput(ProcessBuilder.Redirect.PIPE).start();
        } catch (IOException e) {
            throw failed(e.getMessage());
        }
    }

    /// Returns the options that open `JMX_PORT`, if the launcher has left that to us.
    private List<String> jmxOptions(String options) {
        Matcher port = Pattern.compile(Pattern.quote("-D" + JmxPort.PROPERTY) + "=(\\S+)").matcher(options);
        if (!port.find()) return List.of();
        var jmx = new JmxPort(port.group(1), key -> options.contains("-D" + key + "="));
        if (hasSecrets) jmx.withLogin(WorkerSetup.DIRECTORY);
        return jmx.properties().entrySet().stream().map(each -> "-D" + each.getKey() + "=" + each.getValue()).toList();
    }

    private String classPath() {
        Path client = jars.find(FormerClasses.SYSTEM_TIME).filter(Files::isRegularFile).orElse(null);
        if (client == null) return jars.classPath();
        Path former = directory.resolve("former-classes.jar");
        try {
            FormerClasses.write(client, former);
        } catch (IOException | IllegalArgumentException e) {
            throw failed("the classes for older connectors cannot be made from " + client + ": " + e);
        }
        return former + File.pathSeparator + jars.classPath();
    }

    private Path workerJar() {
        Path jar = directory.resolve("additions.jar");
        try {
            WorkerJar.write(jars, jar);
        } catch (IOException e) {
            throw failed(jar + " cannot be written: " + e);
        }
        return jar;
    }

    private static Failure failed(String why) {
        return Failure.of(Exit.FAILED, "M-2171 CONNECT_FAILED", "cannot run Apache's program: " + why);
    }

    /// Waits at most this long, and returns whether the program has ended.
    private boolean endsWithin(Duration time) {
        try {
            return process.waitFor(time);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failed("the wait for it was interrupted");
        }
    }

    boolean hasEnded() {
        return !process.isAlive();
    }

    /// Waits for the program's end, and returns its exit status.
    int awaitExit() {
        return process.onExit().join().exitValue();
    }

    @Override
    public synchronized void close() {
        if (isClosed) return;
        isClosed = true;
        // Unlike Process.destroy, this leaves the pipe open, so the settings stay until the program has ended.
        if (process != null && process.toHandle().destroy() && !endsWithin(STOPPING)) process.destroyForcibly();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path each : files.toList()) Files.deleteIfExists(each);
            Files.deleteIfExists(directory);
        } catch (IOException | UncheckedIOException _) {
            // The watcher is deleting the same files.
        }
    }
}
