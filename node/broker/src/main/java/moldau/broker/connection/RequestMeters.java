package moldau.broker.connection;

import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.wire.Errors;
import moldau.wire.message.Api;

/// One event loop's request metrics. They are written on that loop, and may be read on any thread.
public final class RequestMeters {
    private static final String NETWORK = "kafka.network";
    private static final String REQUESTS = "RequestMetrics";
    private static final Metric COUNT = Metric.meter(
            NETWORK, REQUESTS, "RequestsPerSec", "Requests by API and version");
    private static final Metric ERRORS = Metric.meter(
            NETWORK, REQUESTS, "ErrorsPerSec", "Error codes in responses by API; NONE counts successes");
    private static final Metric QUEUE = times(
            "RequestQueueTimeMs", "Time that a request waited between being read and being processed");
    private static final Metric LOCAL = times(
            "LocalTimeMs", "Time spent processing a request on this node");
    private static final Metric REMOTE = times(
            "RemoteTimeMs", "Time that a request waited for replicas, new records or the controller");
    private static final Metric TURN = times(
            "ResponseQueueTimeMs", "Time that a response waited for earlier responses to the same client");
    private static final Metric SENDING = times(
            "ResponseSendTimeMs", "Time spent writing a response to the socket");
    private static final Metric TOTAL = times(
            "TotalTimeMs", "Time from reading a request to sending the last byte of its response");
    private static final Metric THROTTLE = times(
            "ThrottleTimeMs", "Time for which a client was throttled by a quota");
    private static final Metric BYTES = new Metric(
            NETWORK, REQUESTS, "RequestBytes", Metric.Kind.HISTOGRAM, "Size of a request, in bytes");
    /// The slot for follower fetches, above all API keys. They are counted apart from consumer fetches.
    private static final int BY_FOLLOWER = Byte.MAX_VALUE + 1;

    private final ApiMeters[] apis = new ApiMeters[BY_FOLLOWER + 1];

    private static Metric times(String name, String help) {
        return Metric.times(NETWORK, REQUESTS, name, help);
    }

    /// @param byFollower whether it is a fetch of a replica
    ApiMeters of(Api api, boolean byFollower) {
        int place = byFollower ? BY_FOLLOWER : api.key();
        ApiMeters known = apis[place];
        return known != null ? known : begin(api, place);
    }

    private ApiMeters begin(Api api, int place) {
        String name = api != Api.FETCH ? api.apiName() : place == BY_FOLLOWER ? "FetchFollower" : "FetchConsumer";
        apis[place] = new ApiMeters(name, api.versionMin(), api.versionMaxUnstable());
        return apis[place];
    }

    public void tell(Readings to) {
        for (ApiMeters each : apis) {
            if (each == null) continue;
            reportApi(to, each, each.name);
            // Kafka reports each fetch twice: as FetchConsumer or FetchFollower, and as Fetch.
            boolean isFetch = each == apis[Api.FETCH.key()] || each == apis[BY_FOLLOWER];
            if (isFetch) reportApi(to, each, Api.FETCH.apiName());
            String plain = isFetch ? Api.FETCH.apiName() : each.name;
            for (int i = 0; i < each.errors.length; i++) {
                if (each.errors[i] == 0) continue;
                to.count(ERRORS, each.errors[i], "request", plain, "error", Errors.name((short) (i - 1)));
            }
        }
    }

    private static void reportApi(Readings to, ApiMeters of, String name) {
        for (int i = 0; i < of.byVersion.length; i++) {
            if (of.byVersion[i] == 0) continue;
            to.count(COUNT, of.byVersion[i], "request", name, "version", Integer.toString(of.firstVersion + i));
        }
        to.spread(BYTES, of.bytes, "request", name);
        to.spread(QUEUE, of.queue, "request", name);
        to.spread(LOCAL, of.local, "request", name);
        to.spread(REMOTE, of.remote, "request", name);
        to.spread(TURN, of.turn, "request", name);
        to.spread(SENDING, of.sending, "request", name);
        to.spread(TOTAL, of.total, "request", name);
        to.spread(THROTTLE, of.throttle, "request", name);
    }
}
