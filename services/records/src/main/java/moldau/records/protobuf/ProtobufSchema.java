package moldau.records.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.UninitializedMessageException;
import com.google.protobuf.util.JsonFormat;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import moldau.records.format.Comparison;
import moldau.records.format.Conflict;
import moldau.records.format.Declaration;
import moldau.records.format.EncodedBytes;
import moldau.records.format.JsonSpelling;
import moldau.records.format.ParsedSchema;
import moldau.records.format.StoredTypes;
import moldau.records.format.ValueSink;
import moldau.records.json.MemoryMeter;
import moldau.records.protobuf.ProtoNormalForm.EnumOrder;

/// A `.proto` file. What it refers to are its imports.
///
/// A payload begins by saying which message it is: how many indexes follow, then those, from the file down through
/// nested messages, all as zigzag varints. A lone 0 is the first message.
public final class ProtobufSchema implements ParsedSchema {
    private static final int FIRST_TAG = 8;

    private final String source;
    private final ProtoFileElement parsed;
    private final boolean isDescriptor;
    private final ProtoFile resolved;
    private final FileDescriptor file;
    private final SequencedMap<String, Descriptor> messages = new LinkedHashMap<>();
    private final Map<String, List<Descriptor>> byShortName;
    private final JsonFormat.TypeRegistry types;
    private final ProtoNode.Graph nodes = new ProtoNode.Graph();
    private final StoredTypes storedTypes = new StoredTypes();

    private ProtobufSchema(String text, SequencedMap<String, String> references) {
        var imports = new ProtoImports(references);
        source = imports.source(text);
        isDescriptor = !source.equals(text);
        parsed = ProtoDescriptors.parse(source);
        resolved = imports.link("default", parsed);
        file = resolved.linked();
        collect(file.getMessageTypes());
        byShortName = messages.values().stream().collect(Collectors.groupingBy(Descriptor::getName));
        types = JsonFormat.TypeRegistry.newBuilder().add(file.getMessageTypes()).build();
    }

    public static ParsedSchema parse(String text, SequencedMap<String, String> references) {
        return new ProtobufSchema(text, references);
    }

    private void collect(List<Descriptor> some) {
        for (Descriptor each : some) {
            if (!each.getOptions().getMapEntry()) messages.put(each.getFullName(), each);
            collect(each.getNestedTypes());
        }
    }

    @Override
    public String text(boolean normalize) {
        boolean isNormal = normalize && resolved.isWhole();
        return isNormal ? ProtoNormalForm.of(resolved, ProtoSource.Entries.HIDDEN_IF_LAST) : source;
    }

    @Override
    public String identity(boolean normalize) {
        if (!normalize || !resolved.isWhole()) return ProtoNormalForm.withoutLayout(parsed);
        // In proto3, the default of an enum is zero wherever that value stands.
        boolean isProto3 = resolved.described().getSyntax().equals("proto3");
        return ProtoNormalForm.of(resolved, ProtoSource.Entries.HIDDEN_IF_LAST,
                isProto3 ? EnumOrder.SORTED : EnumOrder.KEEPS_MEANING);
    }

    /// Confluent's serializers all declare the entry types of maps, but not all count them in a record's indexes. That
    /// for Java sends a text, and counts them unless it normalizes. That for JavaScript sends a descriptor and never
    /// counts them. The others send a descriptor and always do.
    @Override
    public String asMeantBySender(boolean normalizes, boolean isJavaScript) {
        if (isDescriptor ? !isJavaScript : !normalizes) return null;
        String hidden = ProtoNormalForm.of(resolved, ProtoSource.Entries.HIDDEN);
        return hidden.equals(ProtoNormalForm.of(resolved, ProtoSource.Entries.HIDDEN_IF_LAST)) ? null : hidden;
    }

    /// Generated code need not keep all options, so for a descriptor only the types are compared.
    @Override
    public boolean isSpellingOf(ParsedSchema stored) {
        ProtoFile other = ((ProtobufSchema) stored).resolved;
        return isDescriptor ? ProtoNormalForm.ofTypes(resolved).equals(ProtoNormalForm.ofTypes(other))
                : ProtoNormalForm.of(resolved, ProtoSource.Entries.HIDDEN, EnumOrder.SORTED)
                        .equals(ProtoNormalForm.of(other, ProtoSource.Entries.HIDDEN, EnumOrder.SORTED));
    }

    @Override
    public String formatted(String format) {
        if (!format.equals("serialized")) return null;
        return Base64.getEncoder().encodeToString(
                ProtoOptions.withoutUninterpreted(resolved.described()).toByteArray());
    }

    @Override
    public List<Conflict> conflicts(ParsedSchema writer, Comparison comparison) {
        return ProtoCompatibility.of(resolved, ((ProtobufSchema) writer).resolved, comparison);
    }

    @Override
    public String recordName() {
        return messages.keySet().stream().findFirst().orElse(null);
    }

    @Override
    public boolean hasField(String name) {
        return file.getMessageTypes().stream().anyMatch(each -> each.findFieldByName(name) != null);
    }

    @Override
    public Declaration declaration(String name) {
        Descriptor message = messageOrFirst(name);
        return message == null ? Declaration.OPEN : Declaration.of(new ProtoTypes(resolved).of(message));
    }

    private Descriptor messageOrFirst(String name) {
        return name != null ? message(name) : messages.isEmpty() ? null : messages.firstEntry().getValue();
    }

    @Override
    public String messageOf(ByteBuffer payload) {
        try {
            return type(payload.duplicate()).getFullName();
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public void read(ByteBuffer payload, ValueSink sink, MemoryMeter meter) {
        try {
            ProtoNode node = nodes.of(type(payload));
            new ProtoReading(sink, meter, types).message(node, unread(payload, meter), 0);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public Object decode(ByteBuffer payload, JsonSpelling spelling, MemoryMeter meter) {
        try {
            ProtoNode node = nodes.of(type(payload));
            ProtoFields.Unread message = unread(payload, meter);
            ProtoFields.check(node, message, 0);
            return ProtoJson.printing(types, spelling, meter).json(ProtoJson.parsed(node.type, message));
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static ProtoFields.Unread unread(ByteBuffer payload, MemoryMeter meter) {
        if (meter != MemoryMeter.UNLIMITED) meter.need(ProtoJson.messageBytes(payload));
        if (!payload.hasArray()) {
            var copy = new byte[payload.remaining()];
            payload.get(payload.position(), copy);
            return new ProtoFields.Unread(copy, 0, copy.length, null);
        }
        int start = payload.arrayOffset() + payload.position();
        return new ProtoFields.Unread(payload.array(), start, start + payload.remaining(), null);
    }

    /// Returns the payload's message type, and advances the buffer past the name or indexes that identify it.
    private Descriptor type(ByteBuffer payload) throws IOException {
        Descriptor named = named(payload);
        return named == null ? indexed(payload) : named;
    }

    /// Reads the prefix of Apicurio's serializer, a small message that holds the type's name, and advances the buffer
    /// past it. Returns null if the payload has no such prefix.
    private Descriptor named(ByteBuffer payload) {
        int at = payload.position();
        int length = payload.remaining() < 3 ? -1 : payload.get(at + 2);
        if (length <= 0 || payload.get(at) != length + 2 || payload.get(at + 1) != 0x0a
                || payload.remaining() < length + 3) {
            return null;
        }
        Descriptor message = message(StandardCharsets.UTF_8.decode(payload.slice(at + 3, length)).toString());
        if (message != null) payload.position(at + 3 + length);
        return message;
    }

    /// Reads Confluent's message indexes, and advances the buffer past them.
    private Descriptor indexed(ByteBuffer payload) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(payload);
        int count = in.isAtEnd() ? 0 : in.readSInt32();
        // The serializer of kafkajs writes no indexes, so the first byte may be a field's tag instead.
        boolean mayBeTag = payload.hasRemaining() && (payload.get(payload.position()) & 0xff) >= FIRST_TAG;
        Descriptor message = null;
        for (int i = 0; i < Math.max(1, count); i++) {
            List<Descriptor> choices = message == null ? file.getMessageTypes() : message.getNestedTypes();
            int index = count == 0 ? 0 : count < 0 || choices.isEmpty() || in.isAtEnd() ? -1 : in.readSInt32();
            if (index < 0 || index >= choices.size() || choices.get(index).getOptions().getMapEntry()) {
                if (mayBeTag && !messages.isEmpty()) return file.getMessageTypes().getFirst();
                throw new IllegalArgumentException("the record refers to a message that the schema does not have");
            }
            message = choices.get(index);
        }
        payload.position(payload.position() + in.getTotalBytesRead());
        return message;
    }

    /// @param name with the package or without; that of a nested one alone, if no other has it
    /// @return null if there is none
    private Descriptor message(String name) {
        Descriptor message = messages.get(name);
        if (message == null) message = messages.get(file.getPackage() + "." + name);
        if (message != null) return message;
        List<Descriptor> alike = byShortName.getOrDefault(name, List.of());
        return alike.size() == 1 ? alike.getFirst() : null;
    }

    @Override
    public byte[] encode(Object value, String name, JsonSpelling spelling) {
        Descriptor type = messageOrFirst(name);
        if (type == null) {
            throw new IllegalArgumentException("the schema has no message" + (name == null ? "" : " " + name + "; its"
                    + " messages are " + messages.keySet()));
        }
        try {
            var out = new EncodedBytes();
            writeIndexes(type, out);
            ProtoWriting.write(nodes.of(type), storedTypes.of(this, type.getFullName()).stored(value), types, out);
            return out.from(0);
        } catch (IOException | UninitializedMessageException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static void writeIndexes(Descriptor message, EncodedBytes out) {
        if (message.getContainingType() == null && message.getIndex() == 0) {
            out.zigzag(0);
            return;
        }
        var indexes = new ArrayList<Integer>();
        for (Descriptor each = message; each != null; each = each.getContainingType()) {
            indexes.addFirst(each.getIndex());
        }
        out.zigzag(indexes.size());
        for (int each : indexes) out.zigzag(each);
    }
}
