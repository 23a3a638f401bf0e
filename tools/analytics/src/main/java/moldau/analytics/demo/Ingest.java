package moldau.analytics.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import moldau.analytics.collect.Anonymizer;
import moldau.analytics.collect.EventSender;
import moldau.analytics.count.PageView;
import moldau.client.common.errors.SerializationException;
import moldau.http.Answerer;
import moldau.http.Call;
import moldau.http.Refusal;

/// `POST /ingest/pageviews` of the demo: takes JSON from programs, one page view on each line.
record Ingest(Anonymizer anonymizer, EventSender sender) implements Answerer {
    @Override
    public void answer(Call call) throws IOException {
        if (!call.part("topic").equals(AnalyticsDemo.TOPICS.events())) {
            throw new Refusal(404, "this endpoint accepts only " + AnalyticsDemo.TOPICS.events());
        }
        var views = new ArrayList<PageView>();
        String[] lines = new String(call.body(), UTF_8).split("\n");
        for (int i = 0; i < lines.length; i++) {
            try {
                if (!lines[i].isBlank()) views.add(PageView.parse(lines[i].getBytes(UTF_8), AnalyticsDemo.SHOP));
            } catch (SerializationException e) {
                throw new Refusal(400, "line " + (i + 1) + ": " + e.getMessage());
            }
        }
        String visitor = anonymizer.visitor(
                AnalyticsDemo.SHOP, System.currentTimeMillis(), call.client(), call.header("User-Agent"));
        views.forEach(view -> sender.send(visitor, view));
        call.with("Access-Control-Allow-Origin", "*").text(202, views.size() + " taken\n");
    }
}
