package moldau.streams.engine.clients;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.client.config.AdminSettings;
import moldau.client.config.Given;
import moldau.client.engine.TracingAgent;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.consumer.ConsumerMetrics;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.group.Assignor;
import moldau.client.engine.group.ClassicMember;
import moldau.client.engine.group.GroupMember;
import moldau.client.engine.metrics.ClientRegistry;
import moldau.client.engine.producer.PlainProducer;
import moldau.client.engine.producer.ProducerMetrics;
import moldau.client.net.Links;
import moldau.streams.AutoOffsetReset;
import moldau.streams.KafkaClientSupplier;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.store.MemoryShares;
import moldau.streams.engine.task.UserCode;
import moldau.streams.processor.internals.DefaultKafkaClientSupplier;

/// Creates the internal clients of an instance from its [StreamsConfig]. Client ids are formed as in Kafka Streams,
/// because quotas and dashboards depend on them.
public final class InnerClients {
    /// The classic group protocol, set up so that tasks can keep committing while a rebalance waits for members to
    /// join.
    public static final GroupMember.Protocol CLASSIC = (context, coordinator, held) ->
            new ClassicMember(context, coordinator, held, List.of()).committingWhileJoining();

    /// Settings that only `KafkaProducer` and `KafkaConsumer` support, and the plain clients of `moldau.client` do not.
    private static final List<String> HOOKS = List.of("interceptor.classes", "partitioner.class");
    private static final String BRIEF_MS = "5000";
    /// The interval is short because members learn of a rebalance from a heartbeat response, and a migrating task is
    /// not processed until all of them have.
    private static final String HEARTBEAT_MS = "500";
    private static final String READER_POLL_RECORDS = "10000";
    /// A poll of large or well compressed records ends at this size. Only a plain consumer can be told so.
    private static final long POLL_BYTES = 2 << 20;

    private final StreamsConfig config;
    private final RecordBuffers buffers;
    /// The settings that the main consumers of all threads share.
    private final Map<String, String> ofMembers;
    private final Set<AutoOffsetReset> ownResets;
    private final World world;
    private final KafkaClientSupplier supplier;

    /// @param ownResets the offset reset policies with which individual sources override `auto.offset.reset`
    public InnerClients(
            StreamsConfig config, World world, KafkaClientSupplier supplier, Set<AutoOffsetReset> ownResets) {
        this.config = config;
        this.buffers = new RecordBuffers(MemoryShares.of(config.originals()));
        this.ofMembers = new Given(memberSettings("", 1)).texts();
        this.ownResets = ownResets;
        this.world = world;
        this.supplier = supplier;
    }

    public static String adminId(String instance) {
        return instance + "-admin";
    }

    public static String consumerId(String thread) {
        return thread + "-consumer";
    }

    public static String restoreConsumerId(String thread) {
        return thread + "-restore-consumer";
    }

    public static String producerId(String thread) {
        return thread + "-producer";
    }

    public ClusterAdmin admin(String instance) {
        Map<String, String> texts = new Given(config.getAdminConfigs(adminId(instance))).texts();
        Settings parsed = Settings.parse(AdminSettings.TABLE, texts).orThrow();
        return new ClusterAdmin(Links.of(world, parsed, parsed.get(AdminSettings.DEFAULT_API_TIMEOUT_MS)));
    }

    /// Creates an admin client with short timeouts, for a best-effort request after the instance has shut down.
    public static ClusterAdmin briefAdmin(StreamsConfig config, String instance) {
        Map<String, String> texts = new Given(config.getAdminConfigs(adminId(instance))).texts();
        texts.putAll(Map.of("default.api.timeout.ms", BRIEF_MS, "request.timeout.ms", BRIEF_MS));
        return ClusterAdmin.open(texts);
    }

    /// Creates a thread's main consumer, which joins the application's group.
    ///
    /// @param number the thread's index, starting at 1
    public TaskConsumer consumer(String thread, int number) {
        Given its = member(consumerId(thread), number);
        if (isPlain(its)) return plain(its);
        AtomicReference<Assignor> assignor = new AtomicReference<>();
        Map<String, Object> all = copy(its);
        all.put("partition.assignment.strategy", SuppliedAssignor.class.getName());
        all.put(SuppliedAssignor.SETTING, assignor);
        return new SuppliedTaskConsumer(supplier.getConsumer(all), assignor);
    }

    /// Whether the main consumers are plain clients of `moldau.client`. Only those support a custom group protocol.
    public boolean hasPlainMembers() {
        return isPlain(member("", 1));
    }

    /// Creates a thread's main consumer with the given group protocol.
    public TaskConsumer consumer(String thread, int number, GroupMember.Protocol protocol) {
        return plain(member(consumerId(thread), number), protocol);
    }

    public TaskConsumer restoreConsumer(String thread) {
        Given its = restoreReader(restoreConsumerId(thread));
        return isPlain(its) ? plain(its) : new SuppliedTaskConsumer(supplier.getRestoreConsumer(copy(its)), null);
    }

    /// Creates a consumer for inspecting the last records of changelogs, with the settings of the restore consumer.
    public TaskConsumer tailConsumer(String thread) {
        return restoreConsumer(thread + "-tail");
    }

    public TaskConsumer globalConsumer(String instance) {
        Given its = reader(config.getGlobalConsumerConfigs(instance), StreamsConfig.GLOBAL_CONSUMER_PREFIX);
        return isPlain(its) ? plain(its) : new SuppliedTaskConsumer(supplier.getGlobalConsumer(copy(its)), null);
    }

    /// Creates a consumer that follows a store's changes for an HTTP query.
    public PlainConsumer queryConsumer(String instance) {
        return PlainConsumer.open(world, restoreReader(instance + "-query-consumer").texts());
    }

    /// @param processId the instance's id. It is part of the `transactional.id`, so that a restarted instance fences
    ///     its previous producers.
    public TaskProducer producer(String thread, int number, UUID processId) {
        Map<String, Object> settings = config.getProducerConfigs(producerId(thread));
        buffers.limitProducer(settings);
        if (config.exactlyOnce()) settings.put("transactional.id", applicationId() + "-" + processId + "-" + number);
        Given its = new Given(settings);
        // A tracing agent sees only what is sent through Kafka's interface.
        if (!isPlain(its) || TracingAgent.IS_PRESENT) {
            // The supplier is called again whenever a transaction is aborted, because that replaces the producer.
            return new SuppliedTaskProducer(
                    () -> UserCode.call("The client supplier", () -> supplier.getProducer(copy(its))),
                    config.exactlyOnce());
        }
        return counted("kafka.producer", its, registry ->
                new PlainTaskProducer(PlainProducer.open(world, its.texts(), new ProducerMetrics(registry)), registry));
    }

    private String applicationId() {
        return config.getString(StreamsConfig.APPLICATION_ID_CONFIG);
    }

    private Given member(String clientId, int number) {
        Map<String, Object> settings = memberSettings(clientId, number);
        // A consumer has one reset policy for all partitions. With "none" it reports the partitions that have no
        // offset, and the thread resets each by its source's policy.
        if (ownResets.stream().anyMatch(each -> !each.equals(reset()))) settings.put("auto.offset.reset", "none");
        return new Given(settings);
    }

    private Map<String, Object> memberSettings(String clientId, int number) {
        Map<String, Object> settings = config.getMainConsumerConfigs(applicationId(), clientId, number);
        settings.values().removeIf(Objects::isNull);
        settings.putIfAbsent("heartbeat.interval.ms", HEARTBEAT_MS);
        readCommittedByDefault(settings);
        buffers.limitConsumer(settings);
        return settings;
    }

    private Given restoreReader(String clientId) {
        return reader(config.getRestoreConsumerConfigs(clientId), StreamsConfig.RESTORE_CONSUMER_PREFIX);
    }

    /// Adjusts the settings of a restore or global consumer: it polls many records at a time, and resets to the
    /// earliest offset if retention has deleted its position.
    private Given reader(Map<String, Object> settings, String prefix) {
        if (hasDefaultSupplier() && !hasHooks(settings)
                && !isGiven("max.poll.records", StreamsConfig.CONSUMER_PREFIX, prefix)) {
            settings.put("max.poll.records", READER_POLL_RECORDS);
        }
        settings.put("auto.offset.reset", "earliest");
        readCommittedByDefault(settings);
        buffers.limitConsumer(settings);
        return new Given(settings);
    }

    /// Records of aborted transactions never happened, with either guarantee. It is said here, because a supplier's
    /// consumer may have another default.
    private static void readCommittedByDefault(Map<String, Object> settings) {
        settings.putIfAbsent("isolation.level", "read_committed");
    }

    private boolean isGiven(String key, String... prefixes) {
        Map<String, Object> given = config.originals();
        return given.get(key) != null || Stream.of(prefixes).anyMatch(each -> given.get(each + key) != null);
    }

    private TaskConsumer plain(Given its) {
        return plain(its, CLASSIC);
    }

    private TaskConsumer plain(Given its, GroupMember.Protocol protocol) {
        String group = its.texts().get("group.id");
        return counted("kafka.consumer", its, registry -> {
            ConsumerMetrics counters = new ConsumerMetrics(registry, group != null);
            var shape = new PolledRecords.Shaping();
            var member = new AtomicReference<GroupMember>();
            PlainConsumer consumer = PlainConsumer.openAs(world, its.texts(), shape, (context, coordinator, held) -> {
                member.set(protocol.member(context, coordinator, held));
                return member.get();
            }, counters);
            consumer.limitPolls(POLL_BYTES);
            return new PlainTaskConsumer(consumer, registry, counters, member.get());
        });
    }

    /// Opens a plain client with its own metrics registry and reporters, as a Kafka client has.
    private static <C> C counted(String namespace, Given its, Function<ClientRegistry, C> open) {
        ClientRegistry registry = new ClientRegistry(namespace, its.texts().get("client.id"), its.values());
        try {
            return open.apply(registry);
        } catch (RuntimeException failure) {
            registry.close();
            throw failure;
        }
    }

    /// Copies the settings, because a `KafkaClientSupplier` may modify the map that it receives.
    private static Map<String, Object> copy(Given its) {
        return new HashMap<>(its.values());
    }

    private boolean isPlain(Given its) {
        return hasDefaultSupplier() && !hasHooks(its.texts());
    }

    private boolean hasDefaultSupplier() {
        return supplier.getClass() == DefaultKafkaClientSupplier.class;
    }

    private static boolean hasHooks(Map<String, ?> settings) {
        return HOOKS.stream().map(settings::get).anyMatch(each -> each != null && !each.toString().isEmpty());
    }

    /// Returns the `auto.offset.reset` policy, which applies to sources that have no policy of their own.
    public AutoOffsetReset reset() {
        String policy = ofMembers.get("auto.offset.reset");
        return switch (policy) {
            case "earliest" -> AutoOffsetReset.earliest();
            case "latest" -> AutoOffsetReset.latest();
            case "none" -> AutoOffsetReset.none();
            // The consumer has validated the setting, so the only remaining form is by_duration:DURATION.
            default -> AutoOffsetReset.byDuration(Duration.parse(policy.substring(policy.indexOf(':') + 1)));
        };
    }

    /// Whether the threads are static group members, that is, `group.instance.id` is set.
    public boolean isStatic() {
        return ofMembers.containsKey("group.instance.id");
    }

    /// Whether an idle thread sends its buffered output without waiting for `linger.ms`. It does not if the user has
    /// set `linger.ms`, or with exactly-once, where output is invisible until the commit anyway.
    public boolean sendsWhenIdle() {
        return !isGiven("linger.ms", StreamsConfig.PRODUCER_PREFIX) && !config.exactlyOnce();
    }
}
