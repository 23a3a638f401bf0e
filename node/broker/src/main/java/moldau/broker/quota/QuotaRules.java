package moldau.broker.quota;

import java.util.List;
import moldau.broker.connection.Principal;

/// Which quota holds for whom, and who shares it. Asked on all loops, for each request.
public interface QuotaRules {
    /// Names that begin with the same so many characters share a bucket.
    int TAG_CHARS_MAX = 512;

    /// @param tags name the bucket, as its metrics show them: names and values by turns
    /// @param perSecond in the unit of the kind
    record Grant(List<String> tags, double perSecond) {}

    /// @return null without a limit
    Grant grant(QuotaKind kind, Principal principal, String clientId);
}
