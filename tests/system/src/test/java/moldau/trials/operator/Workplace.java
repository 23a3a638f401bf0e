package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import moldau.base.World;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;

/// What the steps of one seed share: two clusters, a bucket, the load, a way to run commands, and the check that the
/// clusters equal their models.
final class Workplace {
    /// Each topic has the same number of partitions wherever it is.
    static final Map<String, Integer> TOPICS = new TreeMap<>(Map.of("orders", 2, "payments", 1, "audit", 1));
    static final long MILLI = 1_000_000L;

    /// A mirror copies settings and ACLs every 15 seconds, and all else within three.
    private static final long[] LOOKS_MS = {100, 1_000, 2_500, 6_000, 9_000, 20_000};

    final Universe universe;
    final Chance chance;
    final List<OperatedSite> sites;
    final MemoryBucket bucket = new MemoryBucket();
    final ProducerLoad load;
    /// A real directory, for the files that commands read and write.
    final Path files;
    /// The mirrors that are not promoted. They all copy in the same direction, and no two select the same topic.
    final List<MirrorModel> mirrors = new ArrayList<>();
    /// The points in time between the steps.
    final List<Long> quietMoments = new ArrayList<>();
    /// One for each cluster, or none.
    final List<DeclarativeTool> tools = new ArrayList<>();
    final List<String> story = new ArrayList<>();

    private final Map<String, Integer> reached;
    private final World operator;
    /// The ACLs that each mirror could change when the step began.
    private final Map<MirrorModel, List<String>> aclScopes = new LinkedHashMap<>();

    record Said(int exit, String out, String err) {
        boolean succeeded() {
            return exit == 0;
        }
    }

    /// @param reached counts how often each notable thing has happened
    Workplace(long seed, Path files, Map<String, Integer> reached) {
        this(seed, files, reached, null);
    }

    /// @param inheritance of the first cluster; null if it is new
    Workplace(long seed, Path files, Map<String, Integer> reached, OperatedSite.Inheritance inheritance) {
        this.universe = new Universe(seed, Weather.CALM);
        this.chance = new Chance(seed, "operator", 0);
        this.files = files;
        this.reached = reached;
        this.load = new ProducerLoad(universe);
        this.sites = List.of(new OperatedSite(universe, "west", oneIn(4) ? 2 : 1, Map.of(), inheritance),
                new OperatedSite(universe, "east", oneIn(4) ? 2 : 1));
        SimHost host = universe.host("operator");
        host.use(bucket);
        this.operator = host.bootStepped();
    }

    /// Lets a declarative tool work on each cluster from now on, while commands run and while they wait for the bucket.
    void addDeclarativeTools() {
        story.add("declarative tools enforce the settings of all topics");
        sites.forEach(each -> tools.add(new DeclarativeTool(this, each)));
        Thread simulator = Thread.currentThread();
        bucket.beforeEachUse(key -> {
            if (key.contains("/records/") && Thread.currentThread() == simulator) {
                tools.forEach(DeclarativeTool::enforceNow);
            }
        });
    }

    boolean oneIn(int count) {
        return chance.below(count) == 0;
    }

    <A> A oneOf(List<A> all) {
        return all.get(chance.below(all.size()));
    }

    /// At least one of them.
    <A> List<A> someOf(List<A> all) {
        A certain = oneOf(all);
        return all.stream().filter(each -> each.equals(certain) || oneIn(2)).toList();
    }

    OperatedSite otherThan(OperatedSite site) {
        return sites.get(1 - sites.indexOf(site));
    }

    long wallMs() {
        return operator.clock().wallMs();
    }

    void saw(String what) {
        reached.merge(what, 1, Integer::sum);
    }

    /// Runs `moldau WORDS` against a cluster as a super user.
    Said run(OperatedSite site, List<String> words) {
        return run(words, List.of("-b", site.at(OperatedSite.OPEN_PORT)), "at " + site);
    }

    /// As [#run], as the user who lacks one permission.
    Said runLimited(OperatedSite site, List<String> words) {
        var connection = new ArrayList<>(List.of("-b", site.at(OperatedSite.LOGIN_PORT)));
        OperatedSite.login("limited").forEach((key, value) -> connection.addAll(List.of("-X", key + "=" + value)));
        return run(words, connection, "limited at " + site);
    }

    Said runOffline(List<String> words) {
        return run(words, List.of(), "offline");
    }

    /// Runs a command that has to succeed.
    Said must(OperatedSite site, String... words) {
        Said said = run(site, List.of(words));
        assertTrue(said.succeeded(), "the command has failed without a reason");
        return said;
    }

    private Said run(List<String> words, List<String> connection, String where) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var all = new ArrayList<>(words);
        all.addAll(connection);
        story.add(where + ": moldau " + String.join(" ", words));
        tools.forEach(each -> each.start(List.of("topic", "restore").contains(words.getFirst())));
        int exit = Main.run(new Terminal(InputStream.nullInputStream(),
                new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of(), false, false, false, operator), all);
        tools.forEach(DeclarativeTool::stop);
        var said = new Said(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        (said.out + said.err).lines().forEach(it -> story.add("      " + it));
        if (!said.succeeded()) story.add("      exit status " + exit);
        return said;
    }

    /// Does something while producers write to the writable topics that are chosen.
    <A> A underLoad(BiPredicate<OperatedSite, String> isChosen, long paceMs, Supplier<A> work) {
        sites.forEach(each -> load.start(each, isChosen, paceMs * MILLI));
        A result = work.get();
        load.awaitEnd();
        return result;
    }

    /// Lets the mirrors come to rest, and fails unless both clusters then equal their models.
    void settle() {
        for (MirrorModel each : mirrors) {
            if (!each.toContinue().isEmpty()) truncateForFailback(each);
            each.follow();
        }
        List<String> differences = List.of();
        for (long ms : LOOKS_MS) {
            universe.run(ms * MILLI);
            differences = differences();
            if (differences.isEmpty()) break;
        }
        assertEquals(List.of(), differences, "the clusters differ from the model");
        mirrors.forEach(MirrorModel::settled);
        aclScopes.clear();
        mirrors.forEach(each -> aclScopes.put(each, each.aclScope()));
        quietMoments.add(wallMs());
        universe.run(2 * MILLI);
    }

    /// A mirror that may end within the step that has created it.
    void begun(MirrorModel mirror) {
        mirrors.add(mirror);
        aclScopes.put(mirror, mirror.aclScope());
    }

    /// A failback removes the records that the standby lacks, but only when the operator says so.
    private void truncateForFailback(MirrorModel mirror) {
        universe.run(5_000 * MILLI);
        for (TopicModel each : mirror.toContinue()) {
            load.stop(each);
            TopicModel seen = SiteReader.topic(mirror.to.admin, mirror.to.admin.topics().find(each.name));
            for (int i = 0; i < each.partitions.size(); i++) {
                if (seen.partitions.get(i).beginsWith(each.partitions.get(i))) continue;
                fail("the failback has removed records of " + each.name + "-" + i + " unasked");
            }
        }
        for (TopicModel each : mirror.toContinue()) each.rewindGroups(mirror.from.model.topics.get(each.name));
        saw("a failback continued a topic");
        Said said = run(mirror.to, List.of("mirror", "resume", mirror.name, "--truncate", files.toString()));
        if (said.out().contains("saved ")) saw("a failback truncated a topic");
    }

    /// What the clusters have too much or too little, right now.
    List<String> differences() {
        var differences = new ArrayList<String>();
        for (OperatedSite site : sites) {
            SiteModel seen;
            try {
                seen = SiteReader.read(site.admin);
            } catch (Refused | Unreachable e) {
                // A mirror may be truncating what is being read.
                return List.of(site + " cannot be read: " + e.getMessage());
            }
            aclScopes.forEach((mirror, scope) -> {
                if (mirror.to == site) mirror.tolerate(seen, scope);
            });
            for (MirrorModel each : mirrors) if (each.to == site) each.tolerate(seen, each.aclScope());
            for (OperatedSite each : sites) site.model.tolerateGivenOffsets(seen, each.model.formerReaders);
            Set<String> real = seen.facts();
            Set<String> wanted = site.model.facts();
            for (String each : wanted) if (!real.contains(each)) differences.add("\n  not at " + site + ": " + each);
            for (String each : real) if (!wanted.contains(each)) differences.add("\n  but at " + site + ": " + each);
        }
        return differences;
    }
}
