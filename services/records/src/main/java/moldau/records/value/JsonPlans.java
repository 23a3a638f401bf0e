package moldau.records.value;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import moldau.base.Utf8Text;
import moldau.records.format.EmbeddedSchema;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;

/// The plans for JSON that names no schema of the registry. It has none, or carries that of Kafka Connect within it.
/// For one thread.
final class JsonPlans {
    private static final int SCHEMAS_MAX = 200;

    private final MemoryMeter meter;
    private final ReadingPlan open;
    private final Map<ByteBuffer, ReadingPlan> embedded = new HashMap<>();

    JsonPlans(MemoryMeter meter) {
        this.meter = meter;
        this.open = new ReadingPlan(null, meter);
    }

    /// The JSON as it is, also if it carries a schema.
    TypedValue plain(ByteBuffer bytes) {
        int mark = Utf8Text.markLength(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
        return new TypedValue(open, mark == 0 ? bytes : bytes.slice(bytes.position() + mark, bytes.remaining() - mark));
    }

    TypedValue typed(ByteBuffer bytes) {
        try {
            return embedded(bytes) instanceof TypedValue payload ? payload : plain(bytes);
        } catch (IllegalArgumentException _) {
            // Other JSON may have fields with the same two names.
            return plain(bytes);
        }
    }

    /// See [RecordDecoder#byEmbeddedSchema].
    TypedValue embedded(ByteBuffer bytes) {
        EmbeddedSchema own = EmbeddedSchema.of(bytes);
        if (own == null) return null;
        ReadingPlan plan = embedded.get(own.schema());
        if (plan == null) {
            meter.need((long) own.schema().remaining() * PlainJson.VALUE_BYTES / 4);
            plan = new ReadingPlan(own.plan(), meter);
            if (embedded.size() == SCHEMAS_MAX) embedded.clear();
            embedded.put(ByteBuffer.allocate(own.schema().remaining()).put(own.schema()).flip(), plan);
        }
        return new TypedValue(plan, own.payload());
    }
}
