package moldau.state.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import moldau.state.group.common.Topics;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Classic members name their topics, so no other member may get their partitions while a name changes its meaning.
final class MigrationWithDeletedTopicTest extends MixedGroupCase {
    private static final Uuid OTHER_ID = new Uuid(8, 8);

    @Test
    void aClassicMemberKeepsThePartitionsOfATopicThatIsDeletedDuringTheUpgrade() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        deleteOrders();
        m1.join("orders");
        undeleteOrders();
        m1.beat();
        assertEquals("", m1.holds(), "the classic member has not given anything up");

        rejoin(classic, "");
        m1.beat();
        assertEquals("orders-1 orders-2", m1.holds());
    }

    @Test
    void aClassicMemberThatSaysItOwnsADeletedTopicHasNotGivenItUp() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        deleteOrders();
        rejoin(classic, "orders-0 orders-1 orders-2");
        undeleteOrders();
        m1.beat();
        assertEquals("", m1.holds(), "the classic member may still read all");

        rejoin(classic, "");
        m1.beat();
        assertEquals("orders-1 orders-2", m1.holds());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, true", "false, false"})
    void aClassicMemberKeepsItsPartitionsFromOthersWhenANewTopicTakesTheName(boolean isKept, boolean joinsFirst) {
        String classic = classicMember("orders-0 orders-1 orders-2");
        if (joinsFirst) m1.join("orders");
        deleteOrders();
        if (!isKept) stage.kept.clear();
        if (!joinsFirst) m1.join("orders");
        createOrders(OTHER_ID);
        m1.beat();
        assertEquals("", m1.holds(), "the classic member reads the new topic by its name");
        int generation = rejoin(classic, "orders-0 orders-1 orders-2").generationId();
        assertEquals("", sync(classic, generation));
        m1.beat();
        assertEquals("", m1.holds(), "the classic member has only been told to give them up");

        generation = rejoin(classic, "").generationId();
        m1.beat();
        assertEquals("orders-0", sync(classic, generation));
        assertEquals("orders-1 orders-2", m1.holds());
        assertEquals(Errors.NONE, stage.beat(classic, generation));
    }

    @Test
    void aClassicMemberKeepsItsPartitionsWhenTheOlderOfTwoDeletedTopicsComesBack() {
        Uuid older = stage.id("orders");
        String classic = classicMember("orders-0 orders-1 orders-2");
        deleteOrders();
        createOrders(OTHER_ID);
        deleteOrders();
        m1.join("orders");
        stage.kept.remove(older);
        createOrders(older);
        m1.beat();
        assertEquals("", m1.holds(), "the classic member has not given anything up");

        rejoin(classic, "");
        m1.beat();
        assertEquals("orders-1 orders-2", m1.holds());
    }

    @Test
    void anUpgradeByAStaticMemberAssignsNoDeletedTopic() {
        staticMembers("orders-0 orders-1 orders-2");
        deleteOrders();
        Player restarted = new Player(stage, "m1", "i0").join("orders");
        assertEquals(2, restarted.epoch(), "the targets are new");
        assertEquals("", restarted.holds());

        undeleteOrders();
        restarted.beat();
        assertEquals("orders-0 orders-1 orders-2", restarted.holds());
    }

    private void createOrders(Uuid id) {
        stage.ids.put("orders", id);
        stage.topics.put("orders", 3);
        stage.coordinator.topicsChanged(Set.of("orders"), true);
    }

    private void deleteOrders() {
        stage.kept.put(stage.id("orders"), new Topics.Kept("orders", 3));
        stage.topics.remove("orders");
        stage.coordinator.topicsChanged(Set.of("orders"), true);
    }

    private void undeleteOrders() {
        stage.kept.clear();
        stage.topics.put("orders", 3);
        stage.coordinator.topicsChanged(Set.of("orders"), true);
    }
}
