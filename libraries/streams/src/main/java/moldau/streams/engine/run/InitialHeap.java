package moldau.streams.engine.run;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.concurrent.atomic.AtomicBoolean;

/// Shrinks an oversized initial heap with one full GC. By default G1 starts with 1/64 of the machine's memory, fills
/// most of it with young objects however few are live, and shrinks only after marking the whole heap. A small heap
/// grows again as GC overhead requires.
final class InitialHeap {
    /// Up to this heap usage, a full GC takes only some tens of milliseconds.
    private static final long USED_BYTES_MAX = 64 << 20;
    /// With less free heap than this, shrinking is not worthwhile.
    private static final long SPARE_BYTES_MIN = 128 << 20;
    private static final AtomicBoolean IS_DONE = new AtomicBoolean();

    private InitialHeap() {}

    /// Shrinks the heap at most once per process, and only if the user has not set an initial heap size.
    static void giveBack() {
        if (IS_DONE.getAndSet(true) || !isOfG1sChoice()) return;
        long keptBytes = keptBytes();
        long spareBytes = Runtime.getRuntime().totalMemory() - keptBytes;
        if (keptBytes <= USED_BYTES_MAX && spareBytes >= SPARE_BYTES_MIN) System.gc();
    }

    /// Returns what the collections so far have kept. Eden is left out, because it is mostly garbage, which costs a
    /// collection nothing.
    private static long keptBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(each -> each.getType() == MemoryType.HEAP && !each.getName().contains("Eden"))
                .mapToLong(each -> each.getUsage().getUsed()).sum();
    }

    private static boolean isOfG1sChoice() {
        try {
            HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return vm != null && vm.getVMOption("UseG1GC").getValue().equals("true")
                    && vm.getVMOption("InitialHeapSize").getOrigin() == VMOption.Origin.ERGONOMIC
                    && vm.getVMOption("InitialRAMPercentage").getOrigin() == VMOption.Origin.DEFAULT;
        } catch (IllegalArgumentException | LinkageError _) {
            // This JVM is not HotSpot, or lacks the module jdk.management.
            return false;
        }
    }
}
