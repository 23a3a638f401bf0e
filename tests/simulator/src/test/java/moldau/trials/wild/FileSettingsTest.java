package moldau.trials.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import moldau.base.LogDir;
import moldau.base.settings.Setting;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.Node;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.Format;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A node either refuses a value in its file with a message, or starts with it. The shape `wild` draws such values for
/// nodes at work; this tries all words and the ends of each number on an idle one, so that none is left to chance.
@Tag("long")
class FileSettingsTest {
    private static final LogDir DIRECTORY = new LogDir("/data");
    private static final long RUN_NANOS = 100_000_000L;
    private static final int EVENTS_MAX = 20_000;
    private static final Map<String, String> FILE = Map.of("node.id", "1", "process.roles", "broker,controller",
            "listeners", "PLAINTEXT://n1:9092,CONTROLLER://n1:9093", "controller.listener.names", "CONTROLLER",
            "controller.quorum.voters", "1@n1:9093", "log.dirs", DIRECTORY.path());

    @Test
    void noValueThatAFileMayHaveHaltsTheNodeOrKeepsItBusy() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
        var failures = new TreeMap<String, String>();
        int started = 0;

        for (Setting<?> setting : BrokerSettings.TABLE.all()) {
            for (String value : ends(setting)) {
                var file = new HashMap<>(FILE);
                file.put(setting.key(), value);
                try {
                    if (!(NodeSettings.read(file) instanceof NodeSettings.Read.Good good)) continue;
                    run(good.node());
                    started++;
                } catch (SettingsRefused expected) {
                    // Its message names the setting.
                } catch (RuntimeException | Error failure) {
                    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                    failures.put(setting.key() + '=' + value, cause + " at " + cause.getStackTrace()[0]);
                }
            }
        }

        assertEquals(Map.of(), failures);
        assertTrue(started > 500, started + " nodes started");
    }

    private static List<String> ends(Setting<?> setting) {
        if (!SettingValues.isBounded(setting)) return List.of();
        List<String> all = SettingValues.notable(setting);
        if (!SettingValues.isNumber(setting)) return all;
        return Stream.of(all.getFirst(), "-1", "0", all.getLast()).filter(all::contains).distinct().toList();
    }

    private static void run(NodeSettings settings) {
        var universe = new Universe(0, Weather.CALM);
        SimWorld world = universe.host("n1").boot(1);
        new Format(world, new Format.Wish("U2ltdWxhdGVkQ2x1c3Rlcg", settings.nodeId(), true,
                Format.Quorum.None.ELSEWHERE, Bootstrap.atFormat(Features.METADATA_LATEST), true))
                .run(new Directories(world, List.of(DIRECTORY), DIRECTORY));
        Node.launch(world, settings, "");
        boolean isBusy = universe.runUntil(() -> universe.events() > EVENTS_MAX, RUN_NANOS);
        if (isBusy) throw new AssertionError("the idle node is busy");
    }
}
