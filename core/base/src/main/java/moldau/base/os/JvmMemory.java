package moldau.base.os;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import moldau.base.MemoryBudget;

/// The limits that this JVM was started with. The launcher derives them from the machine or its container.
public final class JvmMemory {
    private JvmMemory() {}

    public static MemoryBudget budget() {
        long heapBytes = Runtime.getRuntime().maxMemory();
        long directBytes = Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("MaxDirectMemorySize").getValue());
        // Without the option, the JVM allows as much direct memory as heap.
        return new MemoryBudget(heapBytes, directBytes > 0 ? directBytes : heapBytes);
    }
}
