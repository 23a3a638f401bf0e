import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/// Serves a directory on the loopback address as an S3 bucket that can only be read, and answers each request late.
final class SlowStore implements AutoCloseable {
    private static final String BUCKET = "tier";

    final AtomicLong sentBytes = new AtomicLong();
    private final Path root;
    private final int latencyMs;
    private final HttpServer server;

    SlowStore(Path root, int latencyMs) throws IOException {
        this.root = root;
        this.latencyMs = latencyMs;
        // Otherwise the end of each response waits for a delayed acknowledgement.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 64);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/" + BUCKET + "/", this::answer);
        server.start();
    }

    String[] nodeSettings() {
        return new String[] {"remote.log.storage.system.enable=true", "rsm.config.storage.s3.bucket.name=" + BUCKET,
            "rsm.config.storage.s3.region=us-east-1",
            "rsm.config.storage.s3.endpoint.url=http://127.0.0.1:" + server.getAddress().getPort(),
            "rsm.config.storage.aws.access.key.id=benchmark", "rsm.config.storage.aws.secret.access.key=benchmark"};
    }

    private void answer(HttpExchange call) throws IOException {
        try (call) {
            Thread.sleep(latencyMs);
            Path file = root.resolve(call.getRequestURI().getPath().substring(BUCKET.length() + 2)).normalize();
            if (call.getRequestMethod().equals("GET") && file.startsWith(root) && Files.isRegularFile(file)) {
                send(call, file);
            } else {
                call.sendResponseHeaders(404, -1);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(HttpExchange call, Path file) throws IOException {
        String range = call.getRequestHeaders().getFirst("Range");
        String[] bounds = (range == null ? "0-" : range.substring("bytes=".length())).split("-");
        long size = Files.size(file);
        long from = Long.parseLong(bounds[0]);
        long end = bounds.length == 1 ? size : Math.min(size, Long.parseLong(bounds[1]) + 1);
        if (range != null) {
            call.getResponseHeaders().set("Content-Range", "bytes " + from + "-" + (end - 1) + "/" + size);
        }
        call.sendResponseHeaders(range == null ? 200 : 206, end - from);
        byte[] piece = new byte[64 << 10];
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(from);
            for (long left = end - from; left > 0; left -= piece.length) {
                int bytes = (int) Math.min(left, piece.length);
                in.readFully(piece, 0, bytes);
                call.getResponseBody().write(piece, 0, bytes);
                sentBytes.addAndGet(bytes);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
