package moldau.streams.engine.snapshot;

import java.io.IOException;
import java.util.Collection;
import java.util.UUID;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;

/// Lets the brokers decide whether one instance may have the stores of another. They take an offset commit for a
/// topic only from a user who may read that topic. So the caller commits a token for each changelog, and the instance
/// that has the stores looks whether the token is there.
public interface ReadProof {
    /// @throws Denied if the brokers do not let this instance do that
    void leave(TaskId task, Collection<TopicPartition> changelogs, String token) throws IOException;

    boolean isThere(TaskId task, Collection<TopicPartition> changelogs, String token) throws IOException;

    /// Removes the token, if this instance is allowed to.
    void remove(TaskId task);

    /// A token is valid for one connection. It names the caller, so that a third member cannot have it left by
    /// passing the challenge on to somebody who has the permission.
    ///
    /// @param caller the fingerprint of its [MemberCertificate]
    static String token(UUID challenge, String caller) {
        return challenge + " " + caller;
    }

    /// It is of no use to try again.
    final class Denied extends IOException {
        private static final long serialVersionUID = 1;

        public Denied(String message) {
            super(message);
        }
    }
}
