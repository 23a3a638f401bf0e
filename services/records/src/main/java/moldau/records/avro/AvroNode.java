package moldau.records.avro;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;

/// A type of an Avro schema, with what reading and writing would otherwise work out again for each value. Its parts
/// are made when a value first needs them, so that the types that no value has cost nothing. Thread-safe.
final class AvroNode {
    final Schema schema;
    final Schema.Type type;
    final AvroTime time;
    final boolean isNullable;

    private final Graph graph;
    private volatile AvroNode[] parts;
    private volatile Field[] fields;
    private volatile AvroUnion union;

    /// The nodes of one schema. A type may contain itself, so each has only one.
    static final class Graph {
        private final Map<Schema, AvroNode> nodes = new IdentityHashMap<>();

        synchronized AvroNode of(Schema schema) {
            return nodes.computeIfAbsent(schema, _ -> new AvroNode(schema, this));
        }
    }

    static final class Field {
        final Schema.Field declared;
        final String name;
        final AvroNode node;
        /// Null until the default has been written, and for one that is too large to be kept.
        volatile Preset preset;

        Field(Schema.Field declared, Graph graph) {
            this.declared = declared;
            this.name = declared.name();
            this.node = graph.of(declared.schema());
        }
    }

    /// The encoded default of a field.
    ///
    /// @param chars what it counts towards the limit on a value's defaults
    record Preset(byte[] bytes, long chars) {}

    private AvroNode(Schema schema, Graph graph) {
        this.schema = schema;
        this.type = schema.getType();
        this.time = AvroTime.of(schema.getLogicalType());
        this.isNullable = schema.isNullable();
        this.graph = graph;
    }

    static AvroNode of(Schema schema) {
        return new Graph().of(schema);
    }

    /// The fields of a record.
    Field[] fields() {
        if (fields == null) fields = schema.getFields().stream().map(it -> new Field(it, graph)).toArray(Field[]::new);
        return fields;
    }

    /// The type of an array's elements, or of a map's values.
    AvroNode element() {
        return parts()[0];
    }

    /// The branches of a union.
    AvroNode[] branches() {
        return parts();
    }

    AvroUnion union() {
        if (union == null) union = new AvroUnion(this);
        return union;
    }

    private AvroNode[] parts() {
        if (parts == null) parts = partsOf(schema).stream().map(graph::of).toArray(AvroNode[]::new);
        return parts;
    }

    private static List<Schema> partsOf(Schema schema) {
        if (schema.isUnion()) return schema.getTypes();
        return List.of(schema.getType() == Schema.Type.ARRAY ? schema.getElementType() : schema.getValueType());
    }
}
