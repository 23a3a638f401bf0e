package moldau.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminRequest;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.KeyedResults;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeConfigsResponse;

/// Asks several brokers at once, so that one that is silent costs one short wait and hides only its own part.
public final class EachBroker {

    private static final long TIMEOUT_MS = 3_000;

    private EachBroker() {}

    /// Returns the responses that came in time, by the brokers' ids. Blocks.
    public static <V> SortedMap<Integer, V> ask(
            ClusterAdmin admin, Collection<Integer> brokers, IntFunction<AdminRequest<V>> requestOf) {
        var asked = new TreeMap<Integer, CompletableFuture<V>>();
        for (int broker : brokers) {
            unlessSilent(() -> asked.put(broker, requestOf.apply(broker).within(TIMEOUT_MS).sendTo(broker)));
        }
        long deadlineMs = admin.nowMs() + TIMEOUT_MS;
        var responses = new TreeMap<Integer, V>();
        asked.forEach((broker, answer) -> unlessSilent(() -> responses.put(broker, admin.await(answer, deadlineMs))));
        return responses;
    }

    /// Asks for what the brokers have observed, and follows each broker's pages to their end. A broker that falls
    /// silent in between is left out.
    ///
    /// @param next returns the request for the page after a response, or null if that was the last
    /// @throws Refused if the caller lacks a permission
    public static SortedMap<Integer, List<DescribeClusterResponse>> pages(ClusterAdmin admin,
            Collection<Integer> brokers, AdminRequest<DescribeClusterResponse> first,
            Function<DescribeClusterResponse, AdminRequest<DescribeClusterResponse>> next) {
        var pages = new TreeMap<Integer, List<DescribeClusterResponse>>();
        var open = new TreeMap<Integer, AdminRequest<DescribeClusterResponse>>();
        for (int each : brokers) open.put(each, first);
        while (!open.isEmpty()) {
            var responses = ask(admin, open.keySet(), open::get);
            pages.keySet().removeIf(each -> open.containsKey(each) && !responses.containsKey(each));
            open.clear();
            responses.forEach((broker, page) -> {
                Refused.check(page.errorCode(), "what broker " + broker + " has observed", page.errorMessage());
                pages.computeIfAbsent(broker, _ -> new ArrayList<>()).add(page);
                if (next.apply(page) instanceof AdminRequest<DescribeClusterResponse> more) open.put(broker, more);
            });
        }
        return pages;
    }

    /// Describes the settings of all running brokers, in the order of their ids. Unlike the other methods, it waits for
    /// the client's timeout, and keeps each broker's error.
    ///
    /// @param keys null for all settings
    public static KeyedResults<Integer, List<DescribeConfigsResponse.Config>> settings(ClusterAdmin admin,
            List<String> keys) {
        var brokers = admin.nodes().describe().brokers().stream().map(each -> each.brokerId()).sorted().toList();
        return admin.configs().describe(AdminConfigs.BROKER, brokers, keys).await();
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
