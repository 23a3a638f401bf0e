package moldau.state.group.common;

import moldau.wire.Uuid;

/// What a coordinator needs to know of the cluster's topics, as this node's image has them.
public interface Topics {
    /// The topic's id, `Uuid.ZERO` if there is no such topic.
    Uuid id(String name);

    /// The topic's name, `null` if there is no such topic.
    String name(Uuid id);

    /// How many partitions the topic has, 0 if there is no such topic.
    int partitionCount(String name);

    /// For how long the topic keeps its records; `Long.MAX_VALUE` if it has no limit of time.
    default long retentionMs(String name) {
        return 0;
    }

    /// The lowest leader epoch that a record of the partition can have. It is above 0 in a recreated topic.
    default int firstLeaderEpoch(String name, int index) {
        return 0;
    }

    /// A deleted topic that can still be undeleted, so that what groups know about it has to stay.
    record Kept(String name, int partitionCount) {}

    /// @return null if the topic is in use or is gone for good
    default Kept kept(Uuid id) {
        return null;
    }

    /// As [#name], but also of a topic that is [#kept].
    default String lastName(Uuid id) {
        return kept(id) instanceof Kept it ? it.name() : name(id);
    }

    /// As [#id], but if no topic has the name, the id of the [#kept] topic that had it last.
    Uuid lastId(String name);

    /// All topics there are.
    Iterable<String> names();

    /// A digest of all that assignments depend on: id, name, partitions and their racks
    /// ([TopicDigest]); 0 if there is no such topic.
    long digest(String name);

    /// Of the metadata these answers come from; it grows with every change.
    long version();
}
