package moldau.broker.copy;

import static moldau.broker.copy.CopyFact.AWAY_FOR_AN_ELECTION;
import static moldau.broker.copy.CopyFact.AWAY_FOR_A_RESTART;
import static moldau.broker.copy.CopyFact.BEHIND;
import static moldau.broker.copy.CopyFact.FETCHED;
import static moldau.broker.copy.CopyFact.FOLLOWED;
import static moldau.broker.copy.CopyFact.KEEPS_FETCHING;
import static moldau.broker.copy.CopyFact.KEEPS_LEADING;
import static moldau.broker.copy.CopyFact.KNOWN_COPY;
import static moldau.broker.copy.CopyFact.LEADER_OUT_OF_REACH;
import static moldau.broker.copy.CopyFact.MAJORITY_ELECTS;
import static moldau.broker.copy.CopyFact.MEANT_FOR_OTHERS;
import static moldau.broker.copy.CopyFact.MOVED;
import static moldau.broker.copy.CopyFact.NEEDS_OTHERS;
import static moldau.broker.copy.CopyFact.NO_LEADER;
import static moldau.broker.copy.CopyFact.NO_VOTER_ANSWERS;
import static moldau.broker.copy.CopyFact.SAW_NO_LEADER;
import static moldau.broker.copy.CopyFact.SILENT;
import static moldau.broker.copy.CopyFact.STOPPED_CLEANLY;
import static moldau.broker.copy.CopyFact.UNUSED;
import static moldau.broker.copy.CopyFact.VOTER_ELECTS;

import java.util.List;
import java.util.Set;

/// Whether a starting node may take part in its cluster. A row has a [Verdict], and then the [CopyFact]s that lead to
/// it. The first row whose facts all hold decides, and the last one needs none.
///
/// The rule behind all rows: **a node gets in only when a running original would have shown itself, or could not have
/// a quorum.** An original that is restarting looks as if it were gone, so it gets time to return wherever there is a
/// sign that this disk is a copy.
enum CopyTable {
    ORIGINAL_FETCHES(Verdict.RUNNING, KEEPS_FETCHING),
    ORIGINAL_LEADS(Verdict.LEADING, KEEPS_LEADING),
    COPY_FOR_ANOTHER_CLUSTER(Verdict.STRAYED, MOVED, KNOWN_COPY, MEANT_FOR_OTHERS),
    /// This node may have been that leader a moment ago. Its followers would vote for nobody before they give it up.
    FORMER_LEADER(Verdict.MAY_RETURN, FOLLOWED),
    MOVED_AWAY_FROM_ALL(Verdict.CLUSTER_DOWN, MOVED, NEEDS_OTHERS, NO_VOTER_ANSWERS),
    ORIGINAL_IS_GONE(Verdict.GONE, AWAY_FOR_A_RESTART),

    ORIGINAL_WAS_FOUND(Verdict.MAY_RETURN, KNOWN_COPY),
    OLDER_DISK(Verdict.MAY_RETURN, BEHIND),
    FETCHES_HAVE_ENDED(Verdict.GONE, FETCHED, SILENT),
    FETCHED_LATELY(Verdict.MAY_RETURN, FETCHED),
    /// Until this node reaches that leader it can do nothing, and the quorum does not need it.
    NOBODY_CAN_TELL(Verdict.MAY_RETURN, LEADER_OUT_OF_REACH),

    MOVED_DURING_AN_ELECTION(Verdict.MAY_RETURN, MOVED, SAW_NO_LEADER),
    MOVED_AFTER_A_SHUTDOWN(Verdict.GONE, MOVED, STOPPED_CLEANLY, SILENT),
    OTHER_MOVE(Verdict.MAY_RETURN, MOVED),

    NEW_NODE(Verdict.GONE, UNUSED),
    /// The winner will tell whether the original fetches.
    OTHERS_WILL_ELECT(Verdict.MAY_RETURN, MAJORITY_ELECTS),
    /// With a running original, that voter would have a leader by now.
    ELECTION_NEEDS_THIS_NODE(Verdict.GONE, VOTER_ELECTS, AWAY_FOR_AN_ELECTION),
    ORIGINAL_MAY_BE_ELECTING(Verdict.MAY_RETURN, VOTER_ELECTS),
    COLD_START(Verdict.GONE, NO_LEADER),
    UNHEARD_BY_THE_LEADER(Verdict.GONE, SILENT),
    /// The leader may have been elected just now.
    NOT_YET_HEARD(Verdict.MAY_RETURN);

    private static final CopyTable[] ROWS = values();

    final Verdict verdict;
    private final List<CopyFact> needed;

    enum Verdict {
        GONE,
        RUNNING,
        /// The original is the active controller.
        LEADING,
        /// The disk is a copy, and has been given to a node of another cluster.
        STRAYED,
        MAY_RETURN,
        /// No controller answers. They may all be restarting, and this node could do nothing without them.
        CLUSTER_DOWN
    }

    CopyTable(Verdict verdict, CopyFact... needed) {
        this.verdict = verdict;
        this.needed = List.of(needed);
    }

    static Verdict decide(Set<CopyFact> facts) {
        CopyTable row = row(facts);
        assert row.verdict != Verdict.GONE || !mayAdmitCopy(facts) : row + " for " + facts;
        return row.verdict;
    }

    static CopyTable row(Set<CopyFact> facts) {
        for (CopyTable each : ROWS) if (facts.containsAll(each.needed)) return each;
        throw new AssertionError(facts);
    }

    /// The rule, stated without the order of the rows.
    private static boolean mayAdmitCopy(Set<CopyFact> facts) {
        if (facts.contains(KEEPS_FETCHING) || facts.contains(KEEPS_LEADING) || facts.contains(FOLLOWED)) return true;
        if (facts.contains(AWAY_FOR_A_RESTART)) return false;
        if (facts.contains(KNOWN_COPY) || facts.contains(BEHIND)) return true;
        boolean hasNoQuorum = facts.contains(NO_LEADER) && !facts.contains(MAJORITY_ELECTS)
                && (!facts.contains(VOTER_ELECTS) || facts.contains(AWAY_FOR_AN_ELECTION));
        boolean isInPlace = !facts.contains(MOVED) && !facts.contains(FETCHED);
        return !facts.contains(SILENT) && !(isInPlace && (hasNoQuorum || facts.contains(UNUSED)));
    }
}
