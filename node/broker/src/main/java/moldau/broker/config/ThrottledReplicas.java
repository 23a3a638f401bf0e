package moldau.broker.config;

import java.util.List;
import java.util.regex.Pattern;
import moldau.base.settings.Limit;
import moldau.wire.inventory.ThrottleList;

/// Lists of replicas to throttle: `*`, or `partition:broker` pairs.
enum ThrottledReplicas implements Limit {
    LEADER(ThrottleList.OF_LEADERS),
    FOLLOWER(ThrottleList.OF_FOLLOWERS);

    private static final Pattern PAIR = Pattern.compile("\\d+:\\d+");

    final String key;

    ThrottledReplicas(String key) {
        this.key = key;
    }

    @Override
    public String complaint(Object value) {
        List<?> items = (List<?>) value;
        if (items.equals(List.of("*"))) return "";
        for (Object item : items) {
            if (!PAIR.matcher((String) item).matches()) {
                return "List the replicas as partition:broker, such as 0:1,0:2, or give * for all";
            }
        }
        return "";
    }
}
