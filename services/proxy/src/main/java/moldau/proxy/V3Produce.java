package moldau.proxy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import moldau.client.Event;
import moldau.http.Refusal;
import moldau.proxy.JsonSlice.Members;
import moldau.proxy.RecordWrite.Result;
import moldau.records.format.JsonSpelling;
import moldau.records.subject.SchemaType;
import moldau.registry.rest.RegistryClient;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// One produce request of Confluent's API v3. Each record gets a report of its own, in the order of the records.
final class V3Produce {
    private static final List<String> SCHEMA_FIELDS =
            List.of("subject", "subject_name_strategy", "schema_id", "schema_version", "schema");
    private static final Pattern NEGATIVE = Pattern.compile("-\\d+");
    private static final JsonFactory JSON = JsonFactory.builder().rootValueSeparator((String) null).build();
    /// While more of a stream has arrived, its records are gathered until they are charged with this much memory, and
    /// at most a small part of what is free. They then share their batches.
    private static final long GATHERED_BYTES_MAX = 4 << 20;
    private static final int GATHERED_DIVISOR = 16;
    private static final int BATCH_ENTRIES_MAX = 1_000;
    private static final int ID_LENGTH_MAX = 80;
    private static final int SCHEMAS_MAX = 16;
    /// After the brokers or the registry have failed to respond, records are refused at once for this time. Otherwise
    /// every few records of a long body would wait for a timeout of their own.
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /// A serialized key or value.
    ///
    /// @param type null if the record does not have this part
    /// @param subject null without a schema
    private record Part(byte[] bytes, String type, Subject subject) {
        static final Part ABSENT = new Part(null, null, null);

        void report(JsonGenerator json, String name) {
            if (type == null) return;
            json.writeObjectPropertyStart(name).writeStringProperty("type", type);
            if (subject != null) {
                json.writeStringProperty("subject", subject.name).writeNumberProperty("schema_id", subject.schema.id())
                        .writeNumberProperty("schema_version", subject.schema.version().version());
            }
            json.writeNumberProperty("size", bytes == null ? 0 : bytes.length).writeEndObject();
        }
    }

    /// @param schema null if the subject does not exist and the request needs no schema
    private record Subject(String name, RegisteredSchema schema) {}

    /// @param failure null if the record was passed on to be sent
    private record Pending(Part key, Part value, ProxyError failure) {}

    private record Outcome(Pending record, Result result) {}

    private final ProxyCall call;
    private final String clusterId;
    private final RecordWrite write;
    private final List<Pending> pending = new ArrayList<>();
    private final Map<List<Object>, Subject> schemas = new HashMap<>();
    /// The error with which records are rejected until `pausedUntilNanos`, or null if nothing has failed.
    private ProxyError paused;
    private long pausedUntilNanos;
    /// The last time that was reported, and its text. Records that follow each other mostly have the same.
    private long reportedMs;
    private String reportedTime;

    V3Produce(ProxyCall call, String clusterId, boolean createsTopics) {
        if (!clusterId.equals(call.http().part("cluster"))) {
            throw new ProxyError(ProxyError.NOT_FOUND, "the id of this cluster is " + clusterId);
        }
        this.call = call;
        this.clusterId = clusterId;
        this.write = new RecordWrite(call, createsTopics);
    }

    /// The body may go on for ever. What has arrived is written and reported before more is read.
    void stream() throws IOException, InterruptedException {
        InputStream in = call.input();
        Charset charset = call.charset();
        var frames = new ObjectFrames();
        call.charge().add(ProxyCall.READ_BYTES);
        long ownBytes = call.charge().held();
        byte[] piece = new byte[ProxyCall.READ_BYTES];
        OutputStream out = null;
        long objectBeganNanos = 0;
        for (boolean isOver = false; !isOver; ) {
            int count = in.read(piece);
            isOver = count < 0;
            try {
                if (isOver && frames.unfinishedBytes() > 0) {
                    throw new ProxyError(ProxyError.BAD_REQUEST, "the body ends before a JSON object is complete");
                }
                if (isOver && out == null) throw new ProxyError(ProxyError.INVALID, "the body is empty");
                if (isOver) break;
                call.http().checkCredential();
                if (frames.unfinishedBytes() == 0) objectBeganNanos = System.nanoTime();
                ProxyCall.checkPace(objectBeganNanos);
                call.charge().add((long) count * BodyLimits.COPIES);
                frames.add(piece, count, object -> add(() -> JsonSlice.of(BodyText.asUtf8(object, charset)).members()));
            } catch (ProxyError | Refusal e) {
                if (out == null && pending.isEmpty()) throw e;
                pending.add(new Pending(null, null, ProxyError.of(e)));
                isOver = true;
            }
            if (!pending.isEmpty()) {
                if (!isOver && mayGatherMore() && in.available() > 0) {
                    objectBeganNanos = System.nanoTime();
                    continue;
                }
                byte[] lines = lines(send());
                if (out == null) out = call.http().stream(ProxyCall.JSON);
                out.write(lines);
                objectBeganNanos = System.nanoTime();
            }
            call.charge().shrinkTo(ownBytes + (long) frames.unfinishedBytes() * BodyLimits.COPIES);
        }
        out.close();
    }

    private boolean mayGatherMore() {
        return call.charge().held() < Math.min(GATHERED_BYTES_MAX, call.charge().available() / GATHERED_DIVISOR);
    }

    private byte[] lines(List<Outcome> outcomes) {
        var lines = new ByteArrayOutputStream(outcomes.size() * BodyLimits.BYTES_PER_RECORD);
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), lines)) {
            for (Outcome each : outcomes) {
                json.writeStartObject();
                if (each.result.failure() == null) json.writeNumberProperty("error_code", 200);
                report(json, each);
                json.writeEndObject().writeRaw("\r\n");
            }
        }
        return lines.toByteArray();
    }

    void batch() throws IOException, InterruptedException {
        var ids = new LinkedHashSet<String>();
        call.members().only("entries").required("entries").eachItem(each -> {
            if (ids.size() == BATCH_ENTRIES_MAX) {
                throw new ProxyError(ProxyError.INVALID_BATCH, "a batch may have at most " + ids.size() + " entries");
            }
            Members entry = each.members();
            String id = entry.text("id", "");
            if (id.isEmpty() || id.length() > ID_LENGTH_MAX || ids.contains(id)) {
                throw new ProxyError(ProxyError.INVALID_BATCH, "entry " + (ids.size() + 1) + " needs an id of its own,"
                        + " of 1 to " + ID_LENGTH_MAX + " characters");
            }
            ids.add(id);
            add(() -> entry);
        });
        if (ids.isEmpty()) throw new ProxyError(ProxyError.INVALID_BATCH, "the array entries is empty");
        List<Outcome> outcomes = send();
        call.http().json(207, ProxyCall.responseType(call.http()), json -> {
            json.writeStartObject();
            reportEntries(json.writeName("successes"), outcomes, ids, true);
            reportEntries(json.writeName("failures"), outcomes, ids, false);
            json.writeEndObject().writeRaw('\n');
        });
    }

    /// @param ofWritten whether to list the entries that were written, or the others
    private void reportEntries(JsonGenerator json, List<Outcome> outcomes, Set<String> ids, boolean ofWritten) {
        json.writeStartArray();
        Iterator<Outcome> inOrder = outcomes.iterator();
        for (String id : ids) {
            Outcome outcome = inOrder.next();
            if ((outcome.result.failure() == null) != ofWritten) continue;
            report(json.writeStartObject(), outcome);
            json.writeStringProperty("id", id).writeEndObject();
        }
        json.writeEndArray();
    }

    private void report(JsonGenerator json, Outcome outcome) {
        Result result = outcome.result;
        if (result.failure() instanceof ProxyError failure) {
            json.writeNumberProperty("error_code", failure.code()).writeStringProperty("message", failure.getMessage());
            return;
        }
        if (reportedTime == null || reportedMs != result.timestampMs()) {
            reportedMs = result.timestampMs();
            reportedTime = Instant.ofEpochMilli(reportedMs).toString();
        }
        json.writeStringProperty("cluster_id", clusterId).writeStringProperty("topic_name", call.topic())
                .writeNumberProperty("partition_id", result.partition()).writeNumberProperty("offset", result.offset())
                .writeStringProperty("timestamp", reportedTime);
        outcome.record.key.report(json, "key");
        outcome.record.value.report(json, "value");
    }

    private void add(Supplier<Members> reading) {
        // This charges the memory for the record's entry in the response, which a failed record has too.
        call.charge().add(4 * BodyLimits.BYTES_PER_RECORD);
        try {
            if (paused != null && System.nanoTime() - pausedUntilNanos < 0) throw paused;
            Members record = reading.get().only("id", "partition_id", "headers", "key", "value", "timestamp");
            if (record.has("partition_id") && NEGATIVE.matcher(record.text("partition_id", "")).matches()) {
                throw new ProxyError(ProxyError.NO_PARTITION, "partition_id must not be negative");
            }
            Part key = part(record, "key");
            Part value = part(record, "value");
            write.add((int) record.number("partition_id", Event.ANY, Integer.MAX_VALUE),
                    record.timeMs("timestamp", Event.NOW), key.bytes, value.bytes,
                    write.headers(record.get("headers"), "name"));
            pending.add(new Pending(key, value, null));
        } catch (RuntimeException e) {
            ProxyError failure = ProxyError.of(e);
            if (failure == null) throw e;
            // In this API, a record that is not understood is a bad request.
            if (failure.code() == ProxyError.INVALID) failure = failure.as(ProxyError.BAD_REQUEST);
            // Only failures of the brokers or the registry start a pause, because the proxy's own errors involve no
            // timeout.
            if (!(e instanceof ProxyError || e instanceof Refusal)) pauseIfUnavailable(failure);
            pending.add(new Pending(null, null, failure));
        }
    }

    private void pauseIfUnavailable(ProxyError failure) {
        if (failure == null || failure.status() != ProxyError.UNAVAILABLE) return;
        paused = failure.at("the record was not sent, because an earlier one failed");
        pausedUntilNanos = System.nanoTime() + PAUSE.toNanos();
    }

    /// @param name `key` or `value`
    private Part part(Members record, String name) {
        if (!record.has(name)) return Part.ABSENT;
        Members part = record.get(name).members()
                .only("type", "data", "subject", "subject_name_strategy", "schema_id", "schema_version", "schema");
        boolean namesSchema = false;
        for (String each : SCHEMA_FIELDS) namesSchema |= part.has(each);
        EmbeddedFormat format =
                part.has("type") ? EmbeddedFormat.named(part.text("type", ""), ProxyError.BAD_REQUEST) : null;
        if (format != null && format.schemaType == null) {
            if (!namesSchema) return withoutSchema(part, format);
            throw new ProxyError(ProxyError.BAD_REQUEST, "a schema needs the type AVRO, JSONSCHEMA or PROTOBUF");
        }
        Subject subject = subject(part, name, format, format != null || namesSchema);
        RegisteredSchema schema = subject.schema;
        if (schema == null) return withoutSchema(part, EmbeddedFormat.JSON);
        byte[] bytes = schema.encode(part.get("data"), JsonSpelling.STANDARD, call.charge());
        return new Part(bytes, schema.type().equals("JSON") ? "JSONSCHEMA" : schema.type(), subject);
    }

    private static Part withoutSchema(Members part, EmbeddedFormat format) {
        String type = format == EmbeddedFormat.TEXT ? "STRING" : format.name();
        return new Part(format.bytes(part.get("data")), type, null);
    }

    /// @param format null if the request names none
    /// @param isRequired false if the request has only `data`, which is plain JSON in a topic without a subject
    private Subject subject(Members part, String partName, EmbeddedFormat format, boolean isRequired) {
        if (part.has("subject") && part.has("subject_name_strategy")) {
            throw new ProxyError(ProxyError.BAD_REQUEST, "give either subject or subject_name_strategy, not both");
        }
        SubjectStrategy strategy = SubjectStrategy.named(part.text("subject_name_strategy", "TOPIC_NAME"));
        String usual = part.text("subject", call.topic() + "-" + partName);
        SchemaType type = format == null ? null : format.schemaType;
        int id = (int) part.number("schema_id", -1, Integer.MAX_VALUE);
        String version = part.text("schema_version", null);
        String text = part.text("schema", null);
        if (schemas.size() > SCHEMAS_MAX) schemas.clear();
        return schemas.computeIfAbsent(Arrays.asList(usual, strategy, id, version, text, type, isRequired), _ -> {
            RegistryClient registry = call.caller().schemas();
            String name = strategy == SubjectStrategy.TOPIC_NAME ? usual
                    : strategy.subject(call.topic(), RegisteredSchema.beforeSubject(registry, type, id, version, text));
            try {
                return new Subject(name, RegisteredSchema.named(registry, name, type, id, version, text));
            } catch (ProxyError e) {
                if (isRequired || e.code() != ProxyError.NO_SUCH_SCHEMA) throw e;
                return new Subject(name, null);
            }
        });
    }

    private List<Outcome> send() throws InterruptedException {
        Iterator<Result> results = write.send().iterator();
        var outcomes = new ArrayList<Outcome>(pending.size());
        for (Pending each : pending) {
            Result result = each.failure == null ? results.next() : Result.failed(each.failure);
            if (each.failure == null) pauseIfUnavailable(result.failure());
            outcomes.add(new Outcome(each, result));
        }
        pending.clear();
        schemas.clear();
        return outcomes;
    }
}
