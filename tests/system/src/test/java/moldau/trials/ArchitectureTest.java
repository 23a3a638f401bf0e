package moldau.trials;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/// The picture in docs/internals/architecture.md, held by a machine: arrows between modules point down only,
/// packages make no circles, and only `moldau.base.os` touches clocks, threads, files and sockets.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@Tag("moldau")
class ArchitectureTest {
    private static final DescribedPredicate<JavaClass> MACHINERY =
            resideInAnyPackage("moldau.client.engine..", "moldau.client.net..", "moldau.streams.engine..");

    private static final DescribedPredicate<JavaClass> SERVICES = resideInAnyPackage("moldau.http..", "moldau.records..",
            "moldau.registry..", "moldau.balance..", "moldau.status..", "moldau.history..", "moldau.backup..",
            "moldau.replay..", "moldau.console..", "moldau.proxy..", "moldau.tables..", "moldau.sql..");

    private static final String ADMIN_ENGINE = "moldau.client.engine.admin";

    /// The benchmark's load generator speaks the protocol by itself, and so does the probe of an unknown listener.
    private static final DescribedPredicate<JavaClass> USERS_OF_THE_CLIENT = SERVICES
            .or(resideInAnyPackage("moldau.cli..", "moldau.server..", "moldau.analytics..", "moldau.streams..",
                    "moldau.apply.."))
            .and(not(resideInAPackage("moldau.cli.race.generator"))).and(not(simpleName("ListenerProbe")));

    /// The requests that the client's connections, producers and consumers build for themselves.
    private static final String OF_PRODUCERS_AND_CONSUMERS = """
            ApiVersions Metadata DescribeCluster FindCoordinator GetTelemetrySubscriptions PushTelemetry
            Produce InitProducerId AddPartitionsToTxn AddOffsetsToTxn TxnOffsetCommit EndTxn
            Fetch ListOffsets OffsetForLeaderEpoch OffsetFetch OffsetCommit
            JoinGroup SyncGroup Heartbeat LeaveGroup ConsumerGroupHeartbeat
            ShareGroupHeartbeat ShareFetch ShareAcknowledge""";

    /// These classes sleep to keep a pace, as that of a screen or of a load. They neither retry nor have a timeout.
    private static final Set<String> PACED = Set.of("AnalyticsDemo", "AuditLog", "CachedView", "ChartApi",
            "ClusterStatus", "DemoRoutes", "KafkaProducerPerf", "PasswordCheck", "SharedStream", "Top", "Waiting");

    /// Module to the modules it may see.
    private static final Map<String, Set<String>> MAY_SEE = new TreeMap<>(Map.ofEntries(
            entry("base", Set.of()),
            entry("wire", Set.of("base")),
            entry("log", Set.of("base", "wire")),
            entry("s3", Set.of("base")),
            entry("replication", Set.of("base", "wire")),
            entry("state", Set.of("base", "wire")),
            entry("broker", Set.of("base", "wire", "log", "replication", "state")),
            entry("client", Set.of("base", "wire")),
            entry("streams", Set.of("base", "wire", "client")),
            entry("records", Set.of("base", "wire", "client")),
            entry("sql", Set.of("base", "wire", "client", "records")),
            entry("registry", Set.of("base", "wire", "client", "records")),
            entry("http", Set.of("base", "wire", "client", "records", "registry")),
            entry("balance", Set.of("base", "wire", "client")),
            entry("status", Set.of("base", "wire", "client")),
            entry("replay", Set.of("base", "wire", "client", "records", "registry")),
            entry("tables", Set.of("base", "wire", "client", "records", "registry")),
            entry("history", Set.of()),
            entry("backup", Set.of("base", "wire", "client", "records", "registry", "status")),
            entry("console", Set.of("base", "wire", "client", "records", "registry", "http", "balance", "status",
                    "history", "replay")),
            entry("proxy", Set.of("base", "wire", "client", "records", "registry", "http")),
            entry("server", Set.of("base", "wire", "log", "replication", "state", "broker", "client", "records",
                    "registry", "http", "balance", "status", "history", "backup", "console", "proxy")),
            entry("test", Set.of("base", "wire", "replication", "state", "broker")),
            entry("analytics", Set.of("base", "wire", "client", "streams", "http", "console")),
            entry("apply", Set.of("base", "wire", "state", "broker", "client", "records", "registry", "status",
                    "backup", "replay")),
            entry("cli", Set.of("base", "wire", "log", "replication", "state", "client", "streams", "replay", "console",
                    "records", "registry", "http", "balance", "status", "history", "backup", "server", "analytics",
                    "broker", "sql", "tables", "apply"))));

    /// The field is not static, because it would fill the heap of all tests that run later in this process.
    private final JavaClasses classes = ArchConfiguration.withThreadLocalScope(configuration -> {
        // The rules ask only for the names of others' classes, so those need not be read.
        configuration.setResolveMissingDependenciesFromClassPath(false);
        return new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("moldau");
    });

    @TestFactory
    Stream<DynamicTest> aModuleSeesOnlyWhatIsBelowIt() {
        return MAY_SEE.entrySet().stream().map(entry -> DynamicTest.dynamicTest(
                entry.getKey(), () -> seesOnly(entry.getKey(), entry.getValue()).check(classes)));
    }

    /// A service is a client of the cluster. That is why ACLs and quotas apply to it without further code.
    @Test
    void aServiceSeesNothingOfTheBroker() {
        noClasses().that(SERVICES).should().dependOnClassesThat()
                .resideInAnyPackage("moldau.broker..", "moldau.state..", "moldau.replication..", "moldau.log..")
                .check(classes);
    }

    @Test
    void inTheNodeOnlyServerSeesTheServices() {
        noClasses().that().resideInAnyPackage("moldau.log..", "moldau.s3..", "moldau.replication..", "moldau.state..",
                        "moldau.broker..", "moldau.plugins..")
                .should().dependOnClassesThat(SERVICES).check(classes);
    }

    private static ArchRule seesOnly(String module, Set<String> below) {
        String[] forbidden = MAY_SEE.keySet().stream()
                .filter(other -> !other.equals(module) && !below.contains(other))
                .map(other -> "moldau." + other + "..")
                .toArray(String[]::new);
        return noClasses().that().resideInAPackage("moldau." + module + "..")
                .should().dependOnClassesThat().resideInAnyPackage(forbidden)
                .allowEmptyShould(true)
                .because("arrows in docs/internals/architecture.md point down only");
    }

    @TestFactory
    Stream<DynamicTest> packagesMakeNoCircles() {
        return Stream.of("analytics", "balance", "broker", "cli", "client", "console", "records", "registry", "server",
                        "streams", "tables")
                .map(module -> DynamicTest.dynamicTest(module, () -> slices().assignedFrom(packagesOf(module))
                        .should().beFreeOfCycles().check(classes)));
    }

    /// The machinery speaks in the published types, so a published package that uses it closes a circle. Those that
    /// hold the classes which programs make and start have to; no other may.
    @Test
    void fewPublishedPackagesEnterTheMachinery() {
        noClasses().that(resideInAnyPackage("moldau.client..", "moldau.streams..").and(not(MACHINERY)))
                .and().resideOutsideOfPackages("moldau.client", "moldau.client.producer", "moldau.client.consumer",
                        "moldau.client.admin", "moldau.streams", "moldau.streams.state")
                // These are of streams-test, which stands on the whole of streams.
                .and().haveNameNotMatching(".*\\.MockProcessorContext.*")
                .should().dependOnClassesThat(MACHINERY)
                .check(classes);
    }

    /// A request that is built in two places soon has two rules for its errors and its retries. A new request counts as
    /// administrative until it is listed here.
    @Test
    void onlyTheAdminEngineBuildsAdministrativeRequests() {
        noClasses().that(USERS_OF_THE_CLIENT)
                .should().dependOnClassesThat(requestsExcept("Produce", "Fetch", "StreamsGroupHeartbeat"))
                .because("each request has one method in " + ADMIN_ENGINE).check(classes);
        noClasses().that().resideInAPackage("moldau.client..").and().resideOutsideOfPackage(ADMIN_ENGINE)
                .should().dependOnClassesThat(requestsExcept(OF_PRODUCERS_AND_CONSUMERS.split("\\s+")))
                .because("each request has one method in " + ADMIN_ENGINE).check(classes);
    }

    /// The node keeps ready-made requests for its mirror, which would get past the rule above. The exceptions send
    /// requests that read or write records.
    @Test
    void commandsAndServicesSendNoRequestsOfTheirOwn() {
        noClasses().that(USERS_OF_THE_CLIENT).and().haveNameNotMatching(".*\\.(SchemaLog|QuietPartitions)")
                .should().accessTargetWhere(accessTo("moldau.client.net.Links",
                        "ask", "askAny", "askSomebody", "askController", "askVersions", "metadata", "brokers"))
                .orShould().accessTargetWhere(accessTo(ADMIN_ENGINE + ".AdminRequest", "of", "sendBy"))
                .check(classes);
    }

    private static DescribedPredicate<JavaClass> requestsExcept(String... apis) {
        Set<String> allowed = Stream.of(apis).map(each -> each + "Request").collect(Collectors.toSet());
        return DescribedPredicate.describe("are administrative requests", type -> type.isTopLevelClass()
                && type.getName().matches("moldau\\.wire\\.message\\.\\w+Request")
                && !allowed.contains(type.getSimpleName()));
    }

    /// Its classes form no circle among themselves, and nothing that they need, however indirectly, calls them.
    @Test
    void noCircleRunsThroughTheAdminEngine() {
        slices().assignedFrom(new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return type.getPackageName().equals(ADMIN_ENGINE)
                        ? SliceIdentifier.of(type.getName().split("\\$")[0]) : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "classes of the admin engine";
            }
        }).should().beFreeOfCycles().check(classes);
        var callers = DescribedPredicate.<JavaClass>describe("call the admin engine", type ->
                !type.getPackageName().equals(ADMIN_ENGINE) && type.getDirectDependenciesFromSelf().stream()
                        .anyMatch(each -> each.getTargetClass().getPackageName().equals(ADMIN_ENGINE)));
        noClasses().that().resideInAPackage(ADMIN_ENGINE).should().transitivelyDependOnClassesThat(callers)
                .check(classes);
    }

    /// Kafka's `common` and `consumer` have types that all others use; its `producer` and `admin` are on top. Only
    /// `parallel` stands above them, as a program would.
    @TestFactory
    Stream<DynamicTest> nothingInTheClientUsesItsTop() {
        return Stream.of("moldau.client.producer..", "moldau.client.admin..", "moldau.client.parallel").map(top ->
                DynamicTest.dynamicTest(top, () -> noClasses().that().resideInAPackage("moldau.client..")
                        .and().resideOutsideOfPackages(top, "moldau.client.parallel")
                        .should().dependOnClassesThat().resideInAPackage(top).check(classes)));
    }

    /// Each package is a slice. The published ones of client and Streams are left out: Kafka's signatures refer to
    /// each other in circles, and they are not ours to change.
    private static SliceAssignment packagesOf(String module) {
        boolean hasFace = module.equals("client") || module.equals("streams");
        return new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                boolean counts = (type.getPackageName() + ".").startsWith("moldau." + module + ".")
                        && (!hasFace || MACHINERY.test(type));
                return counts ? SliceIdentifier.of(type.getPackageName()) : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "packages of " + module;
            }
        };
    }

    @Test
    void onlyBaseOsTouchesTheMachine() {
        noClasses().that(inTheSimulatedPart())
                .should().callMethodWhere(callTo("java.lang.System", "nanoTime", "currentTimeMillis"))
                .orShould().dependOnClassesThat(resideInAnyPackage("java.nio.file", "java.net"))
                .orShould().dependOnClassesThat().haveFullyQualifiedName("java.lang.Thread")
                .orShould().dependOnClassesThat().haveFullyQualifiedName("java.util.Random")
                .orShould().dependOnClassesThat().haveFullyQualifiedName("java.util.concurrent.ThreadLocalRandom")
                .orShould().dependOnClassesThat().haveFullyQualifiedName("java.security.SecureRandom")
                .orShould().callMethodWhere(callTo("java.util.UUID", "randomUUID"))
                .because("the simulator must own time, chance, disk and network: pass a World instead")
                .check(classes);
    }

    /// The exceptions write hints, files that each start makes anew, and the list of an archive that they flush.
    @Test
    void smallFilesAreWrittenDurably() {
        noClasses().that().resideOutsideOfPackages("moldau.base.sim..", "moldau.cli.race..", "moldau.trials..",
                        "moldau.schema..", "moldau.swap..")
                .and().haveNameNotMatching(
                        ".*\\.(NodeFile|PodPreparation|TrainingFiles|StateDirectory|StoreAge|SnapshotArchive)")
                .should().callMethodWhere(callTo("java.nio.file.Files", "write", "writeString"))
                .because("a power failure would empty the file: use DurableFile")
                .check(classes);
    }

    /// `Bugs.halting` is the one place in a library's jars that ends a process. Only our own programs may choose it,
    /// directly or with `OsWorld.Options.standard`.
    @Test
    void aLibraryNeverEndsTheProcess() {
        noClasses().that().resideInAnyPackage("moldau.base..", "moldau.wire..", "moldau.client..", "moldau.streams..",
                        "moldau.test..", "moldau.log..", "moldau.replication..", "moldau.state..", "moldau.broker..")
                .and().doNotHaveFullyQualifiedName("moldau.base.os.Bugs")
                .and().doNotHaveFullyQualifiedName("moldau.base.os.OsWorld$Options")
                .should().accessTargetWhere(accessTo("java.lang.Runtime", "halt", "exit"))
                .orShould().accessTargetWhere(accessTo("java.lang.System", "exit"))
                .orShould().accessTargetWhere(accessTo("moldau.base.os.Bugs", "halting"))
                .orShould().accessTargetWhere(accessTo("moldau.base.os.OsWorld$Options", "standard"))
                .orShould().accessTargetWhere(accessTo("moldau.base.os.LibraryWorld", "reportFailuresTo"))
                .because("a library, the embedded node included, is a guest in its process: use a LibraryWorld")
                .check(classes);
    }

    /// Amazon's SDK makes the requests to an object store, and a benchmark's client is a part of what it measures.
    @Test
    void thereIsOneHttpClient() {
        noClasses().that().resideOutsideOfPackages("moldau.s3..", "moldau.cli.race..")
                .and().doNotHaveFullyQualifiedName("moldau.base.os.OsWeb")
                .should().accessTargetWhere(accessTo("java.net.URL", "openConnection", "openStream", "getContent"))
                .orShould().accessTargetWhere(accessTo("com.nimbusds.oauth2.sdk.http.HTTPRequest", "send"))
                .orShould().dependOnClassesThat(resideInAnyPackage("java.net.http", "org.eclipse.jetty.client.."))
                .because("a private CA, a proxy, timeouts and limits must hold for every request: use OsWeb")
                .check(classes);
    }

    @Test
    void commandsAndServicesWaitInOneWay() {
        noClasses().that(SERVICES.or(resideInAnyPackage("moldau.cli..", "moldau.server..", "moldau.analytics..",
                        "moldau.apply..")))
                .and().resideOutsideOfPackage("moldau.cli.race..")
                .and().haveNameNotMatching(".*\\.(" + String.join("|", PACED) + ")")
                .should().accessTargetWhere(accessTo("java.lang.Thread", "sleep"))
                .orShould().accessTargetWhere(accessTo("java.util.concurrent.TimeUnit", "sleep"))
                .orShould().accessTargetWhere(
                        accessTo("java.util.concurrent.locks.LockSupport", "parkNanos", "parkUntil"))
                .orShould().accessTargetWhere(accessTo("moldau.client.net.Links", "sleep", "pause", "pauseForNews"))
                .because("timeouts, pauses and interrupts have one rule: use Wait")
                .check(classes);
    }

    /// Method references count too.
    private static DescribedPredicate<JavaAccess<?>> accessTo(String owner, String... names) {
        Set<String> wanted = Set.of(names);
        return DescribedPredicate.describe("uses of " + owner + "." + wanted,
                access -> access.getTargetOwner().getName().equals(owner) && wanted.contains(access.getName()));
    }

    /// Clients and streams run inside of a program whose own settings name its own classes; they have
    /// one place for that. A node has one for the plug-ins in the folder that its operator names.
    @Test
    void noCodeIsLoadedByName() {
        noClasses().that().resideInAPackage("moldau..")
                .and().doNotHaveFullyQualifiedName("moldau.client.common.config.NamedClass")
                .and().doNotHaveFullyQualifiedName("moldau.server.PluginFolder")
                // It names fixed types of JAX-RS, whose package differs between Connect's releases.
                .and().doNotHaveFullyQualifiedName("moldau.registry.connect.RestLogin")
                // It names the JDK's management agent, which is exported only at run time.
                .and().doNotHaveFullyQualifiedName("moldau.cli.server.NodeJmx")
                .should().callMethodWhere(callTo("java.lang.Class", "forName"))
                .orShould().dependOnClassesThat().haveFullyQualifiedName("java.io.ObjectInputStream")
                .orShould().dependOnClassesThat(resideInAnyPackage("javax.naming..", "javax.script.."))
                .because("configuration must never name code to run (T31)")
                .check(classes);
    }

    /// Everything the simulator runs: all but the real machine and what faces people.
    private static DescribedPredicate<JavaClass> inTheSimulatedPart() {
        return resideInAPackage("moldau..").and(not(SERVICES)).and(not(resideInAnyPackage(
                "moldau.base.os..", "moldau.base.sim..", "moldau.base.backport..", "moldau.s3..", "moldau.client..",
                "moldau.cli..", "moldau.streams..", "moldau.server..", "moldau.analytics..", "moldau.trials.command..",
                "moldau.schema..", "moldau.test..", "moldau.apply..")));
    }

    private static DescribedPredicate<JavaCall<?>> callTo(String owner, String... names) {
        Set<String> wanted = Set.of(names);
        return DescribedPredicate.describe(
                "calls to " + owner + "." + wanted,
                call -> call.getTargetOwner().getName().equals(owner) && wanted.contains(call.getName()));
    }
}
