package moldau.cli.doctor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminRequest;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.MetadataResponse;

/// Sends each request once and to one address. An ordinary client retries elsewhere, which would hide the failure.
record Requests(ClusterAdmin admin, int timeoutMs) {
    /// Blocks, and throws `Refused` or `Unreachable`. After a timeout the connection is closed, so that a request
    /// without a response does not hold up the next one.
    <V> V ask(Endpoint at, AdminRequest<V> request) {
        return admin.await(request.within(timeoutMs).sendTo(at), admin.nowMs() + 2L * timeoutMs);
    }

    /// @param topics null for all
    MetadataResponse metadata(Endpoint at, List<String> topics) {
        return ask(at, admin.topics().metadataRequest(topics, false));
    }

    /// Asks for the settings of a broker, which only that broker describes.
    List<DescribeConfigsResponse.Resource> brokerConfigs(Endpoint at, int broker, List<String> keys) {
        return ask(at, admin.configs().describeRequest(AdminConfigs.BROKER, List.of(Integer.toString(broker)), keys));
    }

    /// Whether another broker than `broker` responds at an address. A broker refuses to describe the settings of
    /// another one as an invalid request. False if that cannot be told, as without the permission.
    boolean reachesAnother(Endpoint at, int broker) {
        try {
            return brokerConfigs(at, broker, List.of("broker.id")).stream()
                    .anyMatch(each -> each.errorCode() == Errors.INVALID_REQUEST);
        } catch (Refused | Unreachable _) {
            return false;
        }
    }

    /// Returns settings by the name of their resource, without the resources that the broker does not describe.
    Map<String, Map<String, String>> configs(Endpoint at, byte type, List<String> names, List<String> keys) {
        var found = new HashMap<String, Map<String, String>>();
        for (var each : ask(at, admin.configs().describeRequest(type, names, keys))) {
            if (each.errorCode() != Errors.NONE) continue;
            var values = new HashMap<String, String>();
            for (var config : each.configs()) if (config.value() != null) values.put(config.name(), config.value());
            found.put(each.resourceName(), values);
        }
        return found;
    }
}
