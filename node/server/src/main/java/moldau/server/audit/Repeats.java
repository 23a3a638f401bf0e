package moldau.server.audit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.base.audit.Actor;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;

/// Keeps a client that retries in a loop from pushing everything else out of the audit log. Of failures that are
/// alike, the first few in each minute have entries, and the rest share one that says how many they were. The same
/// goes, in each hour, for commits from outside a group, which is how mirrors and some consumers commit all day,
/// and for the logins and first uses of a client that keeps reconnecting.
final class Repeats {
    static final int SINGLE_MAX = 10;
    static final long PERIOD_MS = 60_000;
    private static final long HOUR_MS = 3_600_000;
    /// The memory limit of a [Tally] per period. Beyond it, entries are written singly.
    private static final int BYTES_MAX = 4 << 20;
    /// The most distinct failures that are tracked per address, because an unauthenticated client can invent any number
    /// of names.
    private static final int KINDS_OF_ADDRESS_MAX = 10;
    private static final Set<String> COMMITS = Set.of("OffsetCommit", "AlterShareGroupOffsets");
    private static final Set<Activity> OF_CONNECTIONS = Set.of(Activity.LOGIN, Activity.READ, Activity.WRITE);
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    /// Its callers are programs, many of which open a connection for each request.
    private static final String REST_PROXY = "rest-proxy";

    private static final class Seen {
        long count;
        TimedEntry last;
    }

    /// The entries of one period, by their kinds.
    private static final class Tally {
        final Map<Object, Seen> seen = new LinkedHashMap<>();
        final Map<String, Integer> kindsOfAddresses = new HashMap<>();
        final long periodMs;
        final int singleMax;
        long periodEndMs = Long.MIN_VALUE;
        long bytes;

        Tally(long periodMs, int singleMax) {
            this.singleMax = singleMax;
            this.periodMs = periodMs;
        }

        boolean admits(Object kind, TimedEntry timed) {
            Seen it = seen.get(kind);
            long more = AuditLog.bytes(timed.entry()) - (it == null ? 0 : AuditLog.bytes(it.last.entry()));
            if (bytes + more > BYTES_MAX) return true;
            bytes += more;
            if (it == null) it = seen.computeIfAbsent(kind, _ -> new Seen());
            it.last = timed;
            return ++it.count <= singleMax;
        }

        void drainIfDue(long nowMs, List<TimedEntry> to) {
            if (nowMs < periodEndMs) return;
            periodEndMs = nowMs + periodMs;
            drain(to);
        }

        void drain(List<TimedEntry> to) {
            for (Seen each : seen.values()) {
                if (each.count <= singleMax) continue;
                to.add(new TimedEntry(each.last.entry(), each.last.wallMs(), each.count - singleMax));
            }
            seen.clear();
            kindsOfAddresses.clear();
            bytes = 0;
        }
    }

    private final Tally failures = new Tally(PERIOD_MS, SINGLE_MAX);
    private final Tally commits = new Tally(HOUR_MS, SINGLE_MAX);
    private final Tally connections = new Tally(HOUR_MS, SINGLE_MAX);
    private final Tally restCalls = new Tally(HOUR_MS, 1);
    private final List<Tally> tallies = List.of(commits, connections, restCalls, failures);

    /// @return whether the entry is to be written by itself
    boolean admits(TimedEntry timed) {
        AuditEntry it = timed.entry();
        if (isUnauthenticatedDenial(it)) return admitsUnauthenticated(timed);
        if (COMMITS.contains(it.operation())) {
            return commits.admits(List.of(it.actor(), it.operation(), it.resource().name(),
                    it.resource().details().getOrDefault("topic", ""), it.outcome()), timed);
        }
        if (it.outcome().status() != Outcome.Status.SUCCESS) return failures.admits(it, timed);
        if (!OF_CONNECTIONS.contains(it.activity())) return true;
        Actor who = it.actor();
        // Clients number their ids, as in producer-17.
        List<?> kind = List.of(who.principal(), who.address(), who.service(), who.listener(),
                NUMBER.matcher(who.client()).replaceAll(""), it.operation(), it.resource());
        return (who.service().equals(REST_PROXY) ? restCalls : connections).admits(kind, timed);
    }

    private static boolean isUnauthenticatedDenial(AuditEntry it) {
        return it.outcome().status() == Outcome.Status.DENIED
                && (it.activity() == Activity.LOGIN || it.actor().principal().isEmpty());
    }

    private boolean admitsUnauthenticated(TimedEntry timed) {
        AuditEntry it = timed.entry();
        String address = it.actor().address();
        if (failures.seen.containsKey(it)) return failures.admits(it, timed);
        if (failures.kindsOfAddresses.getOrDefault(address, 0) < KINDS_OF_ADDRESS_MAX) {
            boolean isAdmitted = failures.admits(it, timed);
            if (failures.seen.containsKey(it)) failures.kindsOfAddresses.merge(address, 1, Integer::sum);
            return isAdmitted;
        }
        var others = new AuditEntry(new Actor("", address, it.actor().service(), it.actor().listener(), ""),
                it.activity(), "various", Resource.CLUSTER, Outcome.denied("further refusals of this address"));
        return failures.admits(others, new TimedEntry(others, timed.wallMs(), 1));
    }

    /// Returns the entries that stand for several, if a period has ended.
    ///
    /// @param nowMs monotonic
    List<TimedEntry> due(long nowMs) {
        var all = new ArrayList<TimedEntry>();
        tallies.forEach(each -> each.drainIfDue(nowMs, all));
        return all;
    }

    List<TimedEntry> drain() {
        var all = new ArrayList<TimedEntry>();
        tallies.forEach(each -> each.drain(all));
        return all;
    }
}
