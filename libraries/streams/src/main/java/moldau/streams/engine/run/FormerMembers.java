package moldau.streams.engine.run;

import java.util.Collection;
import java.util.List;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupDescription;
import moldau.client.Refused;
import moldau.client.Unreachable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes the members of a previous process that ended without leaving the group, so that rebalances do not wait for
/// their sessions to expire.
final class FormerMembers {
    private static final Logger LOG = LoggerFactory.getLogger(FormerMembers.class);
    private static final long JOIN_MS = 2_000;
    private static final long CHECK_INTERVAL_MS = 25;

    private FormerMembers() {}

    /// Removes the former members once this process's threads have joined. Removing them earlier would give their tasks
    /// to other instances, or empty the group and incur `group.initial.rebalance.delay.ms`.
    static void replace(Application application, Collection<String> former, int threads) {
        long untilMs = application.world().clock().nowMs() + JOIN_MS;
        try {
            // Do not wait in a streams group, which may reject the new members while the former ones are present.
            while (!application.asksForStreamsGroup() && application.world().clock().nowMs() < untilMs) {
                List<GroupDescription.Member> all = application.admin().groups().describe(application.id()).members();
                if (all.stream().noneMatch(each -> former.contains(each.id()))) return;
                long joined = all.stream().filter(each -> !former.contains(each.id())
                        && each.clientId().startsWith(application.clientId())).count();
                if (joined >= threads) break;
                Thread.sleep(CHECK_INTERVAL_MS);
            }
        } catch (Refused | Unreachable | InterruptedException failure) {
            LOG.debug("The members of {} are not known: {}", application.id(), failure.getMessage());
        }
        remove(application.admin(), application.id(), former);
    }

    static void remove(ClusterAdmin admin, String group, Collection<String> former) {
        try {
            admin.groups().remove(group, former);
        } catch (Refused | Unreachable failure) {
            LOG.warn("The group {} may wait for the sessions of earlier threads to expire: {}", group,
                    failure.getMessage());
        }
    }
}
