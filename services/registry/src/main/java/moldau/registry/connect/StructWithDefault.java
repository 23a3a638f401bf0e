package moldau.registry.connect;

import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.SchemaBuilder;

/// The schema of a struct that has a default. The default must itself have this schema to pass Connect's checks, and
/// `SchemaBuilder` cannot make that circle.
final class StructWithDefault extends ConnectSchema {
    private Object defaultValue;

    StructWithDefault(SchemaBuilder struct) {
        super(Type.STRUCT, struct.isOptional(), null, struct.name(), struct.version(), struct.doc(),
                struct.parameters(), struct.fields(), null, null);
    }

    /// Called once, before a sink gets the schema.
    void setDefault(Object value) {
        defaultValue = value;
    }

    @Override
    public Object defaultValue() {
        return defaultValue;
    }
}
