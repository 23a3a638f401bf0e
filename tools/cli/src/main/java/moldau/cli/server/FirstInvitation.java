package moldau.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import moldau.cli.local.NodeFolders;
import moldau.cli.local.SecretFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The invitation that a secure node gives by itself when `--listen` has just created it, so that a cluster of three
/// takes one command on each machine. It lives in the node's process, and ends with it.
///
/// @param address the `host:port` for `--join`
record FirstInvitation(String address, JoinToken token) {
    private static final Logger LOG = LoggerFactory.getLogger(FirstInvitation.class);

    static final Path FILE = Path.of(NodeFolders.SECURE, "join.token");
    static final int NODES = 2;
    static final Duration LIFE = Duration.ofHours(1);

    /// @return null if no port can be had, which leaves `moldau server invite`
    static FirstInvitation open() {
        var inviter = new Inviter(new SecureFolder());
        try {
            Invitations invitations = inviter.listen(inviter.freePort());
            JoinToken token = invitations.invite(LIFE, NODES);
            SecretFile.write(FILE, token.reveal() + "\n");
            Thread.ofPlatform().daemon().name("invitation").start(() -> serve(invitations, inviter));
            return new FirstInvitation(inviter.host() + ":" + invitations.port(), token);
        } catch (IOException e) {
            LOG.warn("No other node is invited: {}", e.getMessage());
            return null;
        }
    }

    private static void serve(Invitations invitations, Inviter inviter) {
        try (invitations) {
            invitations.serve(inviter::welcome, LOG::info);
        } catch (IOException e) {
            LOG.warn("The invitation of other nodes has ended early: {}", e.getMessage());
        }
        forget();
    }

    /// Deletes the token of an invitation that has ended, so that nobody tries it.
    static void forget() {
        try {
            Files.deleteIfExists(FILE);
        } catch (IOException e) {
            LOG.warn("{} is of no more use, but cannot be deleted: {}", FILE, e.getMessage());
        }
    }
}
