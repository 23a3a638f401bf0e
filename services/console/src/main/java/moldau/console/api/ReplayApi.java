package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.RecordReader;
import moldau.http.RecordReader.Read;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.records.key.KeyPartitioner;
import moldau.records.value.ReadAs;
import moldau.replay.RangeReader;
import moldau.replay.Replay;
import moldau.replay.ReplayFailure;
import moldau.replay.ReplayPlan;
import moldau.replay.ReplayRequest;
import moldau.replay.ReplayRequest.Option;

/// Sends dead letters back, or other records again, as `moldau replay` does.
///
/// Both routes take `where`, `keyAs`, `valueAs`, `partition`, `offset`, `group`, `to`, `partitioner`, `journal` and the
/// [#FLAGS]. The sending one also takes the preview's `before` and `count`, so that it sends only what the user has
/// seen.
final class ReplayApi {
    /// These time limits stay below the minute after which a page gives up on its request.
    private static final Duration PLANNING_MAX = Duration.ofSeconds(35);
    private static final Duration REQUEST_MAX = Duration.ofSeconds(45);
    private static final Map<String, Option> FLAGS = Map.of("again", Option.AGAIN, "byKey", Option.BY_KEY,
            "keepPartitions", Option.KEEP_PARTITIONS, "keepTime", Option.KEEP_TIME, "overwrite", Option.OVERWRITE,
            "allowUnchecked", Option.UNCHECKED);

    private final CallerClients cluster;

    ReplayApi(CallerClients cluster) {
        this.cluster = cluster;
    }

    void answerOn(Routes routes) {
        routes.postWithoutChange("/api/topics/{topic}/replay/preview", explained(this::preview))
                .post("/api/topics/{topic}/replay", explained(this::send));
    }

    @FunctionalInterface
    private interface Step {
        Map<String, ?> take(Replay replay, RecordSearch search);
    }

    private void preview(Call call) throws IOException {
        call.audit().reads();
        answer(call, JsonBody.of(call.body()), (replay, search) -> shown(plan(replay), search));
    }

    private void send(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        long previewed = given.count("count");
        BooleanSupplier isLate = after(REQUEST_MAX);
        answer(call, given, (replay, _) -> {
            if (plan(replay).count() != previewed) {
                throw new Refusal(409, "The records have changed since the preview, so nothing was sent.");
            }
            List<String> problems = replay.send(cluster.producer(), Replay.BATCH_BYTES, isLate);
            return Map.of("sent", replay.sent(), "problems", problems);
        });
    }

    private static BooleanSupplier after(Duration time) {
        long beganNanos = System.nanoTime();
        return () -> System.nanoTime() - beganNanos > time.toNanos();
    }

    private static ReplayPlan plan(Replay replay) {
        BooleanSupplier isLate = after(PLANNING_MAX);
        return replay.plan(() -> {
            if (isLate.getAsBoolean()) throw new Refusal(413, "This takes too long for the console. Use the command.");
        });
    }

    private void answer(Call call, JsonBody given, Step step) throws IOException {
        var terms = new RecordSearch.Terms(given.text("where", ""), ReadAs.of(given.text("keyAs", "auto")),
                ReadAs.of(given.text("valueAs", "auto")));
        Map<String, ?> answer;
        try (var _ = ReadBudget.SCANS.enter();
                RecordReader source = cluster.reader(call.memory(), RangeReader.OF_SOURCE);
                RecordReader lookups = cluster.reader(call.memory(), RangeReader.OF_LOOKUPS);
                RecordReader committed = cluster.lookupReader(call.memory(), RangeReader.OF_COMMITTED)) {
            var search = new RecordSearch(cluster.schemas(), source, terms);
            ReplayRequest request = request(call.part("topic"), given, search);
            var readers = new Replay.Readers(
                    ranges(source, Read::whole), ranges(lookups, Read::whole), ranges(committed, Read::record));
            var replay = new Replay(cluster.admin(), readers, request, call.charge()::add);
            answer = step.take(replay, search);
        } catch (ReplayFailure e) {
            throw new Refusal(409, e.getMessage());
        }
        SmallAnswer.send(call, answer);
    }

    private static RangeReader ranges(RecordReader reader, Function<Read, Received> content) {
        return new RangeReader(reader.consumer(), (timeout, before, taker) -> reader.poll(timeout, each -> {
            if (each.record().offset() < before) taker.take(content.apply(each));
        }), false);
    }

    private ReplayRequest request(String topic, JsonBody given, RecordSearch search) {
        List<TopicPartition> partitions = cluster.admin().topics().partitions(topic);
        int index = given.number("partition", -1, -1, partitions.size() - 1);
        if (index >= 0) partitions = List.of(partitions.get(index));
        var from = new TreeMap<>(cluster.admin().offsets().at(partitions, AdminOffsets.EARLIEST));
        var before = new TreeMap<TopicPartition, Long>();
        if (!given.text("before", "").isEmpty()) {
            for (var each : Positions.list(topic, given.text("before"))) before.put(each.partition(), each.offset());
        }
        var options = EnumSet.noneOf(Option.class);
        if (given.fields().get("offset") != null) {
            long offset = given.number("offset", -1);
            if (index < 0 || offset < 0) throw new Refusal(400, "one record needs a partition and an offset from 0");
            from.put(partitions.getFirst(), offset);
            before.put(partitions.getFirst(), offset + 1);
            options.add(Option.RANGE);
        }
        FLAGS.forEach((name, option) -> {
            if (given.flag(name)) options.add(option);
        });
        return new ReplayRequest(topic, from, before, search.wantsAll() ? null : each -> search.found(each) != null,
                given.text("group", null), given.text("to", null), options, partitioner(given),
                given.text("journal", ReplayRequest.DEFAULT_JOURNAL));
    }

    static KeyPartitioner partitioner(JsonBody given) {
        String name = given.text("partitioner", "");
        KeyPartitioner named = KeyPartitioner.named(name);
        if (named != null || name.isEmpty()) return named;
        throw new Refusal(400, "the partitioner must be one of " + List.of(KeyPartitioner.values()));
    }

    private static Map<String, ?> shown(ReplayPlan plan, RecordSearch search) {
        var problems = new ArrayList<>(plan.problems());
        if (!search.remarks().isEmpty()) problems.add("In the condition, " + search.remarks() + ".");
        if (search.undecoded() != null) problems.add(search.undecoded());
        var samples = plan.samples().stream().map(each -> Map.of("to", each.target().toString(),
                "key", Objects.toString(each.key(), ""), "value", Objects.toString(each.value(), ""))).toList();
        return Map.of("count", plan.count(), "before", Positions.text(plan.before()), "samples", samples,
                "targets", plan.counts().keySet().stream().map(TopicPartition::topic).distinct().toList(),
                "notes", plan.notes(), "warnings", plan.warnings(), "problems", problems);
    }
}
