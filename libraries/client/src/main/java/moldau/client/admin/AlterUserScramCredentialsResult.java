package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#alterUserScramCredentials].
public class AlterUserScramCredentialsResult {
    private final Map<String, KafkaFuture<Void>> futures;

    /// Creates a result from the future of each user.
    public AlterUserScramCredentialsResult(Map<String, KafkaFuture<Void>> futures) {
        this.futures = futures;
    }

    /// Returns the result of each user.
    public Map<String, KafkaFuture<Void>> values() {
        return futures;
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }
}
