package moldau.cli.doctor;

import java.util.List;
import java.util.Locale;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminLogDirs;
import moldau.wire.message.DescribeLogDirsResponse;

/// Has a broker measure a flush in each of its log directories, and judges the times.
final class DiskCheck {
    /// Solid-state disks and those of clouds take a few milliseconds at most.
    private static final long SLOW_NANOS = 10_000_000;
    /// The fastest drives need more than this for a write, and a system call that does nothing needs far less.
    private static final long UNREAL_NANOS = 10_000;

    private DiskCheck() {}

    /// Returns nothing for Apache Kafka, which measures nothing. Neither does it repeat a refusal, which the [LogCheck]
    /// has reported.
    static List<CheckResult> of(Requests requests, int broker, Endpoint at) {
        String step = "disk of broker " + broker;
        DescribeLogDirsResponse response;
        try {
            response = requests.ask(at, requests.admin().logDirs().describeRequest(AdminLogDirs.Detail.PROBE));
        } catch (Refused _) {
            return List.of();
        } catch (Unreachable e) {
            return List.of(CheckResult.warning(step, "The measurement of a flush has not ended: " + e.getMessage(),
                    "A disk may have stalled. See the broker's log, or try a longer --timeout."));
        }
        return response.results().stream().filter(each -> each.probeNanos() >= 0 || each.probeFailure() != null)
                .map(each -> judge(step, each)).toList();
    }

    static CheckResult judge(String step, DescribeLogDirsResponse.LogDir directory) {
        if (directory.probeFailure() != null) {
            return CheckResult.warning(step, "No flush was measured in " + directory.logDir() + ": "
                    + directory.probeFailure() + ".", "Free some space, or look for errors of the disk.");
        }
        String text = "A flush in " + directory.logDir() + " takes " + millis(directory.probeNanos()) + ".";
        if (directory.probeNanos() < UNREAL_NANOS) {
            return CheckResult.warning(step, text + " No disk is that fast, so a power failure would lose"
                    + " acknowledged records.", "Put log.dirs on a file system that honors fsync, and not on tmpfs.");
        }
        if (directory.flushMedianNanos() >= 0) {
            text += " In the last minute, the flushes of writes took " + millis(directory.flushMedianNanos())
                    + " (median) and " + millis(directory.flushP99Nanos()) + " (99th percentile).";
        }
        if (Math.max(directory.probeNanos(), directory.flushMedianNanos()) < SLOW_NANOS) {
            return CheckResult.ok(step, text);
        }
        return CheckResult.warning(step, text + " That is slow, and each write with moldau.durability=fsync waits"
                + " for it.", "Use a faster disk, raise the volume's IOPS or throughput, or move other load off it."
                + " moldau.durability=replicated avoids the wait, but a power failure of all replicas then loses"
                + " records.");
    }

    private static String millis(long nanos) {
        if (nanos < UNREAL_NANOS) return "less than " + millis(UNREAL_NANOS);
        double ms = nanos / 1e6;
        return String.format(Locale.ROOT, ms < 1 ? "%.2f ms" : ms < 10 ? "%.1f ms" : "%,.0f ms", ms);
    }
}
