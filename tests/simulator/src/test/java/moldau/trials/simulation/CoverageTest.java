package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import moldau.base.settings.Setting;
import moldau.base.settings.UpdateMode;
import moldau.base.sim.Weather;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.TopicSettings;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.wire.message.Api;
import org.junit.jupiter.api.Test;

/// What can be asked of a cluster and changed in it, somebody asks and changes in the simulator, or it is written
/// down why nobody does: faults hide where nobody ever goes.
class CoverageTest {
    private static final Profile.Storage STORAGE = new Profile.Storage(1, 1, 3, 2, false, 4096, 1000);
    private static final long SECOND = 1_000_000_000L;
    private static final int SEEDS_MAX = 30;

    /// Requests are counted on the simulated network. Seeds are run until every API has been seen, or all are used up.
    @Test
    @org.junit.jupiter.api.Tag("long")
    void everyApiIsReallySentOrThereIsAReason() throws IOException {
        LogProvider.install();
        LogLevels.ofProcess().silence();
        Set<Api> excused = excused();
        var unsent = EnumSet.allOf(Api.class);

        unsent.removeAll(Simulation.run(rareOperations()).requests().keySet());
        for (long seed = 0; seed < SEEDS_MAX && !excused.containsAll(unsent); seed++) {
            Plan plan = Plan.of(seed, Profile.drawn(seed, Profile.Shape.everything(seed)));
            unsent.removeAll(Simulation.run(plan).requests().keySet());
        }

        assertEquals(excused, unsent, "the APIs that apis.txt excuses, and those that no simulated node was sent");
    }

    /// A quiet cluster whose voters change, whose nodes stop or stay away for long, and whose one consumer stalls.
    private static Plan rareOperations() {
        var shape = Profile.Shape.VOTING;
        long seed = LongStream.iterate(0, each -> each + 1)
                .filter(each -> Tempo.drawn(each, Weather.CALM).snapshotBytes() == 1024)
                .filter(each -> !Release.drawn(each, Profile.drawn(each, shape)).isOld()).findFirst().orElseThrow();
        var profile = new Profile(shape, STORAGE, new Profile.Load(1, 0, 1, 1000, 1, 10, 2000, 8000),
                Profile.drawn(seed, shape).troubles(), Weather.CALM, 32);
        return Plan.of(seed, profile).withFaults(List.of(
                fault(FaultKind.IDLE, 3, 0, 0),
                fault(FaultKind.UPGRADE, 4, 0, 0),
                fault(FaultKind.KILL, 5, 20, 3),
                fault(FaultKind.RETIRE, 6, 0, 0),
                fault(FaultKind.STOP, 14, 2, 1),
                fault(FaultKind.STOP, 19, 2, 2),
                fault(FaultKind.CHANGE_VOTERS, 28, 0, 3),
                fault(FaultKind.CHANGE_VOTERS, 30, 0, 3)));
    }

    private static Fault fault(FaultKind kind, int atSecond, int lastsSeconds, int victim) {
        return new Fault(atSecond, kind, atSecond * SECOND, lastsSeconds * SECOND, victim, 0);
    }

    @Test
    void everySettingOfATopicIsChangedOrThereIsAReason() {
        covers(both(TopicTunings.all(STORAGE), TopicTunings.ofTier()), new ArrayList<>(TopicSettings.TABLE.all()));
    }

    @Test
    void everySettingThatARunningBrokerTakesIsChangedOrThereIsAReason() {
        covers(both(BrokerTunings.all(STORAGE), BrokerTunings.ofTier()), BrokerSettings.TABLE.all().stream()
                .filter(each -> each.traits().updateMode() != UpdateMode.READ_ONLY).toList());
    }

    private static void covers(List<Tuning> tunings, List<Setting<?>> settings) {
        var unused = new ArrayList<>(tunings);
        var missing = new ArrayList<String>();
        for (Setting<?> each : settings) {
            List<Tuning> of = tunings.stream().filter(it -> isOf(it, each.key())).toList();
            if (of.isEmpty()) missing.add(each.key());
            unused.removeAll(of);
            for (Tuning it : of) {
                assertTrue(it.values().isEmpty() != it.reason().isEmpty(), it.toString());
                for (String value : it.values()) assertTrue(each.accepts(value), each.key() + "=" + value);
            }
        }
        assertEquals(List.of(), missing, "settings that nobody changes, without a reason");
        assertEquals(List.of(), unused, "rows for which there is no setting");
    }

    private static boolean isOf(Tuning tuning, String key) {
        String name = tuning.setting();
        return name.endsWith("*") ? key.startsWith(name.substring(0, name.length() - 1)) : key.equals(name);
    }

    private static List<Tuning> both(List<Tuning> some, List<Tuning> others) {
        return Stream.concat(some.stream(), others.stream()).toList();
    }

    private static Set<Api> excused() throws IOException {
        var excused = EnumSet.noneOf(Api.class);
        try (var in = CoverageTest.class.getResourceAsStream("apis.txt")) {
            assertNotNull(in, "apis.txt");
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
                if (line.isBlank() || line.startsWith("#")) continue;
                String[] row = line.split(" +- ", 2);
                assertTrue(row.length == 2 && !row[1].isBlank(), "no reason in: " + line);
                Api api = Stream.of(Api.values()).filter(each -> each.apiName().equals(row[0])).findFirst()
                        .orElseThrow(() -> new AssertionError("no such API: " + row[0]));
                assertTrue(excused.add(api), "two rows for " + row[0]);
            }
        }
        return excused;
    }
}
