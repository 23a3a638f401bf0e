package moldau.broker.quota;

import java.util.List;
import moldau.broker.connection.Principal;

/// Finds a client's quota, and the bucket that it is charged to. It is called for each request, on all event loops.
public interface QuotaRules {
    /// Tags are truncated to this length, so names that differ only after it share a bucket.
    int TAG_CHARS_MAX = 512;

    /// @param tags the bucket's metric tags, as alternating names and values
    /// @param perSecond the limit, in the unit of the [QuotaKind]
    record Grant(List<String> tags, double perSecond) {}

    /// @return null without a limit
    Grant grant(QuotaKind kind, Principal principal, String clientId);
}
