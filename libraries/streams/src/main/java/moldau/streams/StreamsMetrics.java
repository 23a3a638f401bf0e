package moldau.streams;

import java.util.Map;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.metrics.Sensor;
import moldau.client.common.metrics.Sensor.RecordingLevel;

/// The metrics of an instance. Processors and stores can add their own.
public interface StreamsMetrics {
    /// Returns all metrics by name.
    Map<MetricName, ? extends Metric> metrics();

    /// Adds a sensor as [#addRateTotalSensor] does, which also reports its recorded values as `OPERATION-latency-avg`
    /// and `OPERATION-latency-max`.
    default Sensor addLatencyRateTotalSensor(
            String scopeName, String entityName, String operationName, RecordingLevel recordingLevel, String... tags) {
        throw withoutSensors();
    }

    /// Adds a sensor that counts its calls as `OPERATION-rate` and `OPERATION-total` in the group
    /// `stream-SCOPE-metrics`. The metrics have the tags `thread-id` and `SCOPE-id`, whose value is the entity.
    ///
    /// @param tags further tags, as alternating names and values
    default Sensor addRateTotalSensor(
            String scopeName, String entityName, String operationName, RecordingLevel recordingLevel, String... tags) {
        throw withoutSensors();
    }

    /// Returns the sensor with this name. If there is none, it creates one without metrics.
    default Sensor addSensor(String name, RecordingLevel recordingLevel) {
        return addSensor(name, recordingLevel, new Sensor[0]);
    }

    /// Returns or creates a sensor with parents.
    ///
    /// @param parents sensors that also record every value of this one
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
