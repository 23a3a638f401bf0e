package moldau.broker.mirror;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import moldau.base.Allowance;
import moldau.base.Loop;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorReport;

/// What the event loops of one broker share about mirrors: their status, and their throttles. Any thread may use it.
public final class MirrorBoard {
    private static final Metric LAG = metric("Lag", "Offsets that the source has and the mirrored partition lacks");
    private static final Metric LAG_SECONDS = metric(
            "LagSeconds", "Seconds since the mirrored partition last had everything that the source had");
    private static final Metric STOPPED = metric("Stopped", "1 if the mirrored partition needs an operator");

    private final Map<Integer, List<MirrorProgress>> byLoop = new ConcurrentSkipListMap<>();
    private volatile List<MirrorReport.Note> notes = List.of();
    private volatile List<MirrorReport.Step> steps = List.of();
    private volatile Map<String, String> registries = Map.of();
    private final Map<String, Allowance> throttles = new HashMap<>();
    private volatile SchemaImporter importer = (_, _) -> CompletableFuture.failedFuture(
            new IllegalStateException("this broker has no schema registry"));

    /// Imports schemas from the source's registry. It is supplied from outside, because the registry is not part of the
    /// broker.
    public interface SchemaImporter {
        /// Must not block. The message of a failure is shown to the operator.
        ///
        /// @param follows see [AccessScope#follows]
        CompletableFuture<?> importFrom(String url, Predicate<String> follows);
    }

    public void importSchemasBy(SchemaImporter lent) {
        importer = lent;
    }

    /// Imports schemas, and completes on `loop`.
    CompletableFuture<Void> importSchemas(String url, Predicate<String> follows, Loop loop) {
        var done = new CompletableFuture<Void>();
        importer.importFrom(url, follows).whenComplete((_, failure) -> loop.insist(() -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause == null) done.complete(null);
            else done.completeExceptionally(new MirrorFailure("cannot import schemas: " + cause.getMessage()));
        }));
        return done;
    }

    private static Metric metric(String name, String help) {
        return Metric.gauge("moldau.server", "Mirror", name, help);
    }

    void post(int loop, List<MirrorProgress> partitions) {
        byLoop.put(loop, partitions);
    }

    void post(List<MirrorReport.Note> allNotes, List<MirrorReport.Step> allSteps) {
        notes = allNotes;
        steps = allSteps;
    }

    void postRegistries(Collection<MirrorDefinition> mirrors) {
        var addresses = new TreeMap<String, String>();
        for (MirrorDefinition each : mirrors) each.registryAddress().ifPresent(it -> addresses.put(each.name(), it));
        registries = addresses;
    }

    public MirrorReport report() {
        return new MirrorReport(byLoop.values().stream().flatMap(List::stream).toList(), notes, registries, steps);
    }

    public void tell(Readings to) {
        for (MirrorProgress each : report().partitions()) {
            String[] tags = {"mirror", each.mirror(), "topic", each.topic(), "partition", "" + each.partition()};
            if (each.lag() >= 0) to.value(LAG, each.lag(), tags);
            if (each.lagMs() >= 0) to.value(LAG_SECONDS, each.lagMs() / 1000.0, tags);
            to.value(STOPPED, each.state() == MirrorProgress.State.STOPPED, tags);
        }
    }

    /// Counts fetched bytes against the mirror's throttle.
    ///
    /// @return whether the mirror may fetch more now
    synchronized boolean charge(MirrorDefinition mirror, long bytes, long nowNanos) {
        if (mirror.bytesPerSecond() == 0) return true;
        Allowance allowance = throttles.computeIfAbsent(
                mirror.name(), _ -> Allowance.empty(mirror.bytesPerSecond(), 1, nowNanos));
        allowance.limit(mirror.bytesPerSecond(), nowNanos);
        return allowance.take(bytes, nowNanos) >= 0;
    }

    synchronized void keepThrottles(Set<String> mirrors) {
        throttles.keySet().retainAll(mirrors);
    }
}
