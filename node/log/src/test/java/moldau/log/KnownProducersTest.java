package moldau.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import moldau.base.fault.DiskFault;
import moldau.base.sim.SimDisk;
import org.junit.jupiter.api.Test;

final class KnownProducersTest {
    @Test
    void aFailedReadOfTheSnapshotDoesNotExposeAnOpenTransaction() {
        SimDisk disk = Written.disk();
        Log before = Written.create(disk, Written.SMALL);
        Written.append(before, Written.transactional(2, 0, 0, "open"));
        Written.close(before);
        Log log = Written.reopened(disk, Written.SMALL, new OpeningHints(true, 1, 0, 1, Written.NOW));

        disk.ills().failsReads(true);
        assertThrows(DiskFault.class, log::lastStableOffset);
        disk.ills().heal();

        assertEquals(1, log.highWatermark());
        assertEquals(0, log.lastStableOffset());
    }
}
