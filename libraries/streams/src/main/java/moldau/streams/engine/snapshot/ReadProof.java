package moldau.streams.engine.snapshot;

import java.io.IOException;
import java.util.Collection;
import java.util.UUID;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;

/// Lets the brokers authorize one instance to copy another's stores. Brokers accept an offset commit only from a user
/// who may read the topic. So the requesting instance commits a token for each changelog, and the serving instance
/// checks that the token is there.
public interface ReadProof {
    /// Commits the token for each changelog.
    ///
    /// @throws Denied if this instance is not authorized
    void leave(TaskId task, Collection<TopicPartition> changelogs, String token) throws IOException;

    boolean isThere(TaskId task, Collection<TopicPartition> changelogs, String token) throws IOException;

    /// Removes the token, if this instance is allowed to.
    void remove(TaskId task);

    /// Builds a token that is valid for one connection. It names the requester, so that an unauthorized member cannot
    /// relay the challenge to an authorized one and have that member commit the token.
    ///
    /// @param caller the fingerprint of the requester's [MemberCertificate]
    static String token(UUID challenge, String caller) {
        return challenge + " " + caller;
    }

    /// An authorization failure, which retrying does not fix.
    final class Denied extends IOException {
        private static final long serialVersionUID = 1;

        public Denied(String message) {
            super(message);
        }
    }
}
