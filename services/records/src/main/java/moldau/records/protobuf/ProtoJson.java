package moldau.records.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import moldau.base.Printable;
import moldau.records.format.DecodingLimits;
import moldau.records.format.JsonSpelling;
import moldau.records.format.TimeText;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;

/// What is left to Protobuf's library for JSON: the spellings that Connect and Confluent's REST protocol fix, and
/// Google's own messages such as `Any` and `Struct`.
final class ProtoJson {
    /// The estimated memory of one parsed nested message.
    private static final int MESSAGE_BYTES = 160;
    /// The estimated memory per payload byte of a parsed message with long fields.
    private static final int BYTES_PER_BYTE = 8;
    private static final int SHORT_LENGTH_MAX = 8;

    private ProtoJson() {}

    /// Estimates the memory for parsing a payload, which cannot be metered while it runs. Short nested messages cost
    /// most for their size, so each byte that could be the length of one is counted as a message.
    static long messageBytes(ByteBuffer payload) {
        long bytes = (long) payload.remaining() * BYTES_PER_BYTE;
        for (int i = payload.position(); i < payload.limit(); i++) {
            if (payload.get(i) >= 0 && payload.get(i) <= SHORT_LENGTH_MAX) bytes += MESSAGE_BYTES;
        }
        return bytes;
    }

    /// Returns what turns the messages of one record into JSON.
    static ProtoParts.Printing printing(JsonFormat.TypeRegistry types, JsonSpelling spelling, MemoryMeter meter) {
        var text = new BoundedJson(meter);
        // Print default values too, or a search for `value.count = 0` would find nothing.
        JsonFormat.Printer printer = JsonFormat.printer().usingTypeRegistry(types).alwaysPrintFieldsWithNoPresence()
                .omittingInsignificantWhitespace();
        JsonFormat.Printer spelled = spelling == JsonSpelling.STANDARD ? printer : printer.preservingProtoFieldNames();
        return message -> print(message, spelled, spelling, text);
    }

    private static Object print(Message message, JsonFormat.Printer spelled, JsonSpelling spelling, BoundedJson text)
            throws IOException {
        try {
            return text.print(spelled, message);
        } catch (DecodingLimits.Exceeded e) {
            throw e;
        } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
            return ProtoParts.read(message, spelling, part -> text.print(spelled, part));
        }
    }

    /// Parses a message for the library's printer, after [ProtoFields#check] has passed it.
    static Message parsed(Descriptor type, ProtoFields.Unread message) throws IOException {
        DynamicMessage.Builder whole = DynamicMessage.newBuilder(type);
        for (ProtoFields.Unread each : message.parts()) {
            whole.mergeFrom(each.bytes(), each.start(), each.end() - each.start());
        }
        return whole.buildPartial();
    }

    /// Converts one of Google's own messages.
    static Message write(Descriptor wellKnown, Object value, JsonFormat.TypeRegistry types) throws IOException {
        if (ProtoParts.ofBytes(wellKnown, value) instanceof Message whole) return whole;
        DynamicMessage.Builder message = DynamicMessage.newBuilder(wellKnown);
        JsonFormat.parser().usingTypeRegistry(types).merge(PlainJson.write(value), message);
        return message.build();
    }

    /// The library would turn the 30th of February into a day in March.
    static Timestamp timestamp(String text) {
        Instant time = TimeText.parseWithOffset(text);
        if (time != null && Timestamps.isValid(time.getEpochSecond(), time.getNano())) {
            return Timestamp.newBuilder().setSeconds(time.getEpochSecond()).setNanos(time.getNano()).build();
        }
        throw new IllegalArgumentException(Printable.of(text) + " is not a timestamp such as 2026-01-31T12:00:00Z");
    }

    /// Limits the size and depth of the printed JSON. Even an empty message prints all its fields, and the library's
    /// own depth limit restarts inside each `Any`.
    private static final class BoundedJson implements Appendable {
        private final StringBuilder all = new StringBuilder();
        private boolean isQuoted;
        private boolean isEscaped;
        private int depth;
        private final MemoryMeter meter;

        BoundedJson(MemoryMeter meter) {
            this.meter = meter;
        }

        /// Prints a message and parses the JSON. All calls share one size limit.
        Object print(JsonFormat.Printer printer, Message message) throws IOException {
            int start = all.length();
            isQuoted = false;
            isEscaped = false;
            depth = 0;
            printer.appendTo(message, this);
            return PlainJson.read(all.substring(start));
        }

        @Override
        public Appendable append(char next) {
            if (isEscaped) isEscaped = false;
            else if (next == '\\') isEscaped = true;
            else if (next == '"') isQuoted = !isQuoted;
            else if (!isQuoted) depth += next == '{' ? 1 : next == '}' ? -1 : 0;
            DecodingLimits.check(depth, all.length());
            boolean beginsValue = !isQuoted && (next == '{' || next == '[' || next == ',' || next == ':');
            meter.need(DecodingLimits.CHAR_BYTES + (beginsValue ? 2 * PlainJson.VALUE_BYTES : 0));
            all.append(next);
            return this;
        }

        @Override
        public Appendable append(CharSequence text) {
            return append(text, 0, text.length());
        }

        @Override
        public Appendable append(CharSequence text, int start, int end) {
            for (int i = start; i < end; i++) append(text.charAt(i));
            return this;
        }
    }
}
