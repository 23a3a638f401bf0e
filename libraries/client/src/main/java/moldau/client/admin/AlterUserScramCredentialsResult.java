package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// What became of the log-ins that were to be changed.
public class AlterUserScramCredentialsResult {
    private final Map<String, KafkaFuture<Void>> futures;

    /// @param futures by user
    public AlterUserScramCredentialsResult(Map<String, KafkaFuture<Void>> futures) {
        this.futures = futures;
    }

    /// By user.
    public Map<String, KafkaFuture<Void>> values() {
        return futures;
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }
}
