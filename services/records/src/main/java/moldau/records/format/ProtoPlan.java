package moldau.records.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.records.json.FieldSelection;

/// Turns only the selected fields of a parsed Protobuf message into JSON, which costs more than the parsing. For one
/// thread.
final class ProtoPlan {
    /// @param inner null unless the field is one message of which only a part is wanted
    private record Step(FieldDescriptor field, ProtoPlan inner) {}

    private final FieldSelection wanted;
    private final Map<Descriptor, List<Step>> steps = new IdentityHashMap<>(1);

    ProtoPlan(FieldSelection wanted) {
        this.wanted = wanted;
    }

    Object read(Message message, ProtoParts.Printing whole) throws IOException {
        Descriptor type = message.getDescriptorForType();
        if (wanted.isAll() || ProtoTypes.isWellKnown(type)) return whole.json(message);
        var fields = new LinkedHashMap<Object, Object>();
        Message.Builder printed = null;
        for (Step each : steps.computeIfAbsent(type, this::stepsOf)) {
            if (each.field.hasPresence() && !message.hasField(each.field)) continue;
            Object value = message.getField(each.field);
            if (each.inner != null) {
                fields.put(each.field.getName(), each.inner.read((Message) value, whole));
            } else {
                if (printed == null) printed = message.newBuilderForType();
                printed.setField(each.field, value);
            }
        }
        if (printed == null) return fields;
        ((Map<?, ?>) whole.json(printed.buildPartial())).forEach((name, value) -> {
            if (wanted.field((String) name) != null) fields.put(name, value);
        });
        return fields;
    }

    private List<Step> stepsOf(Descriptor type) {
        var all = new ArrayList<Step>();
        for (FieldDescriptor each : type.getFields()) {
            FieldSelection part = wanted.field(each.getName());
            if (part == null) continue;
            boolean isMessage = each.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !each.isRepeated();
            all.add(new Step(each, isMessage && !part.isAll() ? new ProtoPlan(part) : null));
        }
        return all;
    }
}
