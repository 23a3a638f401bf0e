package moldau.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.BulkConfigs;
import moldau.client.engine.admin.KeyedResults;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Asks several brokers at once, so that one that is silent costs one short wait and hides only its own part.
public final class EachBroker {

    private static final long TIMEOUT_MS = 3_000;

    private EachBroker() {}

    /// Returns the responses that came in time, by the brokers' ids. Blocks.
    public static <A extends Response> SortedMap<Integer, A> ask(
            Admin admin, Map<Integer, ? extends Request> requests, Class<A> type) {
        Links links = admin.links();
        var asked = new TreeMap<Integer, CompletableFuture<Response>>();
        requests.forEach((broker, request) -> unlessSilent(
                () -> asked.put(broker, links.ask(links.broker(broker), request, Short.MAX_VALUE, TIMEOUT_MS))));
        long deadlineMs = links.nowMs() + TIMEOUT_MS;
        var responses = new TreeMap<Integer, A>();
        asked.forEach((broker, response) ->
                unlessSilent(() -> responses.put(broker, type.cast(links.await(response, deadlineMs)))));
        return responses;
    }

    /// Sends DescribeCluster requests, and follows each broker's pages to their end. A broker that falls silent in
    /// between is left out.
    ///
    /// @param next returns the request for the page after a response, or null if that was the last
    /// @throws Refused if the caller lacks a permission
    public static SortedMap<Integer, List<DescribeClusterResponse>> pages(Admin admin, Collection<Integer> brokers,
            DescribeClusterRequest first, Function<DescribeClusterResponse, DescribeClusterRequest> next) {
        var pages = new TreeMap<Integer, List<DescribeClusterResponse>>();
        var open = new TreeMap<Integer, DescribeClusterRequest>();
        for (int each : brokers) open.put(each, first);
        while (!open.isEmpty()) {
            var responses = ask(admin, open, DescribeClusterResponse.class);
            pages.keySet().removeIf(each -> open.containsKey(each) && !responses.containsKey(each));
            open.clear();
            responses.forEach((broker, page) -> {
                Refused.check(page.errorCode(), "what broker " + broker + " has observed", page.errorMessage());
                pages.computeIfAbsent(broker, _ -> new ArrayList<>()).add(page);
                if (next.apply(page) instanceof DescribeClusterRequest more) open.put(broker, more);
            });
        }
        return pages;
    }

    /// Describes the settings of all running brokers, in the order of their ids. Unlike the other methods, it waits for
    /// the client's timeout, and keeps each broker's error.
    ///
    /// @param keys null for all settings
    public static KeyedResults<Integer, List<DescribeConfigsResponse.Config>> settings(Admin admin, List<String> keys) {
        var brokers = admin.describeCluster().brokers().stream().map(each -> each.brokerId()).sorted().toList();
        return new BulkConfigs(admin.links()).describe(Admin.BROKER, brokers, keys).await();
    }

    private static void unlessSilent(Runnable step) {
        try {
            step.run();
        } catch (Unreachable e) {
            if (e.isInterruption()) throw e;
        } catch (Refused e) {
            if (e.code() != Errors.UNSUPPORTED_VERSION) throw e;
        }
    }
}
