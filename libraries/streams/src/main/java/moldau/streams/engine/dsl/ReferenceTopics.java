package moldau.streams.engine.dsl;

/// The topics that the program's serializers are told in a join by foreign key. There are no such topics: a schema
/// registry keeps a subject for each, so that each kind of data needs its own, and so does each application.
///
/// @param references the topic of references, by its name in the cluster
record ReferenceTopics(String references) {
    /// @param topic of references, without the application's id
    static ReferenceTopics of(String applicationId, String topic) {
        return new ReferenceTopics(applicationId + "-" + topic);
    }

    String primaryKeys() {
        return references + "-pk";
    }

    String foreignKeys() {
        return references + "-fk";
    }

    /// Values of the left table, of which only a hash is sent.
    String hashedValues() {
        return references + "-vh";
    }
}
