package org.apache.kafka.server.policy;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.errors.PolicyViolationException;

/// A controller's plug-in that may refuse new topics (`create.topic.policy.class.name`, KIP-108).
@SuppressWarnings("try")
public interface CreateTopicPolicy extends Configurable, AutoCloseable {
    /// @throws PolicyViolationException to reject the topic; the client receives its message
    void validate(RequestMetadata requestMetadata) throws PolicyViolationException;

    /// The requested topic. It has either a partition count and replication factor, or a replica assignment; the rest
    /// is null.
    class RequestMetadata {
        private final String topic;
        private final Integer numPartitions;
        private final Short replicationFactor;
        private final Map<Integer, List<Integer>> replicasAssignments;
        private final Map<String, String> configs;

        public RequestMetadata(
                String topic, Integer numPartitions, Short replicationFactor,
                Map<Integer, List<Integer>> replicasAssignments, Map<String, String> configs) {
            this.topic = topic;
            this.numPartitions = numPartitions;
            this.replicationFactor = replicationFactor;
            this.replicasAssignments = replicasAssignments;
            this.configs = configs;
        }

        public String topic() {
            return topic;
        }

        public Integer numPartitions() {
            return numPartitions;
        }

        public Short replicationFactor() {
            return replicationFactor;
        }

        public Map<Integer, List<Integer>> replicasAssignments() {
            return replicasAssignments;
        }

        public Map<String, String> configs() {
            return configs;
        }

        private List<Object> parts() {
            return Arrays.asList(topic, numPartitions, replicationFactor, replicasAssignments, configs);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof RequestMetadata it && parts().equals(it.parts());
        }

        @Override
        public int hashCode() {
            return parts().hashCode();
        }

        @Override
        public String toString() {
            return "RequestMetadata" + parts();
        }
    }
}
