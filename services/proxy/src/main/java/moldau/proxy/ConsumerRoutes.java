package moldau.proxy;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.stored.TimeLookup;
import moldau.http.HttpListener;
import moldau.http.Logins;
import moldau.proxy.JsonSlice.Members;
import moldau.records.json.PlainJson;

/// The consumer instances of API v2, and the requests for them. Each user has names of their own, so nobody can reach
/// another user's instance.
final class ConsumerRoutes implements AutoCloseable {
    private static final String INSTANCE = "/consumers/{group}/instances/{name}";
    private static final long IDLE_NANOS = Duration.ofMinutes(5).toNanos();
    /// An instance that gets no request for this long drops its prefetched records.
    private static final long REST_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int NAME_LENGTH_MAX = 255;
    private static final int ITEMS_MAX = 10_000;

    private record Name(Logins.Owner owner, String group, String instance) {}

    private interface Step {
        void run(ProxyCall call, Members body, ConsumerInstance instance) throws IOException;
    }

    private final Map<Name, ConsumerInstance> instances = new ConcurrentHashMap<>();
    private final ReaderSlots slots;
    private final ProxyDialect dialect;
    private final String advertised;

    /// @param advertised the URL at which clients reach this node; empty to derive it from each request
    ConsumerRoutes(ReaderSlots slots, ProxyDialect dialect, String advertised) {
        this.advertised = advertised;
        this.slots = slots;
        this.dialect = dialect;
    }

    void addTo(ProxyRouter router) {
        router.add("POST", "/consumers/{group}", this::create);
        add(router, "DELETE", "", this::delete);
        add(router, "POST", "/subscription", ConsumerRoutes::subscribe);
        add(router, "GET", "/subscription", ConsumerRoutes::subscription);
        add(router, "DELETE", "/subscription", ConsumerRoutes::unsubscribe);
        add(router, "POST", "/assignments", ConsumerRoutes::assign);
        add(router, "GET", "/assignments", (call, _, instance) -> call.reply(Map.of("partitions",
                instance.consumer().assignment().stream().sorted().map(ConsumerRoutes::json).toList())));
        add(router, "GET", "/records", (call, _, instance) -> instance.sendRecords(call));
        add(router, "GET", "/topics/{topic}", ConsumerRoutes::readTopic);
        add(router, "POST", "/offsets", ConsumerRoutes::commit);
        add(router, "GET", "/offsets", ConsumerRoutes::committed);
        add(router, "POST", "/positions", ConsumerRoutes::seek);
        add(router, "POST", "/positions/beginning", (call, body, instance) -> seekToEdge(call, body, instance, true));
        add(router, "POST", "/positions/end", (call, body, instance) -> seekToEdge(call, body, instance, false));
    }

    private void add(ProxyRouter router, String method, String path, Step step) {
        router.add(method, INSTANCE + path, call -> {
            Members body = call.members();
            ConsumerInstance instance = instances.get(name(call, call.http().part("name")));
            if (instance == null || !call.mayActFor(instance.address)) throw noInstance();
            if (!instance.lock.tryLock(ProxyCall.TIMEOUT_MS_MAX + 5_000, TimeUnit.MILLISECONDS)) {
                throw new ProxyError(ProxyError.UNAVAILABLE, "other requests are using this consumer; try again");
            }
            try {
                if (instance.hasFailed()) close(instance);
                if (instance.isClosed()) throw noInstance();
                step.run(call, body, instance);
            } finally {
                instance.usedNanos = System.nanoTime();
                instance.lock.unlock();
            }
        });
    }

    private static ProxyError noInstance() {
        return new ProxyError(ProxyError.NO_CONSUMER, "you have no such consumer on this node; a consumer is closed"
                + " after five minutes without a request");
    }

    private static Name name(ProxyCall call, String instance) {
        return new Name(call.caller().owner(), call.http().part("group"), instance);
    }

    private void create(ProxyCall call) throws IOException {
        Members given = call.members().only("name", "id", "format", "auto.offset.reset", "auto.commit.enable",
                "enable.auto.commit", "isolation.level", "group.protocol", "fetch.min.bytes", "responseMinBytes",
                "consumer.request.timeout.ms", "requestWaitMs");
        String id = given.text("id", given.text("name", "consumer-" + HttpListener.random()));
        if (id.isEmpty() || id.length() > NAME_LENGTH_MAX) {
            throw new ProxyError(ProxyError.INVALID, "name must have 1 to " + NAME_LENGTH_MAX + " characters");
        }
        Name name = name(call, id);
        instances.compute(name, (_, earlier) -> {
            if (earlier == null) return new ConsumerInstance(call, given, dialect, slots);
            throw new ProxyError(ProxyError.NAME_IN_USE, "the group already has a consumer named " + id);
        });
        String origin = advertised.isEmpty() ? call.origin() : advertised;
        call.reply(PlainJson.object("instance_id", id, "base_uri",
                origin + "/consumers/" + encoded(name.group) + "/instances/" + encoded(id)));
    }

    private static String encoded(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private void delete(ProxyCall call, Members body, ConsumerInstance instance) throws IOException {
        instances.values().remove(instance);
        instance.close(true);
        call.http().noContent();
    }

    private static void subscribe(ProxyCall call, Members body, ConsumerInstance instance) throws IOException {
        body.only("topics", "topic_pattern");
        if (body.has("topics") && body.has("topic_pattern")) {
            throw new ProxyError(ProxyError.WRONG_STATE, "give either topics or topic_pattern, not both");
        }
        if (!instance.isSubscribed && !instance.consumer().assignment().isEmpty()) {
            throw new ProxyError(ProxyError.WRONG_STATE, "a consumer with assigned partitions cannot subscribe");
        }
        if (body.has("topic_pattern")) {
            instance.subscribeMatching(call, shortText(body.get("topic_pattern")));
        } else {
            List<String> topics = items(body.required("topics")).stream().map(ConsumerRoutes::shortText).toList();
            if (topics.isEmpty()) throw new ProxyError(ProxyError.INVALID, "the array topics is empty");
            instance.subscribe(topics);
        }
        call.http().noContent();
    }

    private static void subscription(ProxyCall call, Members body, ConsumerInstance instance) throws IOException {
        Map<String, List<Integer>> held = instance.consumer().assignment().stream().sorted()
                .collect(Collectors.groupingBy(TopicPartition::topic,
                        Collectors.mapping(TopicPartition::partition, Collectors.toList())));
        List<?> partitions = held.keySet().stream().map(topic -> Map.of(topic, held.get(topic))).toList();
        call.reply(PlainJson.object("topics", instance.consumer().topics(),
                "partitions", instance.dialect == ProxyDialect.STRIMZI ? partitions : null));
    }

    private static void unsubscribe(ProxyCall call, Members body, ConsumerInstance instance) throws IOException {
        instance.commitDelivered();
        instance.unsubscribe();
        call.http().noContent();
    }

    private static void assign(ProxyCall call, Members body, ConsumerInstance instance) throws IOException {
        if (instance.isSubscribed) {
            throw new ProxyError(ProxyError.WRONG_STATE, "a consumer with a subscription gets its partitions from"
                    + " the group");
        }
        List<TopicPartition> partitions = partitions(body);
        instance.commitDelivered();
        instance.consumer().assign(partitions);
        call.http().noContent();
    }

    /// In API v1, the first read subscribes.
    private static void readTopic(ProxyCall call, Members body, ConsumerInstance instance) throws IOException {
        if (!instance.isSubscribed && instance.consumer().assignment().isEmpty()) {
            instance.subscribe(List.of(MetadataRoutes.topic(call).name()));
        } else if (!instance.consumer().topics().equals(List.of(call.topic()))) {
            throw new ProxyError(ProxyError.ALREADY_SUBSCRIBED, "this consumer already reads another topic");
        }
        instance.sendRecords(call);
    }

    private static void commit(ProxyCall call, Members body, ConsumerInstance instance) throws IOException {
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (JsonSlice item : items(body.only("offsets").get("offsets"))) {
            Members each = item.members().only("topic", "partition", "offset", "metadata");
            long offset = each.requiredNumber("offset", Long.MAX_VALUE - 1);
            offsets.put(partition(each), new OffsetAndMetadata(
                    instance.dialect == ProxyDialect.CONFLUENT ? offset + 1 : offset, each.text("metadata", "")));
        }
        checkExist(call, instance, offsets.keySet());
        if (!body.has("offsets")) offsets.putAll(instance.consumer().positions());
        if (!offsets.isEmpty()) instance.consumer().commitOffsets(offsets);
        if (instance.dialect == ProxyDialect.STRIMZI) call.http().noContent();
        else call.reply(offsets.keySet().stream().sorted()
                .map(each -> json(each, "committed", offsets.get(each).offset())).toList());
    }

    /// Rejects unknown partitions at once, because the consumer would retry their commit until it times out.
    private static void checkExist(ProxyCall call, ConsumerInstance instance, Set<TopicPartition> partitions) {
        Set<TopicPartition> assigned = instance.isSubscribed ? instance.consumer().assignment() : Set.of();
        var counts = new HashMap<String, Integer>();
        for (TopicPartition each : partitions) {
            if (assigned.contains(each)) continue;
            int count = counts.computeIfAbsent(each.topic(), it -> MetadataRoutes.topic(call, it).partitions().size());
            if (each.partition() >= count) throw new ProxyError(ProxyError.NO_PARTITION, each + " does not exist");
        }
    }

    private static void committed(ProxyCall call, Members body, ConsumerInstance instance) throws IOException {
        var all = instance.consumer().committed();
        call.reply(Map.of("offsets", partitions(body).stream().filter(all::containsKey).map(each -> {
            Map<String, Object> json = json(each, "offset", all.get(each).offset());
            json.put("metadata", all.get(each).metadata());
            return json;
        }).toList()));
    }

    private static void seek(ProxyCall call, Members body, ConsumerInstance instance) throws IOException {
        var offsets = new HashMap<TopicPartition, Long>();
        var times = new HashMap<TopicPartition, Long>();
        if (!body.only("offsets", "timestamps").has("timestamps")) body.required("offsets");
        for (JsonSlice item : items(body.get("offsets"))) {
            Members each = item.members().only("topic", "partition", "offset", "metadata");
            offsets.put(partition(each), each.requiredNumber("offset", Long.MAX_VALUE));
        }
        for (JsonSlice item : items(body.get("timestamps"))) {
            Members each = item.members().only("topic", "partition", "timestamp", "metadata");
            each.required("timestamp");
            times.put(partition(each), each.timeMs("timestamp", 0));
        }
        checkAssigned(instance, offsets.keySet());
        checkAssigned(instance, times.keySet());
        if (!times.isEmpty()) {
            // The end offsets are looked up first, so that a record written between the two lookups is not skipped.
            Map<TopicPartition, Long> ends = instance.consumer().endOffsets(times.keySet());
            TimeLookup.allFirstOffsets(instance.consumer().admin(), times, ends).forEach((each, found) ->
                    offsets.put(each, found < 0 ? ends.get(each) : found));
        }
        offsets.forEach(instance.consumer()::seek);
        call.http().noContent();
    }

    private static void seekToEdge(ProxyCall call, Members body, ConsumerInstance instance, boolean isBeginning)
            throws IOException {
        Set<TopicPartition> partitions = Set.copyOf(partitions(body));
        // As in Kafka's consumer, no partitions means all.
        if (partitions.isEmpty()) partitions = instance.consumer().assignment();
        checkAssigned(instance, partitions);
        // The end is looked up now, so that a record written after this request is not skipped.
        (isBeginning ? instance.consumer().beginningOffsets(partitions) : instance.consumer().endOffsets(partitions))
                .forEach(instance.consumer()::seek);
        call.http().noContent();
    }

    private static void checkAssigned(ConsumerInstance instance, Set<TopicPartition> partitions) {
        Set<TopicPartition> assigned = instance.consumer().assignment();
        for (TopicPartition each : partitions) {
            if (assigned.contains(each)) continue;
            throw new ProxyError(instance.dialect == ProxyDialect.STRIMZI ? ProxyError.NOT_FOUND
                    : ProxyError.WRONG_STATE, each + " is not assigned to this consumer");
        }
    }

    private static List<JsonSlice> items(JsonSlice array) {
        var items = new ArrayList<JsonSlice>();
        array.eachItem(each -> {
            if (items.size() == ITEMS_MAX) {
                throw new ProxyError(ProxyError.TOO_LARGE, "a list may have at most " + ITEMS_MAX + " entries");
            }
            items.add(each);
        });
        return items;
    }

    /// The consumer keeps names after the request, so their length is limited.
    private static String shortText(JsonSlice value) {
        String text = value.string();
        if (!text.isEmpty() && text.length() <= NAME_LENGTH_MAX) return text;
        throw new ProxyError(ProxyError.INVALID, "a topic or pattern must have 1 to " + NAME_LENGTH_MAX
                + " characters");
    }

    private static List<TopicPartition> partitions(Members body) {
        return items(body.only("partitions").required("partitions")).stream()
                .map(each -> partition(each.members().only("topic", "partition"))).toList();
    }

    private static TopicPartition partition(Members item) {
        return new TopicPartition(shortText(item.required("topic")),
                (int) item.requiredNumber("partition", Integer.MAX_VALUE));
    }

    private static Map<String, Object> json(TopicPartition partition) {
        return json(partition, "offset", null);
    }

    private static Map<String, Object> json(TopicPartition partition, String name, Long offset) {
        return PlainJson.object("topic", partition.topic(), "partition", partition.partition(), name, offset);
    }

    void closeIdle() {
        for (ConsumerInstance each : instances.values()) {
            if (System.nanoTime() - each.usedNanos < REST_NANOS || !each.lock.tryLock()) continue;
            try {
                if (System.nanoTime() - each.usedNanos > IDLE_NANOS || each.hasFailed()) close(each);
                else if (!each.isClosed()) each.rest();
            } finally {
                each.lock.unlock();
            }
        }
    }

    /// The caller holds the instance's lock.
    private void close(ConsumerInstance instance) {
        instances.values().remove(instance);
        instance.close(false);
    }

    /// Closes all instances at the same time, because each may wait for its group.
    @Override
    public void close() {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ConsumerInstance each : instances.values()) {
                threads.execute(() -> {
                    each.consumer().wakeup();
                    each.lock.lock();
                    try {
                        close(each);
                    } finally {
                        each.lock.unlock();
                    }
                });
            }
        }
    }
}
