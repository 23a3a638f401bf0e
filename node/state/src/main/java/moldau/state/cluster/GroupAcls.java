package moldau.state.cluster;

import moldau.wire.Errors;
import moldau.wire.message.BrokerRegistrationRequest;

/// When a cluster can have ACLs for groups. A node of Apache Kafka or of an earlier release stores such an ACL and
/// matches it with nobody, so it would let in those whom the ACL denies.
public final class GroupAcls {
    private GroupAcls() {}

    /// Returns why an ACL for this principal cannot be created now, if it cannot.
    public static Problem check(ClusterImage image, String principal) {
        String why = principal.startsWith(Acl.GROUP) ? whyNotEnforced(image) : "";
        return why.isEmpty() ? Problem.NONE
                : new Problem(Errors.INVALID_REQUEST, "This cluster cannot enforce ACLs for groups. " + why);
    }

    /// Whether a deny ACL for a group keeps this broker from joining. A cluster that does not enforce these ACLs yet
    /// keeps nobody out, because its older brokers must be able to restart during an upgrade.
    public static boolean keepOut(ClusterImage image, BrokerRegistrationRequest broker) {
        boolean enforces = broker.features().stream()
                .anyMatch(each -> Capability.GROUP_ACLS.isAnnouncedBy(each.name(), each.maxSupportedVersion()));
        return !enforces && whyNotEnforced(image).isEmpty() && anyDenies(image);
    }

    /// Whether there is a deny ACL for a group. This reads all ACLs.
    public static boolean anyDenies(ClusterImage image) {
        var found = new boolean[1];
        image.acls().each((_, acl) -> found[0] |= acl.deniesGroup());
        return found[0];
    }

    /// A fenced broker counts, because it can come back without registering again.
    private static String whyNotEnforced(ClusterImage image) {
        if (image.metadataVersion() < Features.METADATA_3_7_IV0) {
            return "Its controllers do not say what they support before metadata.version "
                    + Features.metadataName(Features.METADATA_3_7_IV0) + ". Upgrade that feature first.";
        }
        for (var each : image.controllers()) {
            if (!Capability.GROUP_ACLS.isIn(each.getValue().features())) return older("Controller " + each.getKey());
        }
        for (var each : image.brokers()) {
            if (!Capability.GROUP_ACLS.isIn(each.getValue().features())) return older("Broker " + each.getKey());
        }
        return "";
    }

    private static String older(String node) {
        return node + " runs Apache Kafka or an older release of Moldau, and would ignore them. Upgrade it, or"
                + " unregister it if it is gone.";
    }
}
