package moldau.streams.engine.run;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicBoolean;

/// Gives back the heap that the JVM has begun with for no other reason than the size of the machine. G1 begins with a
/// 64th of the machine's memory, fills most of that with young objects however few of them live, and shrinks a heap
/// only after it has looked at all of it. From a small one it grows by what collections cost.
final class FirstHeap {
    /// With so little in use a full collection takes some tens of milliseconds.
    private static final long USED_BYTES_MAX = 64 << 20;
    /// A smaller heap has nothing to give back.
    private static final long SPARE_BYTES_MIN = 128 << 20;
    private static final AtomicBoolean IS_DONE = new AtomicBoolean();

    private FirstHeap() {}

    /// Once in a process, and not if the program has said what heap to begin with.
    static void giveBack() {
        if (IS_DONE.getAndSet(true)) return;
        Runtime heap = Runtime.getRuntime();
        boolean isWorthIt = heap.totalMemory() - heap.freeMemory() <= USED_BYTES_MAX
                && heap.freeMemory() >= SPARE_BYTES_MIN;
        if (isWorthIt && isOfG1sChoice()) System.gc();
    }

    private static boolean isOfG1sChoice() {
        try {
            HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return vm != null && vm.getVMOption("UseG1GC").getValue().equals("true")
                    && vm.getVMOption("InitialHeapSize").getOrigin() == VMOption.Origin.ERGONOMIC
                    && vm.getVMOption("InitialRAMPercentage").getOrigin() == VMOption.Origin.DEFAULT;
        } catch (IllegalArgumentException | LinkageError _) {
            // Another JVM, or one without the module jdk.management.
            return false;
        }
    }
}
