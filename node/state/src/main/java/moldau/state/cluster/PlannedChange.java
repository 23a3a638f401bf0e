package moldau.state.cluster;

import java.util.List;
import moldau.wire.record.MetadataRecord;

/// A change of one partition that an operator or a timer wants, and that may replace a healthy leader. It is decided
/// anew when that leader has handed over, because the cluster may have changed meanwhile.
interface PlannedChange {
    /// @param records receives the change, if there is one
    Problem decide(Scene scene, List<MetadataRecord> records);

    /// Takes the changes of one request, and gives their results.
    interface Sink {
        Problem submit(String topic, int index, PlannedChange change);
    }
}
