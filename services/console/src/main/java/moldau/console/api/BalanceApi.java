package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import moldau.balance.BalanceStatus;
import moldau.balance.PastMove;
import moldau.balance.plan.PlannedMove;
import moldau.http.CallerClients;
import moldau.http.Routes;

/// What the balancer moves or would move, why, and how long that takes; what it has moved; and the stray logs.
final class BalanceApi {
    private static final int HISTORY_MAX = 100;

    private final CallerClients cluster;
    private final NodeMemory memory;

    BalanceApi(CallerClients cluster, NodeMemory memory) {
        this.cluster = cluster;
        this.memory = memory;
    }

    void answerOn(Routes routes) {
        routes.get("/api/balance", explained(call -> SmallAnswer.send(call, status())));
    }

    private Map<String, Object> status() {
        if (!cluster.mayDescribe()) return Map.of("denied", CallerClients.NEEDS_DESCRIBE);
        BalanceStatus status = memory.balancer().get();
        if (status == null) return Map.of("state", memory.history() == null ? "absent" : "unknown");
        BalanceStatus.Work work = status.work();
        var answer = new HashMap<String, Object>(Map.of("mode", status.mode().name().toLowerCase(Locale.ROOT),
                "state", status.state().word(), "summary", status.summary(), "problems", status.problems(),
                "running", work.running(), "waiting", work.waiting(), "bytes", work.bytesLeft(),
                "seconds", work.secondsLeft(),
                "moves", work.rows().stream().map(each -> {
                    Map<String, Object> row = describe(each.move());
                    row.put("copied", each.copiedBytes());
                    return row;
                }).toList()));
        if (status.history() != null) {
            answer.put("history", status.history().stream().limit(HISTORY_MAX).map(BalanceApi::describePast).toList());
            answer.put("historyInAll", status.history().size());
        }
        if (status.strays() != null) {
            answer.put("strays", status.strays().stream().map(each -> Map.of("broker", each.broker(),
                    "directory", each.directory(), "logs", each.logs(), "bytes", each.bytes())).toList());
        }
        return answer;
    }

    private static Map<String, Object> describePast(PastMove past) {
        Map<String, Object> row = describe(past.move());
        row.remove("bytes");
        row.putAll(Map.of("at", past.atMs(), "by", past.who(), "outcome", past.outcome().word()));
        return row;
    }

    static Map<String, Object> describe(PlannedMove move) {
        var row = new HashMap<String, Object>(Map.of("topic", move.partition().topic(),
                "partition", move.partition().partition(), "from", move.from(), "to", move.to(),
                "reason", move.reason().words(), "bytes", Math.max(-1, move.bytes() * move.copies())));
        if (move.inside() != null) row.put("directory", move.inside().directory());
        return row;
    }
}
