package moldau.log.tier;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumMap;
import java.util.Map;
import moldau.base.fault.Malformed;
import moldau.base.objectstore.ChunkSeal;
import moldau.wire.JsonText;
import moldau.wire.Uuid;
import moldau.wire.record.RemoteLogSegmentMetadataRecord.LeaderEpoch;

/// The object `.rsm-manifest`: where a segment's chunks and indexes lie in its other two objects, as JSON of Aiven's
/// version 1.
///
/// @param chunkBytes of the log in each chunk but the last
/// @param storedBytes of each chunk as it is stored
/// @param indexes where each lies in `.indexes`; one of transactions may be missing
/// @param sealing null if nothing is encrypted
/// @param segment what it says of itself; null if the plug-in that wrote it was too old to say
record SegmentManifest(
        int chunkBytes, int logBytes, int[] storedBytes, Map<Index, Place> indexes, boolean isCompressed,
        ChunkSeal.Wrapped sealing, RemoteSegment segment) {
    private static final int CHUNKS_MAX = 4 << 20;

    /// In the order in which they are stored.
    enum Index {
        OFFSETS("offset"), TIMES("timestamp"), PRODUCERS("producerSnapshot"), EPOCHS("leaderEpoch"),
        ABORTS("transaction");

        private final String field;

        Index(String field) {
            this.field = field;
        }
    }

    record Place(int position, int bytes) {}

    /// Whether the object `.log` is the log's file, byte by byte.
    boolean isPlain() {
        return !isCompressed && sealing == null;
    }

    ByteBuffer bytes() {
        var json = new JsonText();
        json.begin();
        text(json, "version", "1");
        json.name("chunkIndex");
        writeChunks(json);
        json.name("segmentIndexes");
        writeIndexes(json);
        json.name("compression");
        json.bool(isCompressed);
        if (sealing != null) {
            json.name("encryption");
            json.begin();
            text(json, "dataKey", sealing.dataKey());
            text(json, "aad", sealing.aad());
            json.end();
        }
        json.name("remoteLogSegmentMetadata");
        writeSegment(json);
        json.end();
        return StandardCharsets.UTF_8.encode(json.toString());
    }

    private void writeChunks(JsonText json) {
        json.begin();
        text(json, "type", isCompressed ? "variable" : "fixed");
        number(json, "originalChunkSize", chunkBytes);
        number(json, "originalFileSize", logBytes);
        if (isCompressed) {
            text(json, "transformedChunks", Base64.getEncoder().encodeToString(Zstd.compress(packedSizes())));
        } else {
            number(json, "transformedChunkSize", chunkBytes + (sealing == null ? 0 : ChunkSeal.OVERHEAD_BYTES));
            number(json, "finalTransformedChunkSize", storedBytes[storedBytes.length - 1]);
        }
        json.end();
    }

    /// Encodes the chunk sizes in Aiven's format: their count, a base and a byte width if there are several, and then
    /// the sizes. This always uses base 0 and four bytes.
    private byte[] packedSizes() {
        boolean isMany = storedBytes.length > 1;
        var packed = ByteBuffer.allocate(Integer.BYTES * (1 + storedBytes.length) + (isMany ? Integer.BYTES + 1 : 0));
        packed.putInt(storedBytes.length);
        if (isMany) packed.putInt(0).put((byte) Integer.BYTES);
        for (int each : storedBytes) packed.putInt(each);
        return packed.array();
    }

    private void writeIndexes(JsonText json) {
        json.begin();
        for (Index each : Index.values()) {
            json.name(each.field);
            if (indexes.containsKey(each)) {
                json.begin();
                number(json, "position", indexes.get(each).position);
                number(json, "size", indexes.get(each).bytes);
                json.end();
            } else {
                json.nothing();
            }
        }
        json.end();
    }

    private void writeSegment(JsonText json) {
        json.begin();
        json.name("remoteLogSegmentId");
        json.begin();
        json.name("topicIdPartition");
        json.begin();
        text(json, "topicId", segment.of().topicId().toString());
        json.name("topicPartition");
        json.begin();
        text(json, "topic", segment.of().topic());
        number(json, "partition", segment.of().partition());
        json.end();
        json.end();
        text(json, "id", segment.id().toString());
        json.end();
        number(json, "startOffset", segment.start());
        number(json, "endOffset", segment.end() - 1);
        number(json, "maxTimestampMs", segment.newestMs());
        number(json, "brokerId", segment.broker());
        number(json, "eventTimestampMs", segment.begunMs());
        json.name("segmentLeaderEpochs");
        json.begin();
        for (LeaderEpoch each : segment.epochs()) number(json, Integer.toString(each.leaderEpoch()), each.offset());
        json.end();
        json.end();
    }

    private static void text(JsonText json, String name, String value) {
        json.name(name);
        json.text(value);
    }

    private static void number(JsonText json, String name, long value) {
        json.name(name);
        json.integer(value);
    }

    /// @throws Malformed if it is no manifest of version 1
    static SegmentManifest of(ByteBuffer bytes) {
        try {
            return of(ManifestFields.parse(StandardCharsets.UTF_8.decode(bytes).toString()));
        } catch (IllegalArgumentException | ArithmeticException | java.nio.BufferUnderflowException
                | ZstdException e) {
            throw new Malformed("a corrupt manifest: " + e);
        }
    }

    private static SegmentManifest of(ManifestFields json) {
        if (!json.text("version").equals("1")) throw new Malformed("a manifest of version " + json.text("version"));
        ManifestFields chunks = json.object("chunkIndex");
        int chunkBytes = chunks.size("originalChunkSize");
        int logBytes = chunks.size("originalFileSize");
        var indexes = new EnumMap<Index, Place>(Index.class);
        for (Index each : Index.values()) {
            if (each == Index.ABORTS && !json.object("segmentIndexes").has(each.field)) continue;
            ManifestFields place = json.object("segmentIndexes").object(each.field);
            indexes.put(each, new Place(place.size("position"), place.size("size")));
        }
        ChunkSeal.Wrapped sealing = !json.has("encryption") ? null : new ChunkSeal.Wrapped(
                json.object("encryption").text("dataKey"), json.object("encryption").text("aad"));
        RemoteSegment segment = !json.has("remoteLogSegmentMetadata") ? null
                : segment(json.object("remoteLogSegmentMetadata"), logBytes, indexes.containsKey(Index.ABORTS));
        return new SegmentManifest(chunkBytes, logBytes, sizes(chunks, Math.max(1, Math.ceilDiv(logBytes, chunkBytes))),
                indexes, json.flag("compression"), sealing, segment);
    }

    private static int[] sizes(ManifestFields chunks, int count) {
        if (count > CHUNKS_MAX) throw new Malformed("a manifest of " + count + " chunks");
        int[] sizes = new int[count];
        if (chunks.text("type").equals("fixed")) {
            Arrays.fill(sizes, chunks.size("transformedChunkSize"));
            sizes[count - 1] = chunks.size("finalTransformedChunkSize");
            return sizes;
        }
        var packed = ByteBuffer.wrap(Zstd.decompress(
                Base64.getDecoder().decode(chunks.text("transformedChunks")), Integer.BYTES * (count + 3)));
        if (packed.getInt() != count) throw new Malformed("a manifest with the wrong number of chunks");
        int base = count > 1 ? packed.getInt() : 0;
        int width = count > 1 ? packed.get() : 0;
        for (int i = 0; i < count - 1; i++) {
            for (int b = 0; b < width; b++) sizes[i] = sizes[i] << 8 | packed.get() & 0xff;
            sizes[i] += base;
        }
        sizes[count - 1] = packed.getInt();
        return sizes;
    }

    private static RemoteSegment segment(ManifestFields json, int bytes, boolean hasAborts) {
        ManifestFields id = json.object("remoteLogSegmentId");
        ManifestFields partition = id.object("topicIdPartition").object("topicPartition");
        var of = new TieredId(partition.text("topic"), Uuid.parse(id.object("topicIdPartition").text("topicId")),
                partition.size("partition"));
        ManifestFields starts = json.object("segmentLeaderEpochs");
        var epochs = new ArrayList<LeaderEpoch>();
        for (String each : starts.names()) epochs.add(new LeaderEpoch(Integer.parseInt(each), starts.number(each)));
        return new RemoteSegment(of, Uuid.parse(id.text("id")), json.number("startOffset"),
                json.number("endOffset") + 1, bytes, json.number("maxTimestampMs"), json.number("eventTimestampMs"),
                (int) json.number("brokerId"), RemoteSegment.sorted(epochs), hasAborts, SegmentNotes.NONE,
                RemoteSegment.State.COPYING);
    }
}
