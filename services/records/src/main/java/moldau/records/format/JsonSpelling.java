package moldau.records.format;

/// How a value with a schema is written as JSON.
public enum JsonSpelling {
    /// As people read it, in commands and the console. A union is its value, a decimal is a number, a time is
    /// ISO 8601, and bytes are Base64. Protobuf's fields keep the names that the schema gives them.
    PLAIN,
    /// As [#PLAIN], but a [LogicalType] is what it is stored as, and Protobuf's 64-bit numbers have quotes. Connect's
    /// sinks expect Debezium's types in that way, and the keys of tables must never change.
    STORED,
    /// As the format's own specification has it, which is what Confluent's REST Proxy speaks. In Avro, a union names
    /// its branch, logical types are their underlying ones, and each byte is one character. Protobuf's fields have
    /// their JSON names.
    STANDARD
}
