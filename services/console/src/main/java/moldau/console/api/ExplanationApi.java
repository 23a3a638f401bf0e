package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.http.CallerClients;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.records.json.PlainJson;
import moldau.status.explain.GroupExplanation;
import moldau.status.explain.GroupSample;
import moldau.status.explain.GroupSampler;

/// The console's route that says why a group does not move. That takes two samples at least ten seconds apart, for
/// which no request waits: a page asks again and again, and gets the latest result.
final class ExplanationApi {

    private static final int GROUPS_MAX = 8;
    /// After a longer pause, the earlier sample and the result are out of date.
    private static final long PAUSE_MS = 3 * GroupSampler.WINDOW_MS;
    private static final Map<String, Object> PENDING = Map.of("pending", true);

    private final CallerClients cluster;
    /// The group that was asked for longest ago comes first.
    private final LinkedHashMap<String, Watched> watched = new LinkedHashMap<>(GROUPS_MAX, 1, true);

    private final class Watched {
        private final GroupSampler sampler;
        private GroupSample last;
        /// Null before the first sample.
        private CompletableFuture<Map<String, Object>> sampling;
        private Map<String, Object> result = PENDING;
        private long sampledMs;

        Watched(String group) {
            sampler = new GroupSampler(group, cluster::recordTimes);
        }

        Map<String, Object> next(long nowMs) {
            if (sampling != null && !sampling.isDone()) return result;
            CompletableFuture<Map<String, Object>> done = sampling;
            if (done == null || nowMs - sampledMs > PAUSE_MS) {
                last = null;
                done = CompletableFuture.completedFuture(PENDING);
            }
            if (sampling == null || nowMs - sampledMs > GroupSampler.WINDOW_MS) {
                sampledMs = nowMs;
                sampling = CompletableFuture.supplyAsync(this::sample, Thread::startVirtualThread);
            }
            result = done.join();
            return result;
        }

        private Map<String, Object> sample() {
            GroupSample before = last;
            last = null;
            try {
                last = sampler.sample(cluster.admin());
            } catch (Refused | Unreachable | Refusal e) {
                return Map.of("unavailable", e.getMessage());
            }
            if (before == null) return PENDING;
            GroupExplanation found = GroupExplanation.of(before, last);
            if (!found.isWorthWatching()) return found.json();
            last = before;
            // A finding stays on the page while the next step of a slow consumer is awaited.
            return result.get("findings") instanceof List<?> shown && !shown.isEmpty() ? result : found.json();
        }
    }

    ExplanationApi(CallerClients cluster) {
        this.cluster = cluster;
    }

    void answerOn(Routes routes) {
        routes.get("/api/groups/{group}/explanation", explained(call -> {
            Map<String, Object> answer = latest(call.part("group"));
            call.json(json -> PlainJson.write(json, answer));
        }));
    }

    private synchronized Map<String, Object> latest(String group) {
        if (!watched.containsKey(group) && watched.size() == GROUPS_MAX) {
            // A group that is being sampled keeps its place, which limits the threads of one caller.
            var idle = watched.values().stream().filter(each -> each.sampling.isDone()).findFirst();
            if (idle.isEmpty()) return PENDING;
            watched.values().remove(idle.get());
        }
        return watched.computeIfAbsent(group, Watched::new).next(System.nanoTime() / 1_000_000);
    }
}
