package moldau.status;

import java.util.Optional;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;
import moldau.wire.message.MetadataResponse;

/// What a person must know about a topic that has just been undeleted.
public final class UndeletedTopic {
    private UndeletedTopic() {}

    /// Waits until a broker shows the topic, and says what still keeps clients from using it.
    public static Optional<String> obstacle(ClusterAdmin admin, String name) {
        Wait wait = admin.waiting().upTo(admin.timeoutMs());
        do {
            if (admin.topics().find(name) instanceof MetadataResponse.Topic back) {
                return back.partitions().stream().allMatch(each -> each.leaderId() >= 0) ? Optional.empty()
                        : Optional.of("some partitions have no leader yet; start all their brokers, so that the most"
                                + " complete log is elected");
            }
        } while (wait.again());
        return Optional.of("the brokers do not show the topic yet");
    }
}
