package moldau.base.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Loop;
import moldau.base.Path;
import moldau.base.Task;
import org.junit.jupiter.api.Test;

final class TurnBudgetTest {
    private final Universe universe = new Universe(1, Weather.CALM);
    private final SimWorld world = universe.host("node").boot(1);
    private final Loop loop = world.loops().data(0);
    private final Disk disk = world.disk(new LogDir("/data"));

    private void turn(Task task) {
        universe.turnBudget().enforce(10, 100);
        loop.insist(task);
        universe.run(1_000_000_000L);
    }

    private void write(int files, int bytes) {
        for (int i = 0; i < files; i++) {
            try (Disk.File file = disk.open(new Path("file" + i), Disk.Mode.WRITE)) {
                file.write(0, ByteBuffer.allocate(bytes));
            }
        }
    }

    @Test
    void eachTurnHasItsOwnBudgetAndJobsHaveNone() {
        turn(() -> write(5, 20));
        turn(() -> write(5, 20));
        turn(() -> world.work().run(null, () -> write(50, 1000), loop, _ -> { }));

        assertEquals(50, disk.list(Path.ROOT).size());
    }

    @Test
    void tooManyOperationsBytesOrNamesFailTheRun() {
        assertThrows(AssertionError.class, () -> turn(() -> write(11, 1)));
        assertThrows(AssertionError.class, () -> turn(() -> write(1, 101)));
        assertThrows(AssertionError.class, () -> turn(() -> disk.list(Path.ROOT)));
    }
}
