package moldau.cli.quorum;

import moldau.cli.local.NewVoter;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.client.Quorum;
import moldau.wire.Uuid;

/// What it takes for a controller that runs to become a voter. One that comes back with an emptied disk has another
/// directory, and its former self has to leave first.
public final class VoterAdmission {
    private final Quorum quorum;
    private final NewVoter voter;
    private final VoterRoll roll;
    /// With which a voter of the same id is known; null if there is none.
    private final Uuid known;

    /// Asks the cluster how things stand.
    public VoterAdmission(Quorum quorum, NewVoter voter) {
        this.quorum = quorum;
        this.voter = voter;
        Quorum.Status now = quorum.describe();
        this.roll = VoterRoll.of(now);
        this.known = now.partition().currentVoters().stream().filter(each -> each.replicaId() == voter.node())
                .map(each -> each.replicaDirectoryId()).findFirst().orElse(null);
    }

    /// Voters of `controller.quorum.voters` are known without a directory.
    public boolean isDone() {
        return known != null && (known.isZero() || known.equals(voter.directory()));
    }

    public boolean replaces() {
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
