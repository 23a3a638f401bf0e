package moldau.streams.engine.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import org.junit.jupiter.api.Test;

/// The tests of this module also run on Java 17, where Jetty has no virtual threads.
class QueryServerTest {
    @Test
    void itAnswersBeforeTheInstanceHasStores() throws IOException {
        try (QueryServer server = QueryServer.start("127.0.0.1", 0, null)) {
            var call = (HttpURLConnection) URI.create("http://127.0.0.1:" + server.port() + "/stores").toURL()
                    .openConnection();

            assertEquals(503, call.getResponseCode());
        }
    }
}
