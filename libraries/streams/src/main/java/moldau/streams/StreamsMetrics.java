package moldau.streams;

import java.util.Map;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.metrics.Sensor;
import moldau.client.common.metrics.Sensor.RecordingLevel;

/// The numbers of an instance, to which processors and stores may add their own.
public interface StreamsMetrics {
    /// All of them, by name.
    Map<MetricName, ? extends Metric> metrics();

    /// As [#addRateTotalSensor], and with `OPERATION-latency-avg` and `OPERATION-latency-max` of the recorded values.
    default Sensor addLatencyRateTotalSensor(
            String scopeName, String entityName, String operationName, RecordingLevel recordingLevel, String... tags) {
        throw withoutSensors();
    }

    /// A sensor that counts its calls in `OPERATION-rate` and `OPERATION-total` of the group `stream-SCOPE-metrics`.
    /// They have the tags `thread-id` and `SCOPE-id`, which is the entity.
    ///
    /// @param tags more names and values, in turns
    default Sensor addRateTotalSensor(
            String scopeName, String entityName, String operationName, RecordingLevel recordingLevel, String... tags) {
        throw withoutSensors();
    }

    /// The sensor of this name, made without any metrics if there is none.
    default Sensor addSensor(String name, RecordingLevel recordingLevel) {
        return addSensor(name, recordingLevel, new Sensor[0]);
    }

    /// @param parents record all that it records
    default Sensor addSensor(String name, RecordingLevel recordingLevel, Sensor... parents) {
        throw withoutSensors();
    }

    /// Removes a sensor with its metrics.
    default void removeSensor(Sensor sensor) {
        throw withoutSensors();
    }

    private UnsupportedOperationException withoutSensors() {
        return new UnsupportedOperationException(getClass().getName() + " has no sensors. Use those of a context.");
    }
}
