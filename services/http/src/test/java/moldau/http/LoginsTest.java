package moldau.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class LoginsTest {
    /// A request says in its query from which address it comes.
    private static final class QueriedAddress implements Callers {
        @Override
        public String address(Call call) {
            return call.query("from", "");
        }

        @Override
        public boolean addressesMatter() {
            return true;
        }

        @Override
        public void checkBrokers(Call call) {}
    }

    private final Set<String> open = ConcurrentHashMap.newKeySet();

    private Logins.Clients open(Logins.Identity caller) {
        open.add(caller.address());
        return () -> open.remove(caller.address());
    }

    @Test
    void onlyAFewCallersKeepTheirClientsAndWorkBehindAResponseKeepsItsOwn() throws Exception {
        var context = new ServiceContext(new ServiceMemory(8 << 20), (_, _) -> { });
        var release = new AtomicReference<Runnable>();
        var access = new Logins.Access(new QueriedAddress(), null, CallerClients::new);
        try (var logins = new Logins<>(access, context, this::open);
                HttpListener listener = HttpListener.start(new HttpListener.Place("127.0.0.1", 0, false, null, context),
                        new Routes().get("/", call -> {
                            logins.ofAnybody(call);
                            if (call.query("from", "").equals("mover")) release.set(call.holdClients());
                            call.noContent();
                        }));
                HttpClient browser = HttpClient.newHttpClient()) {
            visit(browser, listener, "mover");
            for (int i = 0; i < 20; i++) visit(browser, listener, "first-" + i);
            assertEquals("8 true", open.size() + " " + open.contains("mover"));

            release.get().run();
            for (int i = 0; i < 20; i++) visit(browser, listener, "second-" + i);
            assertFalse(open.contains("mover"));
        }
        assertEquals(Set.of(), open);
    }

    private static void visit(HttpClient browser, HttpListener listener, String from)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(listener.address() + "/?from=" + from)).build();
        assertEquals(204, browser.send(request, HttpResponse.BodyHandlers.discarding()).statusCode());
    }
}
