package moldau.analytics.demo;

import java.util.List;
import java.util.concurrent.TimeUnit;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Refused;
import moldau.client.net.Wait;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes over from the demo of an earlier release, which had other state stores. Its committed offsets and internal
/// topics are deleted, so that the stores are computed again from the page views, which stay as they are.
final class EarlierDemo {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierDemo.class);
    private static final String APPLICATION = AnalyticsDemo.TOPICS.application();
    private static final List<String> INTERNAL_TOPICS = List.of("all-repartition", "kinds-repartition",
            "counted-changelog", "present-changelog", "seen-changelog", "kinds-changelog");
    /// A little more than the session timeout, after which a demo that has stopped leaves its group.
    private static final int WAIT_SECONDS_MAX = 60;

    private EarlierDemo() {}

    static void takeOver(ClusterAdmin admin) {
        List<String> existing = admin.topics().list().stream().map(MetadataResponse.Topic::name).toList();
        List<String> obsolete = INTERNAL_TOPICS.stream().map(name -> APPLICATION + "-" + name)
                .filter(existing::contains).toList();
        if (obsolete.isEmpty()) return;
        // The topics are deleted last, so that the next start repeats an interrupted cleanup.
        deleteGroup(admin);
        obsolete.forEach(admin.topics()::delete);
    }

    private static void deleteGroup(ClusterAdmin admin) {
        Wait wait = admin.waiting().upTo(TimeUnit.SECONDS.toMillis(WAIT_SECONDS_MAX)).every(1_000);
        while (true) {
            try {
                admin.groups().delete(APPLICATION);
                return;
            } catch (Refused e) {
                if (e.code() == Errors.GROUP_ID_NOT_FOUND) return;
                if (e.code() != Errors.NON_EMPTY_GROUP || wait.isOver()) throw e;
                if (wait.pauses() == 0) LOG.warn("Waiting for the demo of an earlier release to leave its group");
                wait.pause();
            }
        }
    }
}
