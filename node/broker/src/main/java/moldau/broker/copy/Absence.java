package moldau.broker.copy;

import java.util.EnumSet;
import java.util.Set;
import moldau.broker.copy.CopyTable.Verdict;
import moldau.broker.copy.QuorumInquiry.Report;

/// Turns the quorum's reports about the node that last ran on this disk into the facts of the [CopyTable]. It keeps the
/// times, and decides nothing. No I/O.
final class Absence {
    /// A running node fetches three times in this span.
    static final long SILENCE_MS = 1_500;

    /// A process that has ended can have left one fetch on its way, which a leader notes when it comes and when it is
    /// answered.
    private static final int FETCHES_OF_RUNNING = 3;
    /// A leader converts the time of a fetch between two clocks, so the same fetch can be reported a little later.
    private static final long JITTER_MS = 100;

    /// What the starting node knows of itself.
    ///
    /// @param facts those that its disk and its settings give
    /// @param endOffset of its metadata log
    /// @param majority how many voters elect a leader
    record Disk(Set<CopyFact> facts, long endOffset, int majority) {}

    private final Disk disk;
    private final long restartMs;
    private final long fetchTimeoutMs;
    /// The facts that hold for good, once a report has shown them.
    private final Set<CopyFact> lasting = EnumSet.noneOf(CopyFact.class);
    /// Since then, the cluster has been there without any sign of the original.
    private long watchedSinceMs;
    /// Since then, every report has come from a leader that has not heard from the original.
    private long unheardSinceMs;
    private long lastFetchMs = -1;
    private int newFetches;
    /// Since then, every report has had a voter that follows a leader with this node's id. Null if the last had none.
    private Long followedSinceMs;

    /// @param restartMs how long an original may take to restart
    /// @param fetchTimeoutMs how long a voter may follow a leader that has ended
    Absence(Disk disk, long restartMs, long fetchTimeoutMs, long nowMs) {
        this.disk = disk;
        this.restartMs = Math.max(restartMs, SILENCE_MS);
        this.fetchTimeoutMs = fetchTimeoutMs;
        this.watchedSinceMs = nowMs;
        this.unheardSinceMs = nowMs;
        lasting.addAll(disk.facts);
        if (disk.endOffset == 0) lasting.add(CopyFact.UNUSED);
    }

    /// @param askedMs when the quorum was asked
    /// @param hasMoved false if the disk's last address is this node's, or leads to it
    Verdict judge(Report report, long askedMs, boolean hasMoved) {
        Set<CopyFact> facts = EnumSet.noneOf(CopyFact.class);
        if (hasMoved) facts.add(CopyFact.MOVED);
        if (!(report instanceof Report.Led led && led.bySelf())) followedSinceMs = null;
        if (!(report instanceof Report.Unheard)) unheardSinceMs = askedMs;
        long awayMs = askedMs - watchedSinceMs;
        switch (report) {
            case Report.Fetched it -> awayMs = fetched(it, awayMs, facts);
            case Report.Unheard _ -> note(facts, CopyFact.SILENT, askedMs - unheardSinceMs >= SILENCE_MS);
            case Report.Led it when it.bySelf() -> followed(askedMs, facts);
            case Report.Led _ -> facts.add(CopyFact.LEADER_OUT_OF_REACH);
            case Report.NoLeader it -> leaderless(it, facts);
        }
        note(facts, CopyFact.AWAY_FOR_AN_ELECTION, awayMs >= fetchTimeoutMs + SILENCE_MS);
        note(facts, CopyFact.AWAY_FOR_A_RESTART, awayMs >= restartMs);
        facts.addAll(lasting);
        Verdict verdict = CopyTable.decide(facts);
        if (verdict == Verdict.CLUSTER_DOWN) watchedSinceMs = askedMs;
        return verdict;
    }

    /// @return how long the original has been away
    private long fetched(Report.Fetched fetch, long watchedMs, Set<CopyFact> facts) {
        if (lastFetchMs >= 0 && fetch.atMs() > lastFetchMs + JITTER_MS) newFetches++;
        lastFetchMs = fetch.atMs();
        facts.add(CopyFact.FETCHED);
        note(facts, CopyFact.KEEPS_FETCHING, newFetches >= FETCHES_OF_RUNNING);
        note(facts, CopyFact.SILENT, fetch.agoMs() >= SILENCE_MS);
        // An empty log was deleted on purpose, to have it fetched again.
        note(lasting, CopyFact.BEHIND, disk.endOffset > 0 && fetch.endOffset() > disk.endOffset);
        // An original that has answered the last start may have been cut off from the leader for longer.
        return lasting.contains(CopyFact.KNOWN_COPY) ? Math.min(watchedMs, fetch.agoMs()) : fetch.agoMs();
    }

    private void followed(long askedMs, Set<CopyFact> facts) {
        if (followedSinceMs == null) followedSinceMs = askedMs;
        long followedMs = askedMs - followedSinceMs;
        if (followedMs >= fetchTimeoutMs + SILENCE_MS) {
            lasting.add(CopyFact.BEHIND);
            watchedSinceMs = askedMs;
        }
        facts.add(CopyFact.FOLLOWED);
        // The other voters may have a longer timeout than this node.
        note(facts, CopyFact.KEEPS_LEADING, followedMs >= Math.max(restartMs, 2 * fetchTimeoutMs + SILENCE_MS));
    }

    private void leaderless(Report.NoLeader report, Set<CopyFact> facts) {
        lasting.add(CopyFact.SAW_NO_LEADER);
        facts.add(CopyFact.NO_LEADER);
        note(facts, CopyFact.NO_VOTER_ANSWERS, !report.hasVoter());
        note(facts, CopyFact.VOTER_ELECTS, report.electing() > 0);
        note(facts, CopyFact.MAJORITY_ELECTS, report.electing() >= disk.majority);
    }

    static void note(Set<CopyFact> facts, CopyFact fact, boolean holds) {
        if (holds) facts.add(fact);
    }
}
