package moldau.trials.contract;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KafkaStreams.State;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsMetadata;
import org.apache.kafka.streams.ThreadMetadata;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.StateQueryRequest;
import org.apache.kafka.streams.query.StateQueryResult;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;

/// Makes every public call of `KafkaStreams` in every state, from the program's thread and from its callbacks.
final class StreamsStates {
    /// Calls that change a living instance. They are made at chosen moments, and all of them once it is ending.
    /// A second `start()` leaves an instance of Apache's in `REBALANCING` for good.
    private static final String CHANGING = "(start|close|addStreamThread|removeStreamThread)\\(.*";

    private final ContractRun run;
    private final SpiedApplication application;
    private final Set<State> heard = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> hookEnded = new CompletableFuture<>();
    private KafkaStreams streams;

    StreamsStates(ContractRun run) {
        this.run = run;
        this.application = new SpiedApplication(run, run.chance("disk"));
        application.settings.put("application.server", run.choose("server", List.of("", "127.0.0.1:1", "127.0.0.1:1")));
    }

    void run() {
        try (application) {
            streams = application.create();
            callAll("CREATED", "(start|close|set).*");
            streams.setStateListener(this::onChange);
            String end = run.choose("end", List.of("close", "close", "fail", "fail", "close inside", "never start"));
            if (!end.equals("never start")) work();
            if (end.equals("fail")) fail();
            else if (end.equals("close inside")) closeInside();
            else streams.close(Duration.ZERO);
            run.await("the shutdown hook has ended", hookEnded::isDone);
            run.see("states", new TreeSet<>(heard));
            callAll(streams.state().name(), "");
            run.see("stores after cleanUp", application.storesOnDisk());
        }
    }

    private void work() {
        run.cluster().write(application.input, "a");
        streams.start();
        application.settle(1);
        if (!application.settings.get("application.server").equals("")) {
            run.await("the host is known", () -> !streams.streamsMetadataForStore(SpiedApplication.STORE).isEmpty());
        }
        run.see("a running instance keeps the process alive", run.keepsProcessAlive());
        callAll("RUNNING", CHANGING);
        application.spy.trap("process b", () -> callAll("a processor", CHANGING));
        run.cluster().write(application.input, "b");
        application.settle(2);
    }

    private void fail() {
        application.spy.trap("uncaught", () -> callAll("the uncaught exception handler", CHANGING));
        application.spy.trap("process c", () -> {
            throw new IllegalStateException("planned");
        });
        run.cluster().write(application.input, "c");
    }

    private void closeInside() {
        application.spy.trap("process c", () -> call("a processor", "close(Duration)", SpiedApplication.STORE));
        run.cluster().write(application.input, "c");
    }

    private void onChange(State now, State before) {
        if (!now.isRunningOrRebalancing()) run.see("the state before " + now, before);
        // A streams group may say RUNNING before it has assigned anything.
        boolean isVague = now == State.RUNNING && application.settings.get("group.protocol").equals("streams");
        if (!heard.add(now) || isVague) return;
        callAll("the listener of " + now, now.isRunningOrRebalancing() ? CHANGING : "close\\(\\)|cleanUp.*");
        if (now.hasCompletedShutdown()) exit();
    }

    /// Does what `System.exit` does: it starts the shutdown hook, and waits for it.
    private void exit() {
        Thread.ofPlatform().start(() -> {
            streams.close();
            hookEnded.complete(null);
        });
        hookEnded.join();
    }

    private void callAll(String where, String except) {
        for (String call : PublicCalls.of(KafkaStreams.class)) {
            if (call.matches(except)) continue;
            if (call.matches("(query|store|streamsMetadataForStore).*")) {
                call(where, call, SpiedApplication.STORE);
                call(where, call, application.hasGlobalStore ? SpiedApplication.GLOBAL : "unknown");
            } else {
                call(where, call, "");
            }
        }
    }

    private void call(String where, String call, String store) {
        run.call((where + ", " + call + " " + store).strip(),
                () -> describe(PublicCalls.invoke(KafkaStreams.class, streams, call, type -> argument(type, store))));
    }

    @SuppressWarnings("deprecation")
    private static Object argument(String type, String store) {
        Duration brief = Duration.ofMillis(20);
        return switch (type) {
            case "String" -> store;
            case "K" -> "a";
            case "Duration" -> brief;
            case "Headers" -> new RecordHeaders();
            case "Serializer" -> new StringSerializer();
            case "StreamPartitioner" -> (StreamPartitioner<?, ?>) (_, _, _, _) -> Optional.of(Set.of(0));
            case "CloseOptions" -> CloseOptions.timeout(brief);
            case "KafkaStreams$CloseOptions" -> new KafkaStreams.CloseOptions().timeout(brief);
            case "StoreQueryParameters" ->
                    StoreQueryParameters.fromNameAndType(store, QueryableStoreTypes.keyValueStore());
            case "StateQueryRequest" -> StateQueryRequest.inStore(store).withQuery(KeyQuery.withKey("a"));
            // Listeners and handlers.
            default -> null;
        };
    }

    @SuppressWarnings("unchecked")
    private static String describe(Object result) {
        return switch (result) {
            case ReadOnlyKeyValueStore<?, ?> store -> "a=" + ((ReadOnlyKeyValueStore<String, ?>) store).get("a");
            case StateQueryResult<?> answer -> describe(answer.getPartitionResults().values()) + " and global "
                    + describe(answer.getGlobalResult());
            case QueryResult<?> one -> String.valueOf(one.isSuccess() ? one.getResult() : one.getFailureReason());
            case KeyQueryMetadata key -> key.activeHost().host() + " " + key.partition() + " " + key.standbyHosts();
            case StreamsMetadata host -> host.host() + describe(host.stateStoreNames())
                    + describe(host.topicPartitions()) + describe(host.standbyStateStoreNames());
            case ThreadMetadata _ -> "thread";
            case Collection<?> all -> all.stream().map(StreamsStates::describe).sorted().toList().toString();
            // The names of metrics have a test of their own.
            case Map<?, ?> map -> describe(map.keySet().stream().filter(String.class::isInstance).toList());
            case null, default -> String.valueOf(result);
        };
    }
}
