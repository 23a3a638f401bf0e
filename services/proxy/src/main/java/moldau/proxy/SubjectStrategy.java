package moldau.proxy;

import moldau.records.format.ParsedSchema;

/// How API v3 finds the subject of a key or a value, by the names that Confluent's serializers use.
enum SubjectStrategy {
    TOPIC_NAME, RECORD_NAME, TOPIC_RECORD_NAME;

    static SubjectStrategy named(String name) {
        for (SubjectStrategy each : values()) if (each.name().equals(name)) return each;
        throw new ProxyError(ProxyError.BAD_REQUEST, "subject_name_strategy must be TOPIC_NAME, RECORD_NAME or"
                + " TOPIC_RECORD_NAME");
    }

    /// The subject of a strategy that goes by the record's name.
    String subject(String topic, ParsedSchema schema) {
        assert this != TOPIC_NAME;
        if (schema.recordName() == null) {
            throw new ProxyError(ProxyError.BAD_REQUEST, this + " needs an Avro record, a Protobuf message or a JSON"
                    + " Schema with a title");
        }
        return this == RECORD_NAME ? schema.recordName() : topic + "-" + schema.recordName();
    }
}
