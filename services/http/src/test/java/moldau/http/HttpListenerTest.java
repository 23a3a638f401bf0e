package moldau.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpListenerTest {
    private final HttpClient browser = HttpClient.newHttpClient();
    private final List<String> written = new ArrayList<>();
    private final List<String> bugs = new CopyOnWriteArrayList<>();
    private HttpListener listener;

    @BeforeEach
    void listen() throws IOException {
        var routes = new Routes()
                .get("/api/topics/{topic}", call -> call.text(200, call.part("topic")))
                .post("/api/topics", call -> {
                    written.add(new String(call.body()));
                    call.text(200, "made");
                })
                .get("/bug", call -> call.json(json -> {
                    json.writeStartArray().writeString("x".repeat((int) call.number("after", 0, 0, 1 << 20)));
                    throw new AssertionError("planted");
                }))
                .get("/json", call -> call.json(json -> {
                    json.writeStartArray().writeString("x".repeat((int) call.number("letters", 0, 0, 1 << 20)));
                    if (call.query("open", null) == null) json.writeEndArray();
                }))
                .get("/news", call -> {
                    Events events = call.events();
                    events.send("count", "1");
                    events.send("count", "2");
                });
        listener = HttpListener.start(new HttpListener.Place("127.0.0.1", 0, false, null,
                new ServiceContext(new ServiceMemory(1 << 20), (subject, _) -> bugs.add(subject))), routes);
    }

    @AfterEach
    void close() {
        listener.close();
        browser.close();
    }

    @Test
    void namesInAPathMayHoldAnything() throws Exception {
        assertEquals("a/b c+%", get("/api/topics/a%2Fb%20c+%25").body());
    }

    @Test
    void whatIsNotThereIsSaidInWords() throws Exception {
        HttpResponse<String> answer = get("/api/nothing");

        assertEquals(404, answer.statusCode());
        assertTrue(answer.body().contains("/api/nothing was not found"), answer.body());
    }

    @Test
    void aBugIsReportedAndEndsOnlyItsRequestWhichNeverLooksComplete() throws Exception {
        assertEquals(500, get("/bug").statusCode());
        assertThrows(IOException.class, () -> get("/bug?after=500000"));

        assertEquals(List.of("HTTP GET /bug", "HTTP GET /bug"), bugs);
        assertEquals("a", get("/api/topics/a").body());
    }

    @Test
    void jsonArrivesWholeHoweverItFillsTheBufferAndWithItsLengthIfItFits() throws Exception {
        for (int letters : new int[] {0, 7_995, 7_996, 7_997, 7_998, 100_000}) {
            for (String path : List.of("/json?letters=", "/json?open=true&letters=")) {
                assertEquals("[\"" + "x".repeat(letters) + "\"]", get(path + letters).body());
            }
        }
        assertEquals(List.of("7004"), get("/json?letters=7000").headers().allValues("Content-Length"));
        assertEquals(List.of(), bugs);
    }

    @Test
    void onlyOurPagesWrite() throws Exception {
        String token = get("/api/token").body();
        String own = listener.address();

        assertEquals(403, post(null, own).statusCode());
        assertEquals(403, post("forged", own).statusCode());
        assertEquals(403, post(token, "https://other.example").statusCode());
        assertEquals(List.of(), written);

        assertEquals(200, post(token, own).statusCode());
        assertEquals(List.of("{}"), written);
    }

    /// The pages' files answer for every path that nobody else has; the token is not one of theirs.
    @Test
    void whatAnswersTheRestLeavesTheOthersTheirs() throws Exception {
        var routes = new Routes().get("/*", call -> call.text(200, "a file"))
                .get("/api/*", call -> call.text(200, "somebody"));
        try (var pages = HttpListener.start("127.0.0.1", 0, false, routes)) {
            assertEquals("a file", get(pages, "/home").body());
            assertEquals("somebody", get(pages, "/api/topics").body());
            assertTrue(get(pages, "/api/token").body().matches("[0-9a-f]{32}"));
        }
    }

    @Test
    void newsComeAsTheyHappen() throws Exception {
        assertEquals("event: count\ndata: 1\n\nevent: count\ndata: 2\n\n", get("/news").body());
    }

    @Test
    void aTakenPortIsNoReasonNotToStart() throws Exception {
        try (var second = HttpListener.start("127.0.0.1", listener.port(), true, new Routes())) {
            assertNotEquals(listener.port(), second.port());
        }
    }

    private HttpResponse<String> get(String path) throws Exception {
        return get(listener, path);
    }

    private HttpResponse<String> get(HttpListener at, String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(at.address() + path)).build();
        return browser.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> post(String token, String origin) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(listener.address() + "/api/topics"))
                .header("Content-Type", "application/json")
                .header("Origin", origin)
                .POST(HttpRequest.BodyPublishers.ofString("{}"));
        if (token != null) request.header("X-Moldau-Token", token);
        return browser.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
