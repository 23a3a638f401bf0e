package moldau.cli.quorum;

import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.local.NewVoter;
import moldau.client.engine.admin.AdminQuorum;
import moldau.wire.Uuid;

/// Adds a running controller to the quorum's voters. A controller that returns with a wiped disk has a new directory
/// id, so its old voter entry is removed first.
public final class VoterAdmission {
    private final AdminQuorum quorum;
    private final NewVoter voter;
    private final VoterRoll roll;
    /// The directory id of the current voter with the same node id; null if there is none.
    private final Uuid known;

    /// Reads the current voters with a DescribeQuorum request.
    public VoterAdmission(AdminQuorum quorum, NewVoter voter) {
        this.quorum = quorum;
        this.voter = voter;
        AdminQuorum.Status now = quorum.describe();
        this.roll = VoterRoll.of(now);
        this.known = now.partition().currentVoters().stream().filter(each -> each.replicaId() == voter.node())
                .map(each -> each.replicaDirectoryId()).findFirst().orElse(null);
    }

    /// Whether the controller is already a voter. Static voters (`controller.quorum.voters`) have a zero directory id.
    public boolean isDone() {
        return known != null && (known.isZero() || known.equals(voter.directory()));
    }

    private boolean replaces() {
        return known != null && !isDone();
    }

    String plan() {
        return "controller " + voter.node() + (replaces()
                ? " will replace its earlier registration as a voter, which had the directory id " + known
                : " will become a voter, one of " + (roll.voters() + 1));
    }

    /// @throws Failure if another node votes under the same id
    public void carryOut() {
        if (isDone()) return;
        if (replaces()) {
            if (!roll.silent().contains(voter.node())) {
                throw Failure.of(Exit.FAILED, "M-2022 CANNOT_JOIN",
                        "another running controller is a voter with node id " + voter.node())
                        .hint("if it has just stopped", "try again in a few seconds")
                        .hint("else", "give this controller a different node.id");
            }
            quorum.remove(voter.node(), known);
        }
        quorum.add(voter.node(), voter.directory(), voter.listeners());
    }
}
