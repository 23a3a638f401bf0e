package moldau.cli.pod;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;

/// Serves a stub `/metrics` that reports an empty metadata log while this pod waits for the cluster id. The first pod
/// generates that id only after every controller has reported an empty log, so without the stub they would deadlock.
final class EmptyVolumeResponder implements AutoCloseable {
    private static final int TIMEOUT_MS = 2_000;

    private final ServerSocket listener;

    EmptyVolumeResponder(String host, int port) {
        try {
            listener = new ServerSocket();
            listener.setReuseAddress(true);
            listener.bind(new InetSocketAddress(host, port));
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2014 NO_ADDRESS", "cannot listen at port " + port + ": " + e.getMessage());
        }
        var thread = new Thread(this::serve, "empty-volume");
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return listener.getLocalPort();
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket caller = listener.accept()) {
                answer(caller);
            } catch (IOException _) {
                // The error can be ignored, because the other pod retries its request.
            }
        }
    }

    private static void answer(Socket caller) throws IOException {
        caller.setSoTimeout(TIMEOUT_MS);
        var in = new BufferedReader(new InputStreamReader(caller.getInputStream(), StandardCharsets.US_ASCII));
        String line = in.readLine();
        boolean isForMetrics = line != null && line.startsWith("GET /metrics ");
        while (line != null && !line.isEmpty()) line = in.readLine();
        String body = isForMetrics ? OtherPods.LOG_END + "0\n" : "the volume is not formatted yet\n";
        caller.getOutputStream().write(("HTTP/1.1 " + (isForMetrics ? "200 OK" : "503 Service Unavailable")
                + "\r\nContent-Type: text/plain\r\nContent-Length: " + body.length() + "\r\nConnection: close\r\n\r\n"
                + body).getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException _) {
            // The process is about to end, which frees the port.
        }
    }
}
