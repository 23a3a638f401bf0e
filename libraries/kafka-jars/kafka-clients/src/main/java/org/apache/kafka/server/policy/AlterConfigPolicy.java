package org.apache.kafka.server.policy;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;

/// A controller's plug-in that may refuse changes of settings (`alter.config.policy.class.name`, KIP-133).
@SuppressWarnings("try")
public interface AlterConfigPolicy extends Configurable, AutoCloseable {
    /// @throws PolicyViolationException to reject the change; the client receives its message
    void validate(RequestMetadata requestMetadata) throws PolicyViolationException;

    /// The keys that a request names, with the values that they would have; null for one that is taken away.
    class RequestMetadata {
        private final ConfigResource resource;
        private final Map<String, String> configs;

        public RequestMetadata(ConfigResource resource, Map<String, String> configs) {
            this.resource = resource;
            this.configs = configs;
        }

        public ConfigResource resource() {
            return resource;
        }

        public Map<String, String> configs() {
            return configs;
        }

        private List<Object> parts() {
            return Arrays.asList(resource, configs);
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
