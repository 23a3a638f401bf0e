package moldau.client.net;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Saturating;
import moldau.client.net.WatchedLink.Call;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Asks other brokers about the [BrokerRole]s of overdue requests, and gives up the requests whose role has moved. A
/// broker that is only slow keeps its requests.
///
/// The cost is bounded for the whole client: a question is asked once for all connections, never while it is still
/// unanswered, and ever more rarely as the wait goes on. On the event loop.
final class OverdueWatch {
    /// A broker that is cut off goes on naming the old leaders, so the next is asked after this many rounds.
    private static final int ROUNDS_PER_BROKER = 4;
    private static final long PAUSE_MS_MAX = 2_000;

    private final Links links;
    private final Collection<WatchedLink> all;
    private final Set<Request> unansweredQuestions = new HashSet<>();
    private Loop.Timer timer;
    private long timerNanos = WatchedLink.NEVER;
    private long lastRoundNanos = Long.MIN_VALUE;
    /// The counter that selects the broker to ask. It starts at random, so that the clients of an unresponsive broker
    /// spread over the others.
    private long rounds = -1;

    /// @param all a view of the client's connections
    OverdueWatch(Links links, Collection<WatchedLink> all) {
        this.links = links;
        this.all = all;
    }

    /// Schedules a check for a connection that has a request to a leader or coordinator in flight.
    void watch(WatchedLink link) {
        long atNanos = roundNanos(link, links.nowNanos());
        if (atNanos >= timerNanos) return;
        if (timer != null) timer.cancel();
        timerNanos = atNanos;
        timer = links.loop().at(atNanos, this::checkOverdue);
    }

    /// Returns when to check next whether the connection's broker has lost its roles. A closed connection is checked
    /// before its requests are overdue, because a cluster replaces a dead broker within a fraction of a second.
    private long roundNanos(WatchedLink link, long nowNanos) {
        long overdueNanos = link.overdueNanos();
        if (overdueNanos == WatchedLink.NEVER) return overdueNanos;
        boolean isBroken = isBroken(link);
        // A response can move the overdue time forward, but never to less than the minimum wait from now.
        if (!isBroken && overdueNanos > nowNanos) {
            return Math.min(overdueNanos, nowNanos + WatchedLink.PATIENCE_NANOS_MIN);
        }
        long sinceNanos = isBroken ? link.brokenNanos() : link.expectedNanos();
        long waitedMs = lastRoundNanos < sinceNanos ? 0 : (lastRoundNanos - sinceNanos) / 1_000_000;
        long pauseMs = Math.min(SearchPace.pauseMsAfter(waitedMs), PAUSE_MS_MAX);
        return Saturating.plus(Math.max(lastRoundNanos, sinceNanos), Saturating.nanos(pauseMs));
    }

    private boolean isBroken(WatchedLink link) {
        return links.searchesEagerly() && link.brokenNanos() != WatchedLink.NEVER;
    }

    private void checkOverdue() {
        timer = null;
        timerNanos = WatchedLink.NEVER;
        long nowNanos = links.nowNanos();
        List<WatchedLink> watched = all.stream().filter(each -> !each.movable().isEmpty()).toList();
        if (watched.stream().anyMatch(each -> roundNanos(each, nowNanos) <= nowNanos)) {
            lastRoundNanos = nowNanos;
            queryOtherBrokers(
                    watched.stream().filter(each -> isBroken(each) || each.overdueNanos() <= nowNanos).toList());
        }
        watched.forEach(this::watch);
    }

    private void queryOtherBrokers(List<WatchedLink> overdue) {
        Map<Request, List<Call>> byQuestion = new LinkedHashMap<>();
        for (WatchedLink link : overdue) {
            for (Call each : link.movable()) {
                byQuestion.computeIfAbsent(each.role.question().get(), _ -> new ArrayList<>()).add(each);
            }
        }
        List<Endpoint> witnesses = witnesses();
        byQuestion.forEach((question, calls) -> {
            boolean hasNoOther = witnesses.stream().allMatch(calls.getFirst().role.at()::equals);
            if (hasNoOther || !unansweredQuestions.add(question)) return;
            FirstAnswer.hurried(links, question, witnesses).whenComplete((first, failure) -> {
                unansweredQuestions.remove(question);
                if (failure == null) failMovedRequests(calls, first.response());
            });
        });
    }

    /// A bootstrap server comes last, because it may be the silent broker under another name.
    private List<Endpoint> witnesses() {
        rounds = rounds < 0 ? links.random().below(Integer.MAX_VALUE) : rounds + 1;
        var witnesses = new ArrayList<>(links.entrances().ofBrokers());
        if (!witnesses.isEmpty()) Collections.rotate(witnesses, (int) (rounds / ROUNDS_PER_BROKER % witnesses.size()));
        for (Endpoint each : links.entrances().all()) if (!witnesses.contains(each)) witnesses.add(each);
        return witnesses;
    }

    /// Fails the requests whose leader or coordinator has moved. All are tested first, because failing one changes its
    /// caller's state.
    private static void failMovedRequests(List<Call> calls, Response response) {
        calls.stream().filter(each -> each.role.hasMoved().test(response)).toList().forEach(Call::giveUp);
    }
}
