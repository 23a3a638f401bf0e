package moldau.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.backup.ClusterState.Acl;
import moldau.backup.ClusterState.User;
import org.junit.jupiter.api.Test;

/// What a restore writes into a cluster that is not empty.
final class StateChangesTest {
    private static Acl read(String user, String topic) {
        return new Acl(2, topic, 3, "User:" + user, "*", 3, 3);
    }

    private static User user(String name) {
        return new User(name, 2, 4096, "", "", "");
    }

    @Test
    void aRemovedUserGetsBackOnlyTheLeftAclsThatTheBackupHas() {
        var backup = new ClusterState(List.of(), List.of(), List.of(read("ann", "a"), read("bob", "a")),
                List.of(user("ann"), user("bob")), List.of());
        var now = new ClusterState(List.of(), List.of(), List.of(read("ann", "a"), read("bob", "a"), read("bob", "b")),
                List.of(user("ann")), List.of());

        assertEquals(List.of(read("bob", "a")), StateChanges.between(now, backup).keptAcls());
    }
}
