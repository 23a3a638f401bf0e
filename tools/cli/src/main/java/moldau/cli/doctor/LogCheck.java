package moldau.cli.doctor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminLogDirs;
import moldau.wire.Errors;
import moldau.wire.message.DescribeLogDirsResponse;

/// Asks a broker for the logs that lack segments, and for the coordinators that cannot load.
final class LogCheck {
    private static final int SHOWN_MAX = 5;

    private LogCheck() {}

    /// Returns only problems. Apache Kafka reports none, so silence is no proof of health.
    static List<CheckResult> of(Requests requests, int broker, Endpoint at) {
        String step = "logs of broker " + broker;
        DescribeLogDirsResponse response;
        try {
            response = requests.ask(at, requests.admin().logDirs().describeRequest(AdminLogDirs.Detail.DAMAGE));
        } catch (Refused | Unreachable e) {
            return List.of(CheckResult.skipped(step, "They cannot be described: " + e.getMessage()));
        }
        if (response.errorCode() != Errors.NONE) {
            return List.of(CheckResult.skipped(step, "They cannot be described: " + Errors.name(response.errorCode())));
        }
        var shown = new ArrayList<>(response.damagedLogs().stream().map(each -> result(step, each))
                .sorted(Comparator.comparing(CheckResult::status).reversed()).limit(SHOWN_MAX).toList());
        int more = response.damagedLogs().size() - shown.size();
        if (more > 0) shown.add(CheckResult.warning(step, "Further damaged logs: " + more + ".", "See its log."));
        return shown;
    }

    private static CheckResult result(String step, DescribeLogDirsResponse.Damage log) {
        String fix = log.missingOffsets() == 0 ? "Let another replica lead. The broker's log has the details."
                : "The broker repairs this by itself if it has disk space and the other replicas run. To go on without"
                        + " those that are down, set moldau.repair.wait.ms to 0.";
        if (log.loadFailure() != null) {
            return CheckResult.failed(step, "The coordinator on " + log.partition() + " cannot load its state: "
                    + log.loadFailure() + ".", fix);
        }
        String text = log.partition() + " lacks the segments of " + log.missingOffsets() + " offsets";
        return log.blocksReaders() ? CheckResult.failed(step, text + ", and consumers cannot read past them.", fix)
                : CheckResult.warning(step, text + ".", fix);
    }
}
