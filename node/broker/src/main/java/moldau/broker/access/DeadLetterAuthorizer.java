package moldau.broker.access;

import moldau.broker.config.DeadLetterTopics;
import moldau.broker.plugin.RequestAuthorizer;
import moldau.state.cluster.ClusterImage;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;

/// Lets a topic with copies of failed jobs be read only by those who may read the jobs' topics too. A later ACL with a
/// wildcard or a prefix would otherwise show the copies to somebody who is denied the originals.
///
/// @param others decides about each topic by itself
record DeadLetterAuthorizer(RequestAuthorizer others, ClusterImage image) implements RequestAuthorizer {
    @Override
    public boolean allows(AclOperation operation, ResourceType type, String name, boolean isNamed) {
        return others.allows(operation, type, name, isNamed) && deniedSource(operation, type, name) == null;
    }

    @Override
    public boolean allowsAny(AclOperation operation, ResourceType type) {
        return others.allowsAny(operation, type);
    }

    /// Returns a topic of jobs that stands in the way of this operation, or null.
    String deniedSource(AclOperation operation, ResourceType type, String name) {
        if (operation != AclOperation.READ || type != ResourceType.TOPIC || name == null) return null;
        for (String each : DeadLetterTopics.sources(image, name)) {
            if (!others.allows(operation, type, each, false)) return each;
        }
        return null;
    }
}
