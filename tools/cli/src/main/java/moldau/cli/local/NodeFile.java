package moldau.cli.local;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.base.fault.Malformed;
import moldau.base.os.DurableFile;
import moldau.base.settings.PropertiesText;
import moldau.broker.config.Listener;

/// The file `moldau.node` in the directory of the metadata log: who runs the node whose data this is.
/// Kafka looks at directories only and passes it over.
///
/// ```
///   pid=4711
///   started=1764082800000
///   birth=0b0e1f4a-…/512345
///   version=Moldau 0.1.0
///   listeners=PLAINTEXT://127.0.0.1:9092
///   console=http://127.0.0.1:9080
/// ```
///
/// @param birth of the process ([#birth]), to tell it from another that got its number
/// @param listeners those for clients, or the controller's if the node is no broker; empty while the node starts
public record NodeFile(long pid, long startedMs, String birth, String version, String listeners) {
    private static final String NAME = "moldau.node";
    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
    /// Of `/proc/<pid>/stat`, counted from the end of the command's name: when it was started.
    private static final int STARTED_FIELD = 20;

    /// Of this process, which runs or starts a node now.
    public static NodeFile ofThisProcess(String version, String listeners) {
        long pid = ProcessHandle.current().pid();
        return new NodeFile(pid, System.currentTimeMillis(), birth(pid), version, listeners);
    }

    public void write(String dir) {
        String text = "pid=" + pid + "\nstarted=" + startedMs + "\nbirth=" + birth + "\nversion=" + version
                + "\nlisteners=" + listeners + "\n";
        try {
            DurableFile.PRIVATE.replace(Path.of(dir, NAME), text);
        } catch (IOException e) {
            // The node runs without it; only `server stop` will not find it.
        }
    }

    /// @return null if there is none, or it is damaged
    public static NodeFile read(String dir) {
        try {
            Map<String, String> found = PropertiesText.parse(Files.readString(Path.of(dir, NAME)));
            return new NodeFile(Long.parseLong(found.getOrDefault("pid", "")),
                    Long.parseLong(found.getOrDefault("started", "0")), found.getOrDefault("birth", ""),
                    found.getOrDefault("version", ""), found.getOrDefault("listeners", ""));
        } catch (IOException | NumberFormatException | Malformed none) {
            return null;
        }
    }

    /// The console starts after the file has been written.
    ///
    /// @param address empty if the node has no console
    public static void addConsole(String dir, String address) {
        try {
            Files.writeString(Path.of(dir, NAME), "console=" + address + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            // Only `cluster up` reads it, and then names no console.
        }
    }

    /// @return null until [#addConsole] was called
    static String console(String dir) {
        try {
            return PropertiesText.parse(Files.readString(Path.of(dir, NAME))).get("console");
        } catch (IOException | Malformed none) {
            return null;
        }
    }

    /// Whether this user is kept from knowing if there is one.
    public static boolean isHidden(String dir) {
        try {
            Files.newInputStream(Path.of(dir, NAME)).close();
            return false;
        } catch (IOException e) {
            return e instanceof AccessDeniedException;
        }
    }

    public static void remove(String dir) {
        try {
            Files.deleteIfExists(Path.of(dir, NAME));
        } catch (IOException e) {
            // Whoever reads it sees that the process is gone.
        }
    }

    /// The process, if it still runs and is not another that got the same number since.
    ///
    /// @return null if it ended
    public ProcessHandle process() {
        ProcessHandle process = ProcessHandle.of(pid).orElse(null);
        if (process == null || !process.isAlive()) return null;
        String now = birth(pid);
        if (!now.isEmpty() && !birth.isEmpty()) return now.equals(birth) ? process : null;
        long began = process.info().startInstant().map(at -> at.toEpochMilli()).orElse(0L);
        return began > startedMs + 5_000 ? null : process;
    }

    /// When a process was started, in ticks of its machine's life, and which life that is: unlike what
    /// [ProcessHandle.Info] says it does not change when the clock is set.
    ///
    /// @return empty where that is not known
    private static String birth(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 1).split(" ");
            return Files.readString(BOOT).strip() + '/' + fields[STARTED_FIELD];
        } catch (IOException | ArrayIndexOutOfBoundsException none) {
            return "";
        }
    }

    /// Whether the node still recovers its logs or waits for its controller.
    public boolean isStarting() {
        return listeners.isEmpty();
    }

    /// Whether clients can reach the node at that port.
    public boolean listensAt(long port) {
        for (String each : listeners.split(",")) if (each.endsWith(":" + port)) return true;
        return false;
    }

    /// The first address clients use, such as `127.0.0.1:9092`.
    public String address() {
        String first = listeners.split(",")[0];
        int slashes = first.indexOf("://");
        return slashes < 0 ? first : first.substring(slashes + 3);
    }

    /// As [#address], for a connection from this machine. Java would connect to a wildcard by the machine's name, which
    /// may not resolve.
    public String localAddress() {
        return Listener.addressesIn(listeners).values().stream().limit(1).filter(Endpoint::isWildcard).findFirst()
                .map(each -> "127.0.0.1:" + each.port()).orElse(address());
    }
}
