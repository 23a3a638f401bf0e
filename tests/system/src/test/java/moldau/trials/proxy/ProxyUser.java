package moldau.trials.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.SocketFactory;
import moldau.records.json.PlainJson;

/// Sends requests to a REST proxy on loopback, each on a connection of its own. In bodies, `'` stands for `"`.
///
/// @param from the caller's own loopback address
/// @param credentials `user:password`; null for none
record ProxyUser(SocketFactory sockets, int port, String from, String credentials) {
    private static final int PATIENCE_MS = 90_000;

    record Reply(int status, String head, String body) {
        Reply expect(int wanted) {
            assertEquals(wanted, status, body);
            return this;
        }

        /// The JSON at a path of names and indexes.
        Object at(Object... path) {
            Object value = PlainJson.read(body);
            for (Object each : path) {
                value = each instanceof Integer index ? ((List<?>) value).get(index) : ((Map<?, ?>) value).get(each);
            }
            return value;
        }

        String text(Object... path) {
            return PlainJson.write(at(path)).replace('"', '\'');
        }

        /// One field of each object in the array at a path.
        String column(String field, Object... path) {
            return PlainJson.write(((List<?>) at(path)).stream().map(each -> ((Map<?, ?>) each).get(field)).toList())
                    .replace('"', '\'');
        }
    }

    /// A request whose body or response is still on its way.
    record Exchange(Socket socket, BufferedReader in) implements AutoCloseable {
        void write(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(UTF_8));
        }

        void writeChunk(String text) throws IOException {
            write(Integer.toHexString(text.length()) + "\r\n" + text.replace('\'', '"') + "\r\n");
        }

        /// Reads up to the next line that begins so, and returns the rest of that line.
        String next(String beginning) throws IOException {
            while (true) {
                String line = in.readLine();
                assertNotNull(line, "the response ended before " + beginning);
                if (line.startsWith(beginning)) return line.substring(beginning.length()).replace('"', '\'');
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    Reply get(String path, String... headers) throws IOException {
        return send("GET", path, "", headers);
    }

    Reply post(String path, String body, String... headers) throws IOException {
        return send("POST", path, body, headers);
    }

    Reply send(String method, String path, String body, String... headers) throws IOException {
        try (Exchange exchange = connect()) {
            exchange.write(head(method + " " + path + " HTTP/1.0\r\nContent-Length: " + body.getBytes(UTF_8).length,
                    headers) + body.replace('\'', '"'));
            String[] parts = new String(exchange.socket.getInputStream().readAllBytes(), UTF_8).split("\r\n\r\n", 2);
            return new Reply(Integer.parseInt(parts[0].split(" ")[1]), parts[0], parts[1]);
        }
    }

    /// @param line the whole first line of the request
    Exchange begin(String line, String... headers) throws IOException {
        Exchange exchange = connect();
        exchange.write(head(line, headers));
        return exchange;
    }

    private Exchange connect() throws IOException {
        Socket socket = sockets.createSocket("127.0.0.1", port, InetAddress.ofLiteral(from), 0);
        socket.setSoTimeout(PATIENCE_MS);
        return new Exchange(socket, new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)));
    }

    private String head(String line, String... headers) {
        var head = new StringBuilder(line);
        for (String each : headers) head.append("\r\n").append(each);
        if (head.indexOf("Host: ") < 0) head.append("\r\nHost: 127.0.0.1:").append(port);
        if (credentials != null) {
            head.append("\r\nAuthorization: Basic ")
                    .append(Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
        }
        return head + "\r\n\r\n";
    }

    /// Repeats a request until the response has a text, or an error. The test's timeout ends the wait.
    Reply await(String method, String path, String text) throws IOException {
        while (true) {
            Reply reply = send(method, path, "");
            if (reply.status != 200 || reply.body.contains(text)) return reply;
        }
    }
}
