package moldau.console.api;

import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import moldau.http.Call;
import moldau.http.Events;
import moldau.http.Refusal;
import moldau.records.json.PlainJson;

/// One event stream that carries the feeds of all pages of a browser. Each feed has its own thread, and ends at its
/// next event after it or the stream has been closed.
///
/// The first event is `stream`, with the stream's id. All others are `feed`, with `{"feed", "kind", "data"}`. The first
/// kind of a feed is `open`, unless it is `failed`, which is always the last.
final class SharedStream {
    static final int FEEDS_MAX = 64;
    private static final Duration BEAT = Duration.ofSeconds(1);

    private final Events events;
    private final BiConsumer<String, Throwable> bugs;
    private final Map<String, Running> feeds = new ConcurrentHashMap<>();
    /// Held while an event is written, which blocks while the browser does not read.
    private final ReentrantLock writing = new ReentrantLock(true);
    private volatile boolean hasEnded;

    SharedStream(Events events, BiConsumer<String, Throwable> bugs) {
        this.events = events;
        this.bugs = bugs;
    }

    /// Blocks until the browser is gone, or the caller has logged out.
    void carry(String id, BooleanSupplier isLoggedOut) throws IOException, InterruptedException {
        try {
            write("stream", PlainJson.write(id));
            while (!isLoggedOut.getAsBoolean()) {
                Thread.sleep(BEAT);
                write(null, null);
            }
        } finally {
            // The response must not end in the middle of an event.
            writing.lock();
            hasEnded = true;
            writing.unlock();
        }
    }

    /// @param id chosen by the page
    synchronized void open(String id, Feed feed) {
        if (feeds.containsKey(id)) throw new Refusal(409, "the feed " + id + " is open already");
        if (feeds.size() >= FEEDS_MAX) throw new Refusal(503, "a browser can follow at most " + FEEDS_MAX + " pages");
        var running = new Running(id);
        feeds.put(id, running);
        Thread.ofVirtual().name("console-feed").start(() -> running.run(feed));
    }

    /// Does nothing if the feed has ended.
    void close(String id) {
        Running running = feeds.get(id);
        if (running != null) running.isClosed = true;
    }

    /// @param name the event's name, or null to send a heartbeat
    private void write(String name, String json) throws IOException {
        writing.lock();
        try {
            if (hasEnded) throw new EOFException("the stream has ended");
            if (name == null) events.beat();
            else events.send(name, json);
        } finally {
            writing.unlock();
        }
    }

    private final class Running implements Feed.Sink {
        private final String id;
        private volatile boolean isClosed;
        private boolean isAnnounced;

        Running(String id) {
            this.id = id;
        }

        void run(Feed feed) {
            try {
                feed.run(this);
            } catch (IOException | InterruptedException | RuntimeException | Error e) {
                if (!Call.isOfConnection(e)) fail(e);
            } finally {
                feeds.remove(id);
            }
        }

        private void fail(Throwable why) {
            Refusal refusal = Refusal.of(why);
            if (refusal == null) {
                bugs.accept("a live page of the console", why);
                refusal = new Refusal(500, "the request failed; see the node's log");
            }
            try {
                tell("failed", PlainJson.write(
                        PlainJson.object("status", refusal.status(), "error", refusal.getMessage())));
            } catch (IOException _) {
                // The browser is gone, so nobody waits for the reason.
            }
        }

        @Override
        public void send(String kind, String json) throws IOException {
            beat();
            tell(kind, json);
        }

        @Override
        public void beat() throws IOException {
            if (isClosed || hasEnded) throw new EOFException("the feed was closed");
            if (!isAnnounced) tell("open", "null");
            isAnnounced = true;
        }

        private void tell(String kind, String json) throws IOException {
            write("feed", "{\"feed\":" + PlainJson.write(id) + ",\"kind\":\"" + kind + "\",\"data\":" + json + "}");
        }
    }
}
