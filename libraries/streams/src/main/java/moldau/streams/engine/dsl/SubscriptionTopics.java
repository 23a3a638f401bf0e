package moldau.streams.engine.dsl;

/// The pseudo-topic names that a foreign-key join passes to the application's serializers. These topics do not exist. A
/// schema registry derives subjects from them, so each kind of data and each application needs its own name.
///
/// @param references the full name of the subscription topic
record SubscriptionTopics(String references) {
    /// @param topic the subscription topic, without the application id
    static SubscriptionTopics of(String applicationId, String topic) {
        return new SubscriptionTopics(applicationId + "-" + topic);
    }

    String primaryKeys() {
        return references + "-pk";
    }

    String foreignKeys() {
        return references + "-fk";
    }

    /// The pseudo-topic for the left table's values, which are serialized only to be hashed.
    String hashedValues() {
        return references + "-vh";
    }
}
