package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.OffsetPlan;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class GroupResetTest extends CommandsOnNode {
    @BeforeAll
    static void fillTopics() {
        ok("", "topic", "create", "orders", "-p", "3");
        for (String each : List.of("0", "1", "2")) ok("x\n".repeat(10), "produce", "orders", "-p", each);
        fill("refunds", "x\n".repeat(10));
    }

    /// Runs `moldau group reset`, and returns the group's offsets afterward.
    private static String reset(String group, String options) {
        ok("", ("group reset " + group + " " + options + " --yes").split(" "));
        return offsets(group);
    }

    private static String offsets(String group) {
        try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            return OffsetPlan.of(admin, group).current().toString();
        }
    }

    private static void assertRefused(String group, String options, String reason) {
        String before = offsets(group);
        Said said = say("", ("group reset " + group + " " + options + " --yes").split(" "));
        assertEquals(Exit.USAGE, said.exit(), said::toString);
        assertTrue(said.err().contains(reason), said::toString);
        assertEquals(before, offsets(group));
    }

    @Test
    void aShiftCountsFromTheCommittedOffsetAndStaysInTheLog() {
        reset("billing", "--topic orders --to 3");

        assertEquals("{orders-0=3, orders-1=4, orders-2=3}", reset("billing", "-p 1 --by 1"));
        assertEquals("{orders-0=1, orders-1=2, orders-2=1}", reset("billing", "--by -2"));
        assertEquals("{orders-0=8, orders-1=2, orders-2=8}", reset("billing", "-p 0,2 --to -2"));
        assertEquals("{orders-0=10, orders-1=2, orders-2=8}", reset("billing", "-p 0 --by " + Long.MAX_VALUE));
        assertEquals("{orders-0=0, orders-1=0, orders-2=0}", reset("billing", "--by " + Long.MIN_VALUE));
    }

    @Test
    void aShiftLeavesPartitionsWithoutAnOffsetAlone() {
        reset("partial", "--topic orders -p 1 --to 5");

        assertEquals("{orders-1=4}", reset("partial", "--topic orders --by -1"));
        assertRefused("partial", "-p 1 -p 2 --by -1", "no offset in orders-2");
        assertRefused("partial", "--topic refunds --by -1", "no offset in refunds-0");
    }

    @Test
    void anUnclearChoiceChangesNothing() {
        reset("both", "--topic orders --topic refunds --to 5");

        assertRefused("both", "-p 0 --to 1", "one of orders, refunds");
        assertRefused("both", "--topic orders -p 0,3 --to 1", "no partition 3");
        assertRefused("both", "--topic orders -p -1 --to 1", "--partition needs numbers");
        assertRefused("both", "--topic orders --partition= --to 1", "--partition needs numbers");
        assertRefused("both", "--to 1 --by 1", "cannot be used together");
    }
}
