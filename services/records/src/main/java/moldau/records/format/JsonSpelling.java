package moldau.records.format;

/// How a value with a schema is written as JSON. JSON Schema has only one way.
public enum JsonSpelling {
    /// As people read it, in commands and the console. In Avro, a union is its value, a decimal is a number, a time is
    /// ISO 8601, and bytes are Base64. Protobuf's fields keep the names that the schema gives them.
    PLAIN,
    /// As the format's own specification has it, which is what Confluent's REST Proxy speaks. In Avro, a union names
    /// its branch, logical types are their underlying ones, and each byte is one character. Protobuf's fields have
    /// their JSON names.
    STANDARD
}
