package moldau.trials.docs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/// Another account on the machine, which has no credentials. It reads what it can of the files and the arguments of
/// some processes, and asks each port on which they listen. Only root can become that account, and only on Linux.
final class Stranger {
    private static final int SILENCE_MS = 2_000;
    private static final String LISTENING = "0A";
    private static final List<String> PAGES = List.of("/", "/metrics", "/health", "/ready", "/api/topics",
            "/api/groups", "/subjects", "/topics", "/connectors?expand=info", "/stores/counts");
    /// Metadata in version 1, for all topics.
    private static final byte[] METADATA = HexFormat.of().parseHex("0000000e0003000100000001ffffffffffff");
    private static final byte[] RMI_GREETING = "JRMI\0\2K".getBytes(ISO_8859_1);

    private final Path home;
    private final List<ProcessHandle> processes;
    private final List<String> secrets;

    /// @param home where the processes keep their files
    Stranger(Path home, List<ProcessHandle> processes, List<String> secrets) {
        this.home = home;
        this.processes = processes.stream()
                .flatMap(each -> Stream.concat(Stream.of(each), each.descendants())).toList();
        this.secrets = secrets;
    }

    static boolean canBePlayed() {
        return System.getProperty("user.name").equals("root") && Files.isExecutable(Path.of("/usr/bin/setpriv"));
    }

    /// Returns the files that have a secret in their name or their content.
    List<String> readFiles() throws Exception {
        var grep = new ArrayList<>(List.of("grep", "-rlasF", "-D", "skip"));
        for (String each : secrets) grep.addAll(List.of("-e", each));
        grep.add(home.toString());
        for (ProcessHandle each : processes) grep.add("/proc/" + each.pid() + "/cmdline");
        return Stream.concat(run(grep).stream(), run(List.of("find", home.toString())).stream().filter(this::hasSecret))
                .toList();
    }

    private static List<String> run(List<String> command) throws Exception {
        var words = new ArrayList<>(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        words.addAll(command);
        Process process = new ProcessBuilder(words).directory(Path.of("/").toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        try (var out = process.inputReader()) {
            return out.lines().toList();
        } finally {
            process.waitFor();
        }
    }

    private boolean hasSecret(String text) {
        return secrets.stream().anyMatch(text::contains);
    }

    /// The ports on which the processes listen, as the kernel knows them.
    Set<Integer> ports() throws IOException {
        var sockets = new HashSet<String>();
        for (ProcessHandle each : processes) {
            try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + each.pid() + "/fd"))) {
                descriptors.forEach(descriptor -> sockets.add(target(descriptor)));
            }
        }
        var ports = new TreeSet<Integer>();
        for (Path table : Stream.of("/proc/net/tcp", "/proc/net/tcp6").map(Path::of).filter(Files::exists).toList()) {
            for (String line : Files.readAllLines(table)) {
                String[] fields = line.strip().split("\\s+");
                if (fields[3].equals(LISTENING) && sockets.contains("socket:[" + fields[9] + "]")) {
                    ports.add(Integer.parseInt(fields[1].split(":")[1], 16));
                }
            }
        }
        return ports;
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException _) {
            // It has just been closed.
            return "";
        }
    }

    /// Returns the questions whose answers have a secret. A connection does not show its account, so they come from
    /// this process.
    List<String> askPorts() throws Exception {
        var questions = new ArrayList<Callable<String>>();
        for (int port : ports()) {
            for (SocketFactory sockets : List.of(SocketFactory.getDefault(), trustingAll())) {
                questions.add(() -> hasSecret(ask(sockets, port, METADATA)) ? port + " Metadata" : "");
                for (String page : PAGES) {
                    byte[] request = ("GET " + page + " HTTP/1.1\r\nHost: 127.0.0.1:" + port
                            + "\r\nConnection: close\r\n\r\n").getBytes(ISO_8859_1);
                    questions.add(() -> hasSecret(ask(sockets, port, request)) ? port + " " + page : "");
                }
            }
            questions.add(() -> admitsToJmx(port) ? port + " JMX" : "");
        }
        try (var threads = Executors.newFixedThreadPool(16)) {
            return threads.invokeAll(questions).stream().map(Future::resultNow).filter(it -> !it.isEmpty()).toList();
        }
    }

    private static String ask(SocketFactory sockets, int port, byte[] question) {
        var answer = new ByteArrayOutputStream();
        try (Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(SILENCE_MS);
            socket.getOutputStream().write(question);
            socket.getInputStream().transferTo(answer);
        } catch (IOException _) {
            // The port speaks another protocol, or has said all.
        }
        return answer.toString(ISO_8859_1);
    }

    /// Whoever gets in can have the heap dumped, so any access counts.
    private static boolean admitsToJmx(int port) {
        if (!ask(SocketFactory.getDefault(), port, RMI_GREETING).startsWith("N")) return false;
        try (JMXConnector jmx = JMXConnectorFactory.connect(
                new JMXServiceURL("service:jmx:rmi:///jndi/rmi://127.0.0.1:" + port + "/jmxrmi"))) {
            return jmx.getMBeanServerConnection().getMBeanCount() > 0;
        } catch (IOException | SecurityException _) {
            return false;
        }
    }

    /// A stranger has no truststore, and does not care who answers.
    private static SocketFactory trustingAll() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type) {}

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type) {}

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        }}, null);
        return context.getSocketFactory();
    }
}
