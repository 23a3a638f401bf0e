package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import moldau.client.Admin;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Refused;
import moldau.client.Sent;
import moldau.client.TopicPartition;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.Events;
import moldau.http.Given;
import moldau.http.RecordReader;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.http.ServiceMemory.Charge;
import moldau.http.ServiceMemory.Use;
import moldau.registry.json.PlainJson;
import moldau.registry.record.RecordEncoder;
import moldau.wire.Errors;
import moldau.wire.batch.Header;
import moldau.wire.message.MetadataResponse;

/// Records of a topic: backwards from the newest or from a time, as they come, and new ones.
final class RecordApi {
    private static final int COUNT_MAX = 1_000;
    private static final int MOMENTS = 90;

    private final CallerClients cluster;
    private final Views views;

    RecordApi(CallerClients cluster, Views views) {
        this.cluster = cluster;
        this.views = views;
    }

    void answerOn(Routes routes) {
        routes.get("/api/topics/{topic}/records", explained(this::read))
                .get("/api/topics/{topic}/news", explained(this::follow))
                .get("/api/topics/{topic}/outcomes", explained(this::outcomes))
                .get("/api/topics/{topic}/export", explained(this::export))
                .get("/api/topics/{topic}/life", explained(this::life))
                .post("/api/topics/{topic}/records", explained(this::write));
    }

    /// Returns the partitions to read. Those whose leader is missing are left out, and the page's banner says so.
    private List<TopicPartition> partitions(Call call) {
        List<TopicPartition> wanted = wanted(call);
        MetadataResponse.Topic topic = cluster.quickAdmin().topic(call.part("topic"));
        var reachable = new HashSet<>(topic == null ? wanted : views.reachable(topic));
        List<TopicPartition> readable = wanted.stream().filter(reachable::contains).toList();
        if (!readable.isEmpty()) return readable;
        throw new Refusal(503, wanted.size() == 1 ? "the partition has no leader that responds"
                : "no partition of this topic has a leader that responds");
    }

    private List<TopicPartition> wanted(Call call) {
        List<TopicPartition> all = cluster.quickAdmin().partitions(call.part("topic"));
        long one = call.number("partition", -1, -1, Integer.MAX_VALUE);
        if (one < 0) return all;
        if (one >= all.size()) throw new Refusal(404, "partition " + one + " does not exist");
        return List.of(all.get((int) one));
    }

    private void read(Call call) throws IOException {
        int count = (int) call.number("count", 100, 1, COUNT_MAX);
        try (Charge charge = call.memory().open(Use.PAGES)) {
            Backwards.Found found;
            Map<String, Object> more;
            try (var _ = ReadBudget.SEARCHES.enter()) {
                try (RecordReader reader = cluster.reader(call.memory(), Map.of())) {
                    RecordSearch search = search(call, reader);
                    Map<TopicPartition, Long> before = before(call);
                    found = new Backwards(cluster, reader, before, search, new RecordPage(count, charge)).read();
                    more = PlainJson.object("before", place(before), "remarks", search.remarks(),
                            "leftOut", search.leftOut());
                }
                more.put("outcomes", RecordOutcomes.of(cluster, call.memory(), found.transactional()));
            }
            // A browser that reads slowly holds only its page.
            tell(call, found, more);
        }
    }

    private RecordSearch search(Call call, RecordReader reader) {
        return new RecordSearch(cluster.schemas(), reader, call.query("where", ""));
    }

    private static void tell(Call call, Backwards.Found found, Map<String, Object> more) throws IOException {
        call.json(json -> {
            json.writeStartObject();
            json.writeArrayPropertyStart("records");
            for (String each : found.records()) json.writeRawValue(each);
            json.writeEndArray();
            json.writeNumberProperty("read", found.read());
            if (!found.isAll()) json.writeStringProperty("next", place(found.next()));
            more.forEach((name, value) -> PlainJson.write(json.writeName(name), value));
            json.writeEndObject();
        });
    }

    /// For the transactional records at `of`, which a page has got earlier.
    private void outcomes(Call call) throws IOException {
        List<RecordOutcomes.Position> records = positions(call.part("topic"), call.query("of", ""));
        try (var _ = ReadBudget.SEARCHES.enter()) {
            Map<String, String> outcomes = RecordOutcomes.of(cluster, call.memory(), records);
            call.json(json -> PlainJson.write(json, Map.of("outcomes", outcomes)));
        }
    }

    /// What a search has found between the place `from`, or else the topic's start, and the place where it began.
    private void export(Call call) throws IOException {
        Map<TopicPartition, Long> to = before(call);
        String place = call.query("from", "");
        Map<TopicPartition, Long> from = place.isEmpty()
                ? cluster.admin().offsets(to.keySet(), Admin.EARLIEST) : place(call.part("topic"), place);
        try (var _ = ReadBudget.FOLLOWERS.enter();
                RecordReader reader = cluster.reader(call.memory(), Map.of("isolation.level", "read_committed"))) {
            new RecordExport(reader, search(call, reader), from, to).send(call, call.part("topic"));
        }
    }

    /// Where the search begins: at a place an earlier one came to, at a time, or at the end.
    private Map<TopicPartition, Long> before(Call call) {
        List<TopicPartition> partitions = partitions(call);
        String place = call.query("next", "");
        if (!place.isEmpty()) return place(call.part("topic"), place);
        Map<TopicPartition, Long> ends = cluster.admin().offsets(partitions, Admin.LATEST);
        long at = call.number("at", -1, 0, Long.MAX_VALUE);
        if (at < 0) return ends;
        var before = new TreeMap<>(ends);
        // The first record after that time is behind the newest one wanted.
        cluster.admin().offsets(partitions, at + 1).forEach((each, offset) -> {
            if (offset >= 0) before.put(each, offset);
        });
        return before;
    }

    /// `0:1200,1:993`
    private static String place(Map<TopicPartition, Long> offsets) {
        var text = new StringBuilder();
        offsets.forEach((each, offset) -> text.append(text.isEmpty() ? "" : ",")
                .append(each.partition()).append(':').append(offset));
        return text.toString();
    }

    private static Map<TopicPartition, Long> place(String topic, String text) {
        var offsets = new TreeMap<TopicPartition, Long>();
        for (RecordOutcomes.Position each : positions(topic, text)) offsets.put(each.partition(), each.offset());
        return offsets;
    }

    private static List<RecordOutcomes.Position> positions(String topic, String text) {
        var offsets = new ArrayList<RecordOutcomes.Position>();
        try {
            for (String each : text.split(",")) {
                int colon = each.indexOf(':');
                var partition = new TopicPartition(topic, Integer.parseInt(each.substring(0, colon)));
                offsets.add(new RecordOutcomes.Position(partition, Long.parseLong(each.substring(colon + 1))));
            }
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new Refusal(400, "this is not a valid position in a topic: " + text);
        }
        return offsets;
    }

    /// New records as they come, about once a second, until the page is closed.
    private void follow(Call call) throws IOException {
        List<TopicPartition> partitions = partitions(call);
        try (var _ = ReadBudget.FOLLOWERS.enter();
                RecordReader reader = cluster.reader(call.memory(), Map.of());
                Charge charge = call.memory().open(Use.PAGES)) {
            RecordSearch search = search(call, reader);
            Consumer consumer = reader.consumer();
            consumer.assign(partitions);
            consumer.seekToEnd(partitions);
            for (TopicPartition each : partitions) consumer.position(each);
            Events events = call.events();
            events.beat();
            while (true) {
                var news = new RecordNews(search, charge);
                long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
                for (long left = until - System.nanoTime(); left > 0; left = until - System.nanoTime()) {
                    reader.poll(Duration.ofNanos(left), news::add);
                }
                news.sendTo(events);
            }
        }
    }

    /// How many records came when, over the topic's whole life: from its index of times, so that no
    /// record is read but the first ones.
    private void life(Call call) throws IOException {
        List<TopicPartition> partitions = partitions(call);
        Admin admin = cluster.admin();
        long now = System.currentTimeMillis();
        long first = now;
        for (Admin.Position each : positions(admin, partitions, 0).values()) {
            if (each.timestampMs() >= 0) first = Math.min(first, each.timestampMs());
        }
        long step = Math.max(1_000, (now - first) / MOMENTS + 1);
        long begin = first;
        long[] counts = new long[MOMENTS];
        Map<TopicPartition, Long> ends = admin.offsets(partitions, Admin.LATEST);
        Map<TopicPartition, Long> at = admin.offsets(partitions, Admin.EARLIEST);
        for (int i = 0; i < MOMENTS; i++) {
            Map<TopicPartition, Long> next = admin.offsets(partitions, begin + (i + 1) * step);
            for (TopicPartition each : partitions) {
                long to = next.get(each) < 0 ? ends.get(each) : next.get(each);
                counts[i] += Math.max(0, to - at.get(each));
                at.put(each, Math.max(to, at.get(each)));
            }
        }
        call.json(json -> {
            json.writeStartObject();
            json.writeNumberProperty("first", begin);
            json.writeNumberProperty("stepMs", step);
            json.writeArrayPropertyStart("counts");
            for (long each : counts) json.writeNumber(each);
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private static Map<TopicPartition, Admin.Position> positions(
            Admin admin, List<TopicPartition> partitions, long time) {
        var wanted = new TreeMap<TopicPartition, Long>();
        for (TopicPartition each : partitions) wanted.put(each, time);
        return admin.offsets(wanted);
    }

    private void write(Call call) throws IOException {
        Given given = Given.of(call.body());
        var headers = new ArrayList<Header>();
        given.texts("headers").forEach((name, value) ->
                headers.add(Header.of(name, bytes(value))));
        int partition = given.number("partition", Event.ANY, Event.ANY, Integer.MAX_VALUE);
        var event = new Event(call.part("topic"), partition, Event.NOW,
                encoded(given, "key"), encoded(given, "value"), headers);
        Sent sent = await(event);
        call.json(json -> {
            json.writeStartObject();
            json.writeNumberProperty("partition", sent.partition());
            json.writeStringProperty("offset", Long.toString(sent.offset()));
            json.writeEndObject();
        });
    }

    /// The key or the value, by the subject in `keySchema` or `valueSchema` if there is one.
    private byte[] encoded(Given given, String part) {
        String text = given.text(part, null);
        String schema = given.text(part + "Schema", "");
        if (text == null || schema.isEmpty()) return bytes(text);
        try {
            return RecordEncoder.of(cluster.schemas(), schema, null).encode(text);
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, "The " + part + " does not match " + schema + ": " + e.getMessage());
        }
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private Sent await(Event event) {
        try {
            return cluster.producer().send(event).get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof Refused refused)) throw new Refusal(503, e.getCause().getMessage());
            if (!Errors.retriable(refused.code())) throw refused;
            throw new Refusal(503, "Sending the record failed. It may still have been written, so check the topic"
                    + " before you send it again. " + refused.words());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refusal(503, "the node is shutting down");
        }
    }
}
