package moldau.client.admin;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/// What an admin call changes, as far as that matters for the order of calls.
///
/// @param subjects the things whose state depends on which of two changes comes last
record CallEffect(boolean isChange, Set<Subject> subjects) {

    /// One thing that calls change, such as a topic.
    record Subject(Class<?> kind, Object key) {}

    /// @param keys what the call names, such as topics or config resources
    static CallEffect of(AbstractOptions<?> options, Collection<?> keys) {
        Class<?> kind = options.getClass();
        // A program may have extended the options.
        while (kind.getPackage() != AbstractOptions.class.getPackage()) kind = kind.getSuperclass();
        // All calls of Kafka's API that only read have one of these two verbs.
        if (kind.getSimpleName().startsWith("Describe") || kind.getSimpleName().startsWith("List")) {
            return new CallEffect(false, Set.of());
        }
        return switch (options) {
            case CreateTopicsOptions _, DeleteTopicsOptions _, CreatePartitionsOptions _ ->
                    change(NewTopic.class, keys);
            case AlterConsumerGroupOffsetsOptions _, DeleteConsumerGroupOffsetsOptions _, DeleteConsumerGroupsOptions _,
                    AlterStreamsGroupOffsetsOptions _, DeleteStreamsGroupOffsetsOptions _,
                    DeleteStreamsGroupsOptions _ -> change(GroupListing.class, keys);
            // A filter may match any ACL.
            case CreateAclsOptions _, DeleteAclsOptions _ -> change(CreateAclsOptions.class, Set.of("all"));
            // The highest offset wins in any order.
            case DeleteRecordsOptions _ -> change(kind, Set.of());
            default -> change(kind, keys);
        };
    }

    private static CallEffect change(Class<?> kind, Collection<?> keys) {
        return new CallEffect(true, keys.stream().map(key -> new Subject(kind, key)).collect(Collectors.toSet()));
    }
}
