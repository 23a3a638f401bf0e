package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.wire.Errors;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.inventory.ThrottleList;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.mirror.TopicMirror;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What tools that delete, replace or copy a topic's settings see of Moldau's state, and what they can do to it.
class DeclaredSettingsTest {
    private static final String THROTTLES = ThrottleList.OF_FOLLOWERS;
    private static final String OF_A_MOVE = "0:2,0:2000000108";
    private static final Map<String, String> STATE = Map.of(TopicMirror.MOVED_TO, "elsewhere",
            TopicMirror.SOURCE_ID, "id", TopicMirror.PROMOTED_AT, "1000:1", TopicState.RESTORE_FROM, "a backup",
            THROTTLES, OF_A_MOVE);
    private static final Map<String, String> DECLARED = Map.of("retention.ms", "86400000");

    private final Map<String, Integer> reached = new TreeMap<>();
    private Workplace at;
    private OperatedSite site;

    @BeforeEach
    void createATopicWithState(@TempDir Path files) {
        at = new Workplace(1, files, reached);
        site = at.sites.getFirst();
        at.must(site, "topic", "create", "orders", "-p", "2", "-c", "segment.ms=600000");
        STATE.forEach(this::set);
    }

    @ParameterizedTest
    @EnumSource
    void aToolReadsBackWhatItDeclaredAndTheStateStays(DeclarativeTool.Way way) {
        enforce(way, DECLARED);

        assertEquals(DECLARED, DeclarativeTool.own(listed("orders")));
        assertEquals(STATE, byName("orders"));
        assertTrue(CarriedSettings.values(listed("orders")).entrySet().containsAll(STATE.entrySet()));
    }

    @ParameterizedTest
    @EnumSource
    void aToolSetsAndRemovesItsOwnThrottleBesideThatOfAMove(DeclarativeTool.Way way) {
        enforce(way, Map.of(THROTTLES, "1:1"));
        assertEquals(Map.of(THROTTLES, "1:1"), DeclarativeTool.own(listed("orders")));
        assertEquals("1:1," + OF_A_MOVE, byName("orders").get(THROTTLES));

        enforce(way, Map.of());
        assertEquals(STATE, byName("orders"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "0:3"})
    void aThrottleThatCoversTheMovingPartitionReplacesThatOfTheMove(String list) {
        set(THROTTLES, list);

        assertEquals(list, byName("orders").get(THROTTLES));
    }

    @Test
    void aRestoreFinishesBesideBothTools() {
        at.must(site, "topic", "create", "audit");
        propagate();
        assertEquals(Errors.NONE, ProducerLoad.tryOnce(site, "audit"));
        at.must(site, "topic", "delete", "orders", "--yes");
        at.must(site, "backup", "s3://backups/west", "--allow-unencrypted");
        at.addDeclarativeTools();

        at.must(site, "restore", "s3://backups/west", "--topics", "audit", "--as", "audit-old");

        assertTrue(reached.keySet().containsAll(List.of("STRIMZI met a restore", "TERRAFORM met a restore")));
        assertEquals(1, SiteReader.topic(site.admin, site.admin.topics().find("audit-old")).partitions.getFirst().end);
    }

    @Test
    void aPersonDeletesStateByItsName() {
        STATE.keySet().forEach(each -> at.must(site, "topic", "alter", "orders", "--unset", each));
        propagate();

        assertEquals(Map.of(), byName("orders"));
    }

    @Test
    void theOwnerOfATopicCopiesAllItsSettingsAndGetsNoState() {
        at.must(site, "acl", "grant", "limited", "all", "topic", "clone");
        propagate();
        Map<String, String> login = OperatedSite.login("limited");
        login.put("bootstrap.servers", site.at(OperatedSite.LOGIN_PORT));

        try (ClusterAdmin owner = site.admin.openAnother(login)) {
            Map<String, String> all = CarriedSettings.values(listed("orders"));
            owner.topics().create(new TopicSpec("clone", 1, (short) 1, all), false);
        }
        propagate();

        assertEquals(Map.of(), byName("clone"));
        assertEquals("600000", DeclarativeTool.own(listed("clone")).get("segment.ms"));
    }

    @Test
    void aNewTopicIsNobodysPromotedCopy() {
        at.must(site, "topic", "create", "clone", "-c", TopicMirror.SOURCE_ID + "=id",
                "-c", TopicMirror.PROMOTED_AT + "=1000:1");

        assertEquals(Map.of(), byName("clone"));
    }

    @ParameterizedTest
    @EnumSource
    void anOldListThatIsWrittenBackBringsNoStateBack(DeclarativeTool.Way way) {
        Map<String, String> all = CarriedSettings.values(listed("orders"));
        STATE.keySet().forEach(each -> at.must(site, "topic", "alter", "orders", "--unset", each));

        enforce(way, all);

        assertEquals(Map.of(), byName("orders"));
        assertEquals(all.get("retention.ms"), DeclarativeTool.own(listed("orders")).get("retention.ms"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"moldau", "moldau-mirror", "moldau-mirror-back"})
    void theClientIdsOfCommandsAndMirrorsGetTheSameList(String clientId) {
        try (ClusterAdmin named = site.admin.openAnother(
                Map.of("bootstrap.servers", site.at(OperatedSite.OPEN_PORT), "client.id", clientId))) {
            assertEquals(listed("orders"), named.configs().of(AdminConfigs.TOPIC, "orders", null));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"client.id=moldau", "client.id=mine"})
    void describeShowsTheStateApartFromTheSettings(String client) {
        String json = at.must(site, "topic", "describe", "orders", "-o", "json", "-X", client).out();

        assertTrue(json.contains("\"configs\":{\"segment.ms\":\"600000\"}"), json);
        assertTrue(json.substring(json.indexOf("\"managed\"")).contains("elsewhere"), json);
    }

    private void set(String key, String value) {
        site.admin.configs().alter(AdminConfigs.TOPIC, "orders", List.of(new ConfigOp(key, ConfigOp.SET, value)));
        propagate();
    }

    private void enforce(DeclarativeTool.Way way, Map<String, String> declared) {
        Request request = way.request("orders", DeclarativeTool.own(listed("orders")), declared);
        assertEquals(Errors.NONE, DeclarativeTool.error(site.admin.links().askAny(request, Response.class)));
        propagate();
    }

    private void propagate() {
        at.universe.run(600 * Workplace.MILLI);
    }

    private List<DescribeConfigsResponse.Config> listed(String topic) {
        return site.admin.configs().of(AdminConfigs.TOPIC, topic, null);
    }

    private Map<String, String> byName(String topic) {
        return DeclarativeTool.own(site.admin.configs().of(AdminConfigs.TOPIC, topic, List.copyOf(STATE.keySet())));
    }
}
