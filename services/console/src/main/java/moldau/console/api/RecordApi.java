package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Refused;
import moldau.client.Sent;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ListedOffset;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.RecordReader;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.http.ServiceMemory;
import moldau.http.ServiceMemory.Charge;
import moldau.http.ServiceMemory.Use;
import moldau.records.json.PlainJson;
import moldau.records.key.AmbiguousKey;
import moldau.records.key.KeyForm;
import moldau.records.key.KeyPlacement;
import moldau.records.key.PlacedRecords;
import moldau.records.value.RecordEncoder;
import moldau.wire.Errors;
import moldau.wire.batch.Header;
import moldau.wire.message.MetadataResponse;

/// The API for a topic's records: searching backwards from the end or from a time, following new records, exporting and
/// producing.
final class RecordApi {
    private static final int COUNT_MAX = 1_000;
    private static final int MOMENTS = 90;
    private static final int MISSING_NAMED_MAX = 5;
    /// Searches use a short fetch wait. The consumer prefetches, and at the end of a partition the broker would delay
    /// that fetch, and with it the search's next one.
    private static final Map<String, String> OF_SEARCH = Map.of("fetch.max.wait.ms", "10");
    /// Exports use a short fetch wait too, because they read the partitions in turn and would wait at the end of each.
    private static final Map<String, String> OF_EXPORT =
            Map.of("fetch.max.wait.ms", "10", "isolation.level", "read_committed");
    /// A page that follows a topic notices added partitions within this time.
    private static final Map<String, String> OF_NEWS = Map.of("metadata.max.age.ms", "3000");
    private static final Map<String, String> OF_NEXT = Map.of("max.poll.records", "1");
    private static final Duration NEXT_PATIENCE = Duration.ofSeconds(15);

    private final CallerClients cluster;
    private final Views views;

    RecordApi(CallerClients cluster, Views views) {
        this.cluster = cluster;
        this.views = views;
    }

    void answerOn(Routes routes, FeedApi feeds) {
        feeds.offer("/topics/{topic}/news", this::news);
        routes.get("/api/topics/{topic}/records", explained(this::read))
                .postWithoutChange("/api/topics/{topic}/search", explained(this::read))
                .get("/api/topics/{topic}/next", explained(this::next))
                .get("/api/topics/{topic}/outcomes", explained(this::outcomes))
                .get("/api/topics/{topic}/export", explained(this::export))
                .postWithoutChange("/api/topics/{topic}/export", explained(this::export))
                .get("/api/topics/{topic}/life", explained(this::life))
                .post("/api/topics/{topic}/records", explained(this::write));
    }

    /// Returns the partitions to read. Those whose leader is missing are left out, as [#missing] says.
    private List<TopicPartition> partitions(Call call) {
        List<TopicPartition> wanted = wanted(call);
        MetadataResponse.Topic topic = cluster.quickAdmin().topics().find(call.part("topic"));
        var reachable = new HashSet<>(topic == null ? wanted : views.reachable(topic));
        List<TopicPartition> readable = wanted.stream().filter(reachable::contains).toList();
        if (!readable.isEmpty()) return readable;
        throw new Refusal(503, wanted.size() == 1 ? "the partition has no leader that responds"
                : "no partition of this topic has a leader that responds");
    }

    private List<TopicPartition> wanted(Call call) {
        List<TopicPartition> all = cluster.quickAdmin().topics().partitions(call.part("topic"));
        long one = chosenPartition(call);
        if (one < 0) return all;
        if (one >= all.size()) throw new Refusal(404, "partition " + one + " does not exist");
        return List.of(all.get((int) one));
    }

    /// Returns -1 if all partitions are wanted.
    private static long chosenPartition(Call call) {
        return call.number("partition", -1, -1, Integer.MAX_VALUE);
    }

    /// A sentence about the wanted partitions that are not read; null if all are.
    private String missing(Call call, Set<TopicPartition> read) {
        List<TopicPartition> missing = wanted(call).stream().filter(each -> !read.contains(each)).toList();
        if (missing.isEmpty()) return null;
        String numbers = missing.stream().limit(MISSING_NAMED_MAX).map(each -> Integer.toString(each.partition()))
                .collect(Collectors.joining(", ", "", missing.size() > MISSING_NAMED_MAX ? " and others" : ""));
        return (missing.size() == 1 ? "Partition " + numbers + " was" : "Partitions " + numbers + " were")
                + " not read, for lack of a leader during the search.";
    }

    private void read(Call call) throws IOException {
        call.audit().reads();
        int count = (int) call.number("count", 100, 1, COUNT_MAX);
        long stretch = call.number("stretch", 0, 0, Integer.MAX_VALUE);
        Positions.Asked asked = Positions.Asked.of(call);
        try (Charge charge = call.memory().open(Use.PAGES)) {
            BackwardSearch.Found found;
            Map<String, Object> more;
            try (var _ = ReadBudget.SEARCHES.enter()) {
                try (RecordReader reader = cluster.reader(call.memory(), OF_SEARCH)) {
                    RecordSearch search = search(call, reader);
                    Map<TopicPartition, Long> before = before(call, asked.next());
                    found = new BackwardSearch(cluster, reader, before, search, new RecordPage(count, charge))
                            .read(stretch, cluster.quickAdmin().topics().partitions(call.part("topic")).size());
                    more = PlainJson.object("before", Positions.text(before), "remarks", search.remarks(),
                            "leftOut", search.leftOut(), "undecoded", search.undecoded(),
                            "missing", missing(call, before.keySet()));
                }
                more.put("outcomes", RecordOutcomes.of(cluster, call.memory(), found.transactional()));
            }
            // The consumer and the search permit are released by now, so a slow browser holds only the memory of its
            // results.
            tell(call, found, more);
        }
    }

    private RecordSearch search(Call call, RecordReader reader) {
        return new RecordSearch(cluster.schemas(), reader, RecordSearch.Terms.of(call));
    }

    private static void tell(Call call, BackwardSearch.Found found, Map<String, Object> more) throws IOException {
        call.json(json -> {
            json.writeStartObject();
            json.writeArrayPropertyStart("records");
            for (String each : found.records()) json.writeRawValue(each);
            json.writeEndArray();
            json.writeNumberProperty("read", found.read());
            json.writeNumberProperty("covered", found.covered());
            json.writeNumberProperty("left", found.left());
            json.writeNumberProperty("stretch", found.stretch());
            // A search that has reached the topic's start sends `start` instead of `next`, so an empty page can say why
            // it is empty.
            json.writeStringProperty(found.isAll() ? "start" : "next", Positions.text(found.next()));
            more.forEach((name, value) -> PlainJson.write(json.writeName(name), value));
            json.writeEndObject();
        });
    }

    /// The offset of a partition's first record at or after `offset`. The response has none if there is no such record.
    private void next(Call call) throws IOException {
        TopicPartition partition = onlyPartition(call);
        long offset = call.number("offset", 0, 0, Long.MAX_VALUE);
        long end = cluster.admin().offsets().at(List.of(partition), AdminOffsets.LATEST).get(partition);
        RecordReader.Read first = null;
        try (var _ = ReadBudget.SEARCHES.enter();
                RecordReader reader = cluster.lookupReader(call.memory(), OF_NEXT).withoutContent()) {
            Consumer consumer = reader.consumer();
            consumer.assign(List.of(partition));
            consumer.seek(partition, offset);
            long deadline = System.nanoTime() + NEXT_PATIENCE.toNanos();
            while (first == null && consumer.position(partition) < end) {
                if (System.nanoTime() - deadline > 0) throw new Refusal(503, "the next record was not found in time");
                first = reader.next(Duration.ofMillis(100));
            }
        }
        SmallAnswer.send(call, first == null ? Map.of() : Map.of("offset", Long.toString(first.record().offset())));
    }

    private TopicPartition onlyPartition(Call call) {
        if (wanted(call).size() > 1) throw new Refusal(400, "Choose the partition of this offset.");
        return partitions(call).getFirst();
    }

    /// Responds with the transaction outcome of the records whose positions are in the parameter `of`.
    private void outcomes(Call call) throws IOException {
        var readable = new HashSet<>(partitions(call));
        List<RecordOutcomes.Position> records = Positions.list(call.part("topic"), call.query("of", "")).stream()
                .filter(each -> readable.contains(each.partition())).toList();
        try (var _ = ReadBudget.SEARCHES.enter()) {
            Map<String, String> outcomes = RecordOutcomes.of(cluster, call.memory(), records);
            call.json(json -> PlainJson.write(json, Map.of("outcomes", outcomes)));
        }
    }

    /// Exports the matching records as CSV, from the offsets `from` (by default the topic's start) up to the offsets at
    /// which the search began. With `dry=cells`, the response only says which cells it would change.
    private void export(Call call) throws IOException {
        call.audit().reads();
        Positions.Asked asked = Positions.Asked.of(call);
        Map<TopicPartition, Long> to = before(call, asked.next());
        Map<TopicPartition, Long> from = asked.from();
        if (from.isEmpty()) from = cluster.admin().offsets().at(to.keySet(), AdminOffsets.EARLIEST);
        var read = new HashSet<>(from.keySet());
        read.retainAll(to.keySet());
        if (missing(call, read) instanceof String missing) {
            throw new Refusal(503, missing + " Search again, or export one partition at a time");
        }
        try (var _ = ReadBudget.SCANS.enter();
                RecordReader reader = cluster.reader(call.memory(), OF_EXPORT)) {
            RecordSearch search = search(call, reader);
            Map<TopicPartition, Long> starts = search.bounds().starts(cluster.admin(), from, to);
            var export = new RecordExport(reader, cluster.admin(), search, starts, to);
            if (call.query("dry", "").isEmpty()) export.send(call, call.part("topic"));
            else SmallAnswer.send(call, Map.of("notices", export.notices(call)));
        }
    }

    /// Returns the exclusive end offsets from which the search goes backwards: where the previous request stopped, a
    /// given offset, a given time, or the end of the log.
    private Map<TopicPartition, Long> before(Call call, Map<TopicPartition, Long> next) {
        List<TopicPartition> partitions = partitions(call);
        if (!next.isEmpty()) {
            // Drop partitions that have lost their leader meanwhile. Waiting for them would hold a permit that other
            // searches need.
            var readable = new TreeMap<>(next);
            readable.keySet().retainAll(new HashSet<>(partitions));
            return readable;
        }
        Map<TopicPartition, Long> ends = cluster.admin().offsets().at(partitions, AdminOffsets.LATEST);
        long offset = call.number("offset", -1, 0, Long.MAX_VALUE - 1);
        if (offset >= 0) {
            TopicPartition partition = onlyPartition(call);
            return Map.of(partition, Math.min(offset + 1, ends.get(partition)));
        }
        long at = call.number("at", -1, 0, Long.MAX_VALUE);
        if (at < 0) return ends;
        var before = new TreeMap<>(ends);
        // The offset of the first record after that time is the exclusive end of the search.
        cluster.admin().offsets().at(partitions, at + 1).forEach((each, later) -> {
            if (later >= 0) before.put(each, later);
        });
        return before;
    }

    /// Returns a feed that sends new records about once a second. It starts at the offsets in `from`, and at the end of
    /// all other partitions.
    private Feed news(Call call) throws IOException {
        call.audit().reads();
        List<TopicPartition> partitions = partitions(call);
        String topic = call.part("topic");
        boolean isOfAll = chosenPartition(call) < 0;
        int known = wanted(call).size();
        Map<TopicPartition, Long> from = Positions.Asked.of(call).from();
        RecordSearch.Terms terms = RecordSearch.Terms.of(call);
        ServiceMemory memory = call.memory();
        return sink -> {
            try (var _ = ReadBudget.FOLLOWERS.enter();
                    RecordReader reader = cluster.reader(memory, OF_NEWS);
                    Charge charge = memory.open(Use.PAGES)) {
                var search = new RecordSearch(cluster.schemas(), reader, terms);
                Consumer consumer = reader.consumer();
                consumer.assign(partitions);
                if (isOfAll) consumer.assignAdded(topic, known);
                consumer.seekToEnd(partitions);
                for (TopicPartition each : partitions) if (from.containsKey(each)) consumer.seek(each, from.get(each));
                var next = new TreeMap<TopicPartition, Long>();
                for (TopicPartition each : partitions) next.put(each, consumer.position(each));
                sink.beat();
                while (true) {
                    var news = new LiveRecords(search, charge, next);
                    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
                    for (long left = until - System.nanoTime(); left > 0; left = until - System.nanoTime()) {
                        reader.poll(Duration.ofNanos(left), news::add);
                    }
                    news.sendTo(sink);
                }
            }
        };
    }

    /// Responds with a histogram of the topic's records over time. It is built from offset lookups by timestamp,
    /// without consuming the topic.
    private void life(Call call) throws IOException {
        List<TopicPartition> partitions = partitions(call);
        ClusterAdmin admin = cluster.admin();
        long now = System.currentTimeMillis();
        long first = now;
        for (ListedOffset each : positions(admin, partitions, 0).values()) {
            if (each.timestampMs() >= 0) first = Math.min(first, each.timestampMs());
        }
        long step = Math.max(1_000, (now - first) / MOMENTS + 1);
        long begin = first;
        long[] counts = new long[MOMENTS];
        Map<TopicPartition, Long> ends = admin.offsets().at(partitions, AdminOffsets.LATEST);
        Map<TopicPartition, Long> at = admin.offsets().at(partitions, AdminOffsets.EARLIEST);
        for (int i = 0; i < MOMENTS && !at.equals(ends); i++) {
            // The last bucket also counts the records whose timestamps lie in the future.
            Map<TopicPartition, Long> next =
                    i == MOMENTS - 1 ? ends : admin.offsets().at(partitions, begin + (i + 1) * step);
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

    private static Map<TopicPartition, ListedOffset> positions(
            ClusterAdmin admin, List<TopicPartition> partitions, long time) {
        var wanted = new TreeMap<TopicPartition, Long>();
        for (TopicPartition each : partitions) wanted.put(each, time);
        return admin.offsets().at(wanted);
    }

    private void write(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        int partition = given.number("partition", Event.ANY, Event.ANY, Integer.MAX_VALUE);
        String topic = call.part("topic");
        var event = new Event(topic, partition, Event.NOW, encoded(given, "key", keySchema(topic, given)),
                encoded(given, "value", given.text("valueSchema", "")), headers(given));
        var placement = new KeyPlacement(() -> cluster.keyReader(topic), topic, KeyPlacement.Limits.OF_SERVICE);
        PlacedRecords placed;
        try {
            placed = PlacedRecords.of(List.of(event), placement, ReplayApi.partitioner(given),
                    KeyPlacement.isPlacedByKey(event) ? cluster.producer().partitions(topic) : 0, _ -> {});
        } catch (AmbiguousKey e) {
            throw new Refusal(400, "Choose a partitioner: " + e.getMessage() + ".");
        }
        placed.records().getFirst().copies().forEach(each -> send(cluster, each));
        Sent sent = send(cluster, placed.records().getFirst().event());
        call.json(json -> {
            json.writeStartObject();
            json.writeNumberProperty("partition", sent.partition());
            json.writeStringProperty("offset", Long.toString(sent.offset()));
            if (placed.notice() != null) json.writeStringProperty("notice", placed.notice());
            json.writeEndObject();
        });
    }

    /// Headers come as a list of `name` and `value`, which keeps their order, or as one object.
    private static List<Header> headers(JsonBody given) {
        if (given.fields().get("headers") instanceof List) {
            return given.objects("headers").stream()
                    .map(each -> Header.of(each.text("name"), bytes(each.text("value", null)))).toList();
        }
        return given.texts("headers").entrySet().stream()
                .map(each -> Header.of(each.getKey(), bytes(each.getValue()))).toList();
    }

    /// Without `keySchema`, a key is written as the topic's keys are. An empty name stands for text.
    private String keySchema(String topic, JsonBody given) {
        String named = given.text("keySchema", given.text("key", null) == null ? "" : null);
        return named != null ? named : switch (KeyForm.of(cluster.keyReader(topic), cluster::schemas, topic, true)) {
            case KeyForm.Text _ -> "";
            case KeyForm.Serialized(String schema) -> schema;
            case KeyForm.Ambiguous(String _, String why) ->
                    throw new Refusal(400, "Choose plain text or a schema for the key: " + why + ".");
        };
    }

    /// Encodes the key or the value with a schema, or as UTF-8 if its name is empty.
    private byte[] encoded(JsonBody given, String part, String schema) {
        String text = given.text(part, null);
        if (text == null || schema.isEmpty()) return bytes(text);
        try {
            return RecordEncoder.of(cluster.schemas(), schema, null).encode(text);
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, "The " + part + " does not match the schema " + schema + ": " + e.getMessage());
        }
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    /// Blocks until the record is written.
    static Sent send(CallerClients cluster, Event event) {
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
