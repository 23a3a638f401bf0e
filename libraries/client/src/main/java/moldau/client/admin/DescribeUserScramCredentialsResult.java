package moldau.client.admin;

import java.util.List;
import java.util.Map;
import moldau.client.common.KafkaFuture;
import moldau.client.common.errors.ResourceNotFoundException;

/// The result of [Admin#describeUserScramCredentials].
public class DescribeUserScramCredentialsResult {
    private final KafkaFuture<Map<String, UserScramCredentialsDescription>> future;

    DescribeUserScramCredentialsResult(KafkaFuture<Map<String, UserScramCredentialsDescription>> future) {
        this.future = future;
    }

    /// Returns the credentials by user.
    public KafkaFuture<Map<String, UserScramCredentialsDescription>> all() {
        return future;
    }

    public KafkaFuture<List<String>> users() {
        return future.thenApply(all -> List.copyOf(all.keySet()));
    }

    /// Returns one user's credentials. The future fails with a `ResourceNotFoundException` if the user has none.
    public KafkaFuture<UserScramCredentialsDescription> description(String userName) {
        return future.thenApply(all -> {
            UserScramCredentialsDescription found = all.get(userName);
            if (found == null) throw new ResourceNotFoundException("User " + userName + " has no credentials");
            return found;
        });
    }
}
