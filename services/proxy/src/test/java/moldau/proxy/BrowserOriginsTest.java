package moldau.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import moldau.http.Call;
import moldau.http.HttpListener;
import org.junit.jupiter.api.Test;

class BrowserOriginsTest {
    private static final String SHOP = "https://shop.example.com";

    private static int status(HttpListener listener, String mode, String site, String origin)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + listener.port() + "/records"))
                .header("Sec-Fetch-Mode", mode).header("Sec-Fetch-Site", site);
        if (origin != null) request.header("Origin", origin);
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }

    @Test
    void anotherPageIsAdmittedOnlyByItsOrigin() throws IOException, InterruptedException {
        var router = new ProxyRouter(new BrowserOrigins(List.of(SHOP), true), null, null, ProxyDialect.CONFLUENT);
        router.addPublic("GET", "/records", Call::noContent);

        try (HttpListener listener = HttpListener.start("127.0.0.1", 0, false, router.routes())) {
            assertEquals(403, status(listener, "navigate", "cross-site", null), "a frame");
            assertEquals(403, status(listener, "navigate", "same-site", null), "a frame of another port");
            assertEquals(403, status(listener, "no-cors", "cross-site", null), "an image");
            assertEquals(403, status(listener, "cors", "cross-site", "https://other.example.com"));
            assertEquals(204, status(listener, "cors", "cross-site", SHOP));
            assertEquals(204, status(listener, "navigate", "none", null), "an address that the user typed");
        }
    }
}
