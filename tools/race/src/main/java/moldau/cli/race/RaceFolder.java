package moldau.cli.race;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.base.os.FileTree;

/// Owns a benchmark's working directory and child processes, and cleans both up at the end or after Ctrl-C. The
/// processes' logs are kept.
final class RaceFolder implements AutoCloseable {
    private final Path work;
    private final Path logs;
    private final List<Process> started = new CopyOnWriteArrayList<>();
    private final Thread onSignal = new Thread(this::clear, "end the race");
    private final AtomicInteger failures = new AtomicInteger();
    private volatile boolean isOver;

    RaceFolder(Path out) throws IOException {
        logs = Files.createDirectories(out.resolve("logs")).toAbsolutePath();
        work = Files.createTempDirectory(out, "work-").toAbsolutePath();
        Runtime.getRuntime().addShutdownHook(onSignal);
    }

    Path folder(String name) throws IOException {
        return Files.createDirectories(work.resolve(name));
    }

    Path log(String name) {
        return logs.resolve(name + ".log");
    }

    /// Returns the path of a tool of the running JDK, such as `javac`.
    static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    static int freePort() throws IOException {
        return freePorts(1)[0];
    }

    /// Finds free ports. All sockets stay open until the end, so that the ports are distinct.
    static int[] freePorts(int count) throws IOException {
        var sockets = new ArrayList<ServerSocket>();
        try {
            while (sockets.size() < count) sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            return sockets.stream().mapToInt(ServerSocket::getLocalPort).toArray();
        } finally {
            for (ServerSocket each : sockets) each.close();
        }
    }

    /// Starts a process whose errors go to the log of that name.
    Process start(String name, ProcessBuilder process) throws IOException {
        if (isOver) throw new IOException("the benchmark was stopped");
        Process running = process.directory(work.toFile()).redirectError(log(name).toFile()).start();
        started.add(running);
        return running;
    }

    /// Starts a process whose standard output and standard error both go to the log.
    Process startLogged(String name, ProcessBuilder process) throws IOException {
        return start(name, process.redirectErrorStream(true).redirectOutput(Redirect.to(log(name).toFile())));
    }

    /// Runs a command to its end.
    ///
    /// @return the lines that it printed
    List<String> run(String name, List<String> command) throws IOException, InterruptedException {
        if (startLogged(name, new ProcessBuilder(command)).waitFor() != 0) throw failed(name, "has failed");
        return Files.readAllLines(log(name));
    }

    /// Returns an exception that points to a copy of the process's log, because the next process of that name
    /// overwrites the original.
    IOException failed(String name, String how) {
        Path kept = log(name + "-failure-" + failures.incrementAndGet());
        try {
            Files.copy(log(name), kept, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException _) {
            // The copy can fail on a full disk, but the original failure must still be reported.
            kept = log(name);
        }
        return new IOException(name + " " + how + "; see " + kept);
    }

    static void kill(Process process) {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    /// Deletes a directory with all that it holds, if it exists. Calls take turns, because after an interrupt both the
    /// shutdown hook and the benchmark itself delete the nodes' directories.
    static synchronized void delete(Path directory) throws IOException {
        FileTree.delete(directory);
    }

    private synchronized void clear() {
        isOver = true;
        started.forEach(RaceFolder::kill);
        try {
            delete(work);
        } catch (IOException e) {
            System.err.println("moldau: could not delete " + work + ": " + e.getMessage());
        }
    }

    @Override
    public void close() {
        if (!isOver) Runtime.getRuntime().removeShutdownHook(onSignal);
        clear();
    }
}
