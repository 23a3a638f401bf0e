package moldau.console.api;

import java.io.IOException;
import moldau.http.Call;
import moldau.http.Events;

/// A source of live updates for a visible page: the new records of a topic, or a chart.
@FunctionalInterface
interface Feed {
    /// Takes the events of one feed. Both methods throw when the page is gone, which ends the feed.
    interface Sink {
        /// @param json one line
        void send(String kind, String json) throws IOException;

        /// Sends a heartbeat: the feed is alive but has no event.
        void beat() throws IOException;
    }

    /// Uses the sink about once a second, and ends only by throwing.
    void run(Sink sink) throws IOException, InterruptedException;

    /// Runs the feed as the whole response. The status is sent with the first event, so that a refusal can precede it.
    default void answer(Call call) throws IOException, InterruptedException {
        run(new Sink() {
            private Events events;

            @Override
            public void send(String kind, String json) throws IOException {
                events().send(kind, json);
            }

            @Override
            public void beat() throws IOException {
                events().beat();
            }

            private Events events() {
                if (events == null) events = call.events();
                return events;
            }
        });
    }
}
