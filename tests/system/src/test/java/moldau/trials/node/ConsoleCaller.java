package moldau.trials.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;

/// Sends requests to a console as its pages do, but with any headers, `Host` included.
public record ConsoleCaller(URI console, Map<String, String> headers) {
    public ConsoleCaller(String link) {
        this(URI.create(link), Map.of("Host", URI.create(link).getAuthority()));
    }

    ConsoleCaller with(String header, String value) {
        var all = new TreeMap<>(headers);
        all.put(header, value);
        return new ConsoleCaller(console, all);
    }

    /// Returns the whole response, which must have this status.
    String get(int status, String path) throws IOException {
        return send(status, "GET " + path, "");
    }

    /// @param body JSON with apostrophes for quotes
    public String post(int status, String path, String body) throws IOException {
        String token = get(200, "/api/token").split("\r\n\r\n")[1];
        return with("X-Moldau-Token", token).with("Content-Type", "application/json")
                .send(status, "POST " + path, body.replace('\'', '"'));
    }

    public void await(String path, String text) throws Exception {
        ConsoleOfTwo.await(true, () -> get(200, path).contains(text));
    }

    private String send(int status, String line, String body) throws IOException {
        var request = new StringBuilder(line + " HTTP/1.0\r\nContent-Length: " + body.getBytes(UTF_8).length + "\r\n");
        headers.forEach((name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
        try (var socket = new Socket(console.getHost(), console.getPort())) {
            socket.getOutputStream().write((request + "\r\n" + body).getBytes(UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            assertTrue(response.matches("(?s)HTTP/1.. " + status + " .*"), line + "\n" + response);
            return response;
        }
    }
}
