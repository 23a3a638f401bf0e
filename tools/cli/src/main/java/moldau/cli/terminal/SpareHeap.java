package moldau.cli.terminal;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import moldau.base.os.JobGuard;
import moldau.base.os.Periodic;

/// Gives the heap that a burst of work has taken back to the operating system. A collector shrinks the heap only when
/// it collects all of it, and a quiet process never gives it a reason to. So this asks for one collection when the heap
/// has grown and the process has been quiet for a while. It is for a JVM that is Moldau's own.
public final class SpareHeap {
    private static final String FREE_PERCENT_MAX = "MaxHeapFreeRatio";
    private static final long LOOK_MS = 5_000;
    private static final int QUIET_LOOKS_MIN = 3;
    /// A heap that has grown by less than this, or by less than a quarter, is not worth a collection.
    private static final long GROWTH_BYTES_MIN = 16 << 20;
    /// A process that allocates more in one look would soon grow its heap again.
    private static final long QUIET_ALLOCATED_BYTES_MAX = 50 << 20;
    /// A collection that stops the process also waits until that uses less than a twentieth of a core.
    private static final long QUIET_CPU_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(LOOK_MS) / 20;

    /// What a process has used since it started, and the present size of its heap.
    record Usage(long heapBytes, long allocatedBytes, long cpuNanos) {}

    private final boolean collectionPauses;
    private Usage last;
    /// The least that the heap has had since the last collection.
    private long settledBytes;
    private int quietLooks;

    SpareHeap(boolean collectionPauses, Usage first) {
        this.collectionPauses = collectionPauses;
        this.last = first;
        this.settledBytes = first.heapBytes;
    }

    /// Watches this process until the result is closed.
    public static Periodic watch(JobGuard guard) {
        long startBytes = Runtime.getRuntime().totalMemory();
        return new Periodic(guard, () -> LOOK_MS, new Runnable() {
            /// It is made by the first look, so that the start of the process does not wait for the JVM's beans.
            private SpareHeap heap;

            @Override
            public void run() {
                if (heap == null) heap = new SpareHeap(!collectsConcurrently(), new Usage(startBytes, 0, 0));
                if (!heap.isDue(usage())) return;
                shrink();
                heap.collected(Runtime.getRuntime().totalMemory());
            }
        }).start();
    }

    /// Takes one look, and returns whether to collect now.
    boolean isDue(Usage now) {
        boolean isQuiet = now.allocatedBytes - last.allocatedBytes <= QUIET_ALLOCATED_BYTES_MAX
                && (!collectionPauses || now.cpuNanos - last.cpuNanos <= QUIET_CPU_NANOS_MAX);
        quietLooks = isQuiet ? Math.min(quietLooks + 1, QUIET_LOOKS_MIN) : 0;
        settledBytes = Math.min(settledBytes, now.heapBytes);
        last = now;
        return quietLooks == QUIET_LOOKS_MIN
                && now.heapBytes - settledBytes >= Math.max(GROWTH_BYTES_MIN, settledBytes / 4);
    }

    /// What a collection has left is in use, so only further growth makes another one due.
    void collected(long heapBytes) {
        settledBytes = heapBytes;
    }

    /// A collector would keep over three times what is in use, which suits a busy process. So this collection alone
    /// leaves only the free room without which the heap would grow again.
    private static void shrink() {
        var vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String usual = vm.getVMOption(FREE_PERCENT_MAX).getValue();
        vm.setVMOption(FREE_PERCENT_MAX, vm.getVMOption("MinHeapFreeRatio").getValue());
        try {
            System.gc();
        } finally {
            vm.setVMOption(FREE_PERCENT_MAX, usual);
        }
    }

    private static Usage usage() {
        return new Usage(Runtime.getRuntime().totalMemory(),
                ManagementFactory.getPlatformMXBean(ThreadMXBean.class).getTotalThreadAllocatedBytes(),
                ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos());
    }

    private static boolean collectsConcurrently() {
        var vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return vm.getVMOption("UseG1GC").getValue().equals("true")
                && vm.getVMOption("ExplicitGCInvokesConcurrent").getValue().equals("true");
    }
}
