package moldau.server;

import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Requests the routes of a server as a browser does.
record HttpProbe(NodeServer server) {
    /// A page of the console gives up after this time.
    private static final int PATIENCE_MS = 10_000;

    /// Returns the status, a space and the body.
    String get(String path) throws IOException {
        var http = (HttpURLConnection) URI.create(server.consoleAddress().orElseThrow()).resolve(path).toURL()
                .openConnection();
        http.setReadTimeout(PATIENCE_MS);
        int status = http.getResponseCode();
        try (var in = status == 200 ? http.getInputStream() : http.getErrorStream()) {
            return status + " " + new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// Returns the first response that contains all these texts.
    String await(String path, String... texts) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (true) {
            String said = get(path);
            if (Stream.of(texts).allMatch(said::contains)) return said;
            if (System.nanoTime() - deadline > 0) return fail(path + " lacks one of " + List.of(texts) + ": " + said);
            Thread.sleep(100);
        }
    }
}
