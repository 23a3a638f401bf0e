package moldau.trials.contract;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Takes the cluster away for longer than the timeouts of the clients and `state.cleanup.delay.ms`.
final class StreamsOutages {
    private static final int TIMEOUT_MS = 2_000;
    private static final Duration OUTAGE = Duration.ofMillis(2 * TIMEOUT_MS + 500);

    private StreamsOutages() {}

    static void run(ContractRun run) throws InterruptedException {
        run.useOwnCluster();
        try (var application = new SpiedApplication(run, true)) {
            run.cluster().write(application.input, "a", "b");
            application.create().start();
            application.settle(2);
            application.close();
            application.settings.putAll(Map.of("default.api.timeout.ms", TIMEOUT_MS, "max.block.ms", TIMEOUT_MS,
                    "request.timeout.ms", TIMEOUT_MS - 200, "delivery.timeout.ms", TIMEOUT_MS));
            switch (run.choose("outage", List.of("at the start", "for good", "while idle", "with a record"))) {
                case "at the start" -> atTheStart(run, application);
                case "for good" -> forGood(run, application);
                case "while idle" -> whileIdle(run, application);
                default -> withRecord(run, application);
            }
            application.close();
            run.see("the last state", application.streams.state());
            run.see("stores after close", application.storesOnDisk());
        }
    }

    private static void atTheStart(ContractRun run, SpiedApplication application) throws InterruptedException {
        run.cluster().stop();
        // A streams group may say RUNNING before it has assigned anything, and timing would decide what is deleted.
        if (application.settings.get("group.protocol").equals("classic")) {
            application.settings.put("state.cleanup.delay.ms", 1_000);
        }
        Thread starter = Thread.ofPlatform().start(() -> start(run, application));
        Thread.sleep(OUTAGE);
        run.see("stores in the outage", application.storesOnDisk());
        run.cluster().start();
        starter.join();
        goOn(run, application, 3);
    }

    private static void start(ContractRun run, SpiedApplication application) {
        run.call("start without a cluster", () -> {
            application.create().start();
            return "ok";
        });
    }

    private static void forGood(ContractRun run, SpiedApplication application) throws InterruptedException {
        run.cluster().stop();
        application.settings.put("task.timeout.ms", run.choose("task.timeout.ms", List.of(0, 500)));
        start(run, application);
        Thread.sleep(OUTAGE);
        run.see("the state without a cluster", application.streams.state());
    }

    private static void whileIdle(ContractRun run, SpiedApplication application) throws InterruptedException {
        application.create().start();
        application.settle(2);
        run.cluster().stop();
        run.call("lags in the outage", () -> application.streams.allLocalStorePartitionLags().keySet());
        Thread.sleep(OUTAGE.minusMillis(TIMEOUT_MS));
        run.see("rows in the outage", application.keys(SpiedApplication.STORE));
        run.cluster().start();
        goOn(run, application, 3);
    }

    private static void withRecord(ContractRun run, SpiedApplication application) throws InterruptedException {
        var stopped = new CompletableFuture<Void>();
        application.replaceFailedThreads();
        boolean waits = run.chance("max.block.ms outlasts the outage");
        if (waits) application.settings.putAll(Map.of("max.block.ms", 60_000, "delivery.timeout.ms", 60_000));
        application.spy.trap("process c", stopped::join);
        run.cluster().write(application.input, "c");
        application.create().start();
        run.await("a record is being processed", () -> application.spy.calls.contains("process c"));
        run.cluster().stop();
        stopped.complete(null);
        Thread.sleep(OUTAGE);
        run.cluster().start();
        goOn(run, application, 4);
        if (waits) run.see("failed threads", application.failures.size());
    }

    private static void goOn(ContractRun run, SpiedApplication application, int count) {
        run.cluster().write(application.input, "z");
        application.settle(count);
        run.see("rows after the outage", application.keys(SpiedApplication.STORE));
        run.see("unlogged rows after the outage", application.keys(SpiedApplication.UNLOGGED));
    }
}
