package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.settings.Setting;
import moldau.base.settings.UpdateMode;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.TopicSettings;
import moldau.wire.message.Api;
import org.junit.jupiter.api.Test;

/// What can be asked of a cluster and changed in it, somebody asks and changes in the simulator, or it is written
/// down why nobody does: faults hide where nobody ever goes.
class CoverageTest {
    private static final Profile.Storage STORAGE = new Profile.Storage(1, 1, 3, 2, false, 4096, 1000);

    @Test
    void everyApiIsAskedOrThereIsAReason() throws IOException {
        Map<String, String> rows = rows();

        assertEquals(new TreeSet<>(Arrays.stream(Api.values()).map(Api::apiName).toList()), rows.keySet(),
                "apis of the protocol, and rows of apis.txt");
        for (Map.Entry<String, String> row : rows.entrySet()) {
            String who = row.getValue();
            if (who.startsWith("- ")) assertFalse(who.substring(2).isBlank(), row.getKey());
            else assertTrue(mentions(who, row.getKey() + "Request"), who + " does not ask " + row.getKey());
        }
    }

    @Test
    void everySettingOfATopicIsChangedOrThereIsAReason() {
        covers(TopicTunings.all(STORAGE), new ArrayList<>(TopicSettings.TABLE.all()));
    }

    @Test
    void everySettingThatARunningBrokerTakesIsChangedOrThereIsAReason() {
        covers(BrokerTunings.all(STORAGE), BrokerSettings.TABLE.all().stream()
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

    private static Map<String, String> rows() throws IOException {
        var rows = new TreeMap<String, String>();
        try (var in = CoverageTest.class.getResourceAsStream("apis.txt")) {
            assertNotNull(in, "apis.txt");
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
                if (line.isBlank() || line.startsWith("#")) continue;
                String[] row = line.split(" +", 2);
                assertEquals(null, rows.put(row[0], row[1]), "two rows for " + row[0]);
            }
        }
        return rows;
    }

    /// Whether a class has to do with a message: class files name all classes they use.
    private static boolean mentions(String name, String message) throws IOException {
        try (var in = CoverageTest.class.getResourceAsStream("/moldau/" + name.replace('.', '/') + ".class")) {
            assertNotNull(in, name);
            String code = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            return code.contains("moldau/wire/message/" + message);
        }
    }
}
