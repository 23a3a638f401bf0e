package moldau.client.admin;

import java.util.List;
import java.util.Map;
import moldau.client.common.KafkaFuture;
import moldau.client.common.errors.ResourceNotFoundException;

/// How users can log in.
public class DescribeUserScramCredentialsResult {
    private final KafkaFuture<Map<String, UserScramCredentialsDescription>> future;

    DescribeUserScramCredentialsResult(KafkaFuture<Map<String, UserScramCredentialsDescription>> future) {
        this.future = future;
    }

    /// By user.
    public KafkaFuture<Map<String, UserScramCredentialsDescription>> all() {
        return future;
    }

    public KafkaFuture<List<String>> users() {
        return future.thenApply(all -> List.copyOf(all.keySet()));
    }

    /// Fails with a ResourceNotFoundException if the user cannot log in.
    public KafkaFuture<UserScramCredentialsDescription> description(String userName) {
        return future.thenApply(all -> {
            UserScramCredentialsDescription found = all.get(userName);
            if (found == null) throw new ResourceNotFoundException("User " + userName + " has no credentials");
            return found;
        });
    }
}
