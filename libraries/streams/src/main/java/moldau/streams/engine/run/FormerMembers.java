package moldau.streams.engine.run;

import java.util.Collection;
import java.util.List;
import moldau.client.Admin;
import moldau.client.GroupDescription;
import moldau.client.Refused;
import moldau.client.Unreachable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The members that a process was which has ended without a word to its group. The group would wait for them.
final class FormerMembers {
    private static final Logger LOG = LoggerFactory.getLogger(FormerMembers.class);
    private static final long JOIN_MS = 2_000;
    private static final long LOOK_MS = 25;

    private FormerMembers() {}

    /// Takes them out once the threads of this process have joined. Before that, others would be given their tasks, or
    /// the group would be empty and wait for `group.initial.rebalance.delay.ms`.
    static void replace(Application application, Collection<String> former, int threads) {
        long untilMs = application.world().clock().nowMs() + JOIN_MS;
        try {
            // A streams group has no room for the new ones while the former are there.
            while (!application.asksForStreamsGroup() && application.world().clock().nowMs() < untilMs) {
                List<GroupDescription.Member> all = application.admin().groups().describe(application.id()).members();
                if (all.stream().noneMatch(each -> former.contains(each.id()))) return;
                long joined = all.stream().filter(each -> !former.contains(each.id())
                        && each.clientId().startsWith(application.clientId())).count();
                if (joined >= threads) break;
                Thread.sleep(LOOK_MS);
            }
        } catch (Refused | Unreachable | InterruptedException failure) {
            LOG.debug("The members of {} are not known: {}", application.id(), failure.getMessage());
        }
        remove(application.admin(), application.id(), former);
    }

    static void remove(Admin admin, String group, Collection<String> former) {
        try {
            admin.groups().remove(group, former);
        } catch (Refused | Unreachable failure) {
            LOG.warn("The group {} may wait for the sessions of earlier threads to expire: {}", group,
                    failure.getMessage());
        }
    }
}
