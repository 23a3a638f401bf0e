package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Witness;
import moldau.client.TopicPartition;

/// The promises of the metadata quorum: who leads in an epoch is one and the same for everybody, and a
/// voter votes once in it, whatever befalls it (I43); what is committed is one sequence of batches, on
/// whatever disk it is read (I44), and it is on the platters of a majority (I45).
final class QuorumLedger implements Witness {
    private static final TopicPartition METADATA = new TopicPartition("__cluster_metadata", 0);
    private static final int NOBODY = -1;
    /// The epoch and the vote are within so many bytes of the beginning of `quorum-state`.
    private static final int ELECTION_BYTES = 256;

    private final Verdict verdict;
    private final Cluster cluster;
    private final Map<Long, Long> leaders = new TreeMap<>();
    private final Map<String, Long> votes = new TreeMap<>();
    private final Map<Integer, Platter> platters = new TreeMap<>();
    /// Before this offset majorities were looked at.
    private long majorityEnd;
    /// As [Copy#batches].
    private final TreeMap<Long, Copy.Stored> committed = new TreeMap<>();

    QuorumLedger(Verdict verdict, Cluster cluster) {
        this.verdict = verdict;
        this.cluster = cluster;
    }

    @Override
    public void saw(String what, Object subject, long a, long b) {
        switch (what) {
            case "quorumLeaderKnown" -> leads(a, b, (int) subject);
            case "voted" -> votes((int) subject, a, b);
            case "committedMetadata" -> commits((int) subject, a);
            default -> { }
        }
    }

    private void leads(long epoch, long leader, int by) {
        if (leader == NOBODY) return;
        Long before = leaders.putIfAbsent(epoch, leader);
        verdict.check(before == null || before == leader, "I43", "epoch " + epoch + " was led by "
                + before + ", and n" + by + " knows " + leader + " as its leader");
    }

    private void votes(int voter, long epoch, long candidate) {
        Long before = votes.putIfAbsent(voter + " in " + epoch, candidate);
        verdict.check(before == null || before == candidate, "I43", "n" + voter + " voted for "
                + before + " in epoch " + epoch + ", and then for " + candidate);
        // A second vote needs a crash within one election, which few seeds have, so the stored vote is checked too.
        String stored = storedElection(cluster.machine(voter));
        verdict.check(stored.contains("\"leaderEpoch\":" + epoch + ",\"votedId\":" + candidate + ","), "I43",
                "n" + voter + " voted for " + candidate + " in epoch " + epoch + ", but has flushed " + stored);
    }

    private static String storedElection(Machine voter) {
        var bytes = ByteBuffer.allocate(ELECTION_BYTES);
        voter.look(() -> {
            Machine.Home home = voter.home(METADATA, null);
            return home.disk().readPlatter(home.directory().child("quorum-state"), 0, bytes);
        });
        return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
    }

    private void commits(int id, long end) {
        Copy copy = Copy.read(cluster.machine(id), METADATA, null);
        if (!verdict.check(copy.end() >= end, "I44", "n" + id + " committed metadata up to "
                + end + " and has it up to " + copy.end())) return;
        for (var each : copy.batches().entrySet()) {
            long offset = each.getValue().baseOffset();
            if (offset >= end) break;
            var before = committed.ceilingEntry(offset);
            if (before != null && before.getValue().baseOffset() <= each.getKey() && !before.equals(each)) {
                verdict.broken("I44", "n" + id + " committed another batch at offset " + offset
                        + " than was committed before");
                return;
            }
            committed.put(each.getKey(), each.getValue());
        }
        var last = committed.ceilingEntry(end - 1);
        if (end > majorityEnd && last != null && last.getValue().baseOffset() < end) {
            isOfMajority(id, end, last.getValue().identity());
        }
    }

    private void isOfMajority(int id, long end, long batch) {
        majorityEnd = end;
        // The leader is the first to know: those that it counted.
        int[] voters = cluster.machine(id).voters().ids();
        int have = 0;
        for (int voter : voters) {
            Machine each = cluster.machine(voter);
            long found = platters.computeIfAbsent(each.id(),
                    _ -> new Platter(each, METADATA, null, true)).batch(end - 1);
            if (found == Platter.BEFORE || found == batch) have++;
        }
        verdict.check(have > voters.length / 2, "I45", "n" + id + " committed metadata up to " + end
                + ", and only " + have + " of " + voters.length + " voters have that on their platters");
    }
}
