package moldau.broker.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import moldau.base.Clock;
import moldau.base.Containment;
import moldau.base.Task;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.state.group.common.MembershipEvent;
import moldau.wire.message.DescribeClusterResponse.GroupActivity;
import moldau.wire.observer.MembershipChange;
import org.junit.jupiter.api.Test;

class GroupHistoriesTest {
    private final Clock clock = new Universe(1, Weather.CALM).host("n1").boot(1).clock();
    private final List<String> lines = new ArrayList<>();
    private final List<Task> summaries = new ArrayList<>();
    private final GroupHistories histories = new GroupHistories(
            new ObserverSwitch(Containment.none(clock), clock, true), clock,
            new GroupEventLog(lines::add, summaries::add), 100_000);

    private void leave(String group, String member, String reason) {
        histories.saw(new MembershipEvent(group, MembershipChange.LEFT,
                new MembershipEvent.Who(member, null, "app", "/10.0.0.1"), "", reason));
    }

    private int kept(String group) {
        return histories.describe(group, () -> GroupActivity.DEFAULT).events().size();
    }

    @Test
    void aClientsWordsStayWithinOneShortLine() {
        leave("g", "m", "bye\nERROR forged");
        leave("g", "m", "x".repeat(30_000));

        assertEquals("Group g: member m (client app at 10.0.0.1) left; its reason: bye\\nERROR forged", lines.get(0));
        assertTrue(lines.get(1).length() < 400);
    }

    @Test
    void repeatsAreSummarizedAndTheLatestAreKept() {
        for (int i = 0; i < 100; i++) leave("g", "m" + i, "");
        assertEquals(GroupEventLog.REPEATS_MAX, lines.size());
        assertEquals(GroupHistories.EVENTS_MAX, kept("g"));

        summaries.forEach(Task::run);
        assertEquals("Group g: 80 more like this in the last minute: member m99 (client app at 10.0.0.1) left",
                lines.getLast());
    }

    @Test
    void manyGroupsShareOneLimit() {
        for (int i = 0; i < 5_000; i++) leave("g" + i, "m", "");

        assertEquals(List.of(0, 1), List.of(kept("g0"), kept("g4999")));
    }
}
