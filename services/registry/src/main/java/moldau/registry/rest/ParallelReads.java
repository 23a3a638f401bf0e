package moldau.registry.rest;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import moldau.client.net.Wait;
import moldau.records.subject.RegistryError;

/// Makes many reads of a registry at once, where its API has no request for all of them.
final class ParallelReads {
    /// The registry must still have threads left for its serializers.
    private static final int AT_ONCE = 16;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final long THROTTLED_MS_MAX = 60_000;
    private static final long PAUSE_MS = 250;
    private static final long PAUSE_MS_MAX = 4_000;

    private ParallelReads() {}

    /// Returns the result for each item, in their order. It blocks, and a failure ends it.
    static <A, B> Map<A, B> of(RegistryClient client, Collection<A> items, BiFunction<RegistryClient, A, B> read) {
        var patient = new RegistryClient(request -> unthrottled(client.registry(), request));
        ExecutorService threads =
                Executors.newFixedThreadPool(AT_ONCE, Thread.ofPlatform().name("registry-read").daemon().factory());
        try {
            var asked = new LinkedHashMap<A, Future<B>>();
            for (A each : items) asked.put(each, threads.submit(() -> read.apply(patient, each)));
            var results = new LinkedHashMap<A, B>();
            for (var each : asked.entrySet()) results.put(each.getKey(), each.getValue().get());
            return results;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) throw error;
            throw (RuntimeException) e.getCause();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RegistryError(RegistryError.TIMED_OUT, "reading the registry was interrupted");
        } finally {
            threads.shutdownNow();
        }
    }

    /// Hosted registries limit the requests per second, and reads in parallel reach that limit.
    private static RestResponse unthrottled(Registry registry, RestRequest request) {
        Wait wait = Wait.inRealTime().upTo(THROTTLED_MS_MAX).every(PAUSE_MS).doublingTo(PAUSE_MS_MAX);
        while (true) {
            RestResponse response = registry.ask(request);
            if (response.status() != TOO_MANY_REQUESTS || !wait.again()) return response;
        }
    }
}
