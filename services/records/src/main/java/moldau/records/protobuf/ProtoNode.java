package moldau.records.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.WireFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A message type, with what reading and writing would otherwise ask its descriptor for each value. The node of a
/// field's type is made when a value first needs it. Thread-safe.
final class ProtoNode {
    /// The numbers of a map entry's key and value.
    static final int KEY = 1;
    static final int VALUE = 2;

    /// How JSON spells a message.
    enum Form {
        FIELDS,
        TIMESTAMP,
        /// As its only field.
        WRAPPER,
        /// Another of Google's own messages, such as `Any` or `Struct`, which is left to its library.
        SPECIAL
    }

    final Descriptor type;
    final Form form;
    /// In the order of the schema, the first field of each slot. The fields of a oneof share a slot, so that a value
    /// pays for only one of them.
    final Field[] slots;
    final List<Field> required;

    private final Map<String, Field> byName = new HashMap<>();
    private final Field[] byNumber;
    private final int[] numbers;

    /// The nodes of one schema. A message may contain itself, so each has only one.
    static final class Graph {
        private final Map<Descriptor, ProtoNode> nodes = new ConcurrentHashMap<>();

        ProtoNode of(Descriptor type) {
            return nodes.computeIfAbsent(type, _ -> new ProtoNode(type, this));
        }
    }

    static final class Field {
        final FieldDescriptor declared;
        final FieldDescriptor.Type type;
        final String name;
        final int number;
        final int wireType;
        final int slot;
        final boolean isRepeated;
        final boolean isMap;
        final boolean isPacked;
        final boolean holdsMessages;
        final boolean hasPresence;
        final boolean isInOneof;
        final boolean needsUtf8;

        private final Graph graph;
        private volatile ProtoNode node;

        private Field(FieldDescriptor declared, int slot, Graph graph) {
            this.declared = declared;
            this.slot = slot;
            this.graph = graph;
            type = declared.getType();
            name = declared.getName();
            number = declared.getNumber();
            wireType = declared.getLiteType().getWireType();
            isRepeated = declared.isRepeated();
            isMap = declared.isMapField();
            isPacked = declared.isPacked();
            holdsMessages = declared.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            hasPresence = declared.hasPresence();
            isInOneof = declared.getRealContainingOneof() != null;
            needsUtf8 = declared.needsUtf8Check();
        }

        /// The type of a field that holds messages.
        ProtoNode node() {
            if (node == null) node = graph.of(declared.getMessageType());
            return node;
        }

        /// The key or the value of a map's entries. A schema may declare the entry by itself, and leave them out.
        Field ofEntry(int part) {
            if (node().numbered(part) instanceof Field field) return field;
            throw new IllegalArgumentException(declared.getFullName() + " is no valid map");
        }

        boolean isGroup() {
            return wireType == WireFormat.WIRETYPE_START_GROUP;
        }

        /// Whether its type is the enum whose only symbol JSON spells as null.
        boolean isNullValue() {
            return type == FieldDescriptor.Type.ENUM
                    && declared.getEnumType().getFullName().equals("google.protobuf.NullValue");
        }
    }

    private ProtoNode(Descriptor type, Graph graph) {
        this.type = type;
        var firsts = new ArrayList<Field>();
        var all = new ArrayList<Field>();
        var slotOfOneof = new HashMap<OneofDescriptor, Integer>();
        for (FieldDescriptor each : type.getFields()) {
            OneofDescriptor oneof = each.getRealContainingOneof();
            int slot = oneof == null ? firsts.size() : slotOfOneof.computeIfAbsent(oneof, _ -> firsts.size());
            var field = new Field(each, slot, graph);
            if (slot == firsts.size()) firsts.add(field);
            all.add(field);
            byName.put(each.getName(), field);
            byName.put(each.getJsonName(), field);
        }
        slots = firsts.toArray(Field[]::new);
        required = all.stream().filter(each -> each.declared.isRequired()).toList();
        byNumber = all.stream().sorted(Comparator.comparingInt(each -> each.number)).toArray(Field[]::new);
        numbers = Arrays.stream(byNumber).mapToInt(each -> each.number).toArray();
        form = ProtoTypes.isWellKnown(type) ? wellKnownForm() : Form.FIELDS;
    }

    /// The fields are checked, because a schema may declare its own message with such a name.
    private Form wellKnownForm() {
        if (ProtoTypes.isWrapper(type) && hasSingle(1) && !numbered(1).holdsMessages) return Form.WRAPPER;
        boolean isTimestamp = type.getName().equals("Timestamp") && hasSingle(1) && hasSingle(2)
                && numbered(1).type == FieldDescriptor.Type.INT64 && numbered(2).type == FieldDescriptor.Type.INT32;
        return isTimestamp ? Form.TIMESTAMP : Form.SPECIAL;
    }

    private boolean hasSingle(int number) {
        return numbered(number) instanceof Field field && !field.isRepeated && !field.isInOneof;
    }

    /// @param name in the schema or in JSON
    /// @return null if there is none
    Field named(Object name) {
        return byName.get(name);
    }

    /// @return null if there is none
    Field numbered(int number) {
        // Most messages count their fields from 1, without gaps.
        if (number >= 1 && number <= numbers.length && numbers[number - 1] == number) return byNumber[number - 1];
        int index = Arrays.binarySearch(numbers, number);
        return index < 0 ? null : byNumber[index];
    }
}
