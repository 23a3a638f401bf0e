package moldau.cli.doctor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Sends each request once and to one address. An ordinary client retries elsewhere, which would hide the failure.
record Requests(Links links, int timeoutMs) {
    /// Blocks, and throws `Refused` or `Unreachable`. After a timeout the connection is closed, so that a request
    /// without a response does not hold up the next one.
    Response ask(Endpoint at, Request request) {
        return links.await(links.ask(at, request, Short.MAX_VALUE, timeoutMs), links.nowMs() + 2L * timeoutMs);
    }

    /// Whether another broker than `broker` responds at an address. A broker refuses to describe the settings of
    /// another one as an invalid request. False if that cannot be told, as without the permission.
    boolean reachesAnother(Endpoint at, int broker) {
        var request = DescribeConfigsRequest.DEFAULT.withResources(List.of(
                new DescribeConfigsRequest.Resource(Admin.BROKER, Integer.toString(broker), List.of("broker.id"))));
        try {
            return ((DescribeConfigsResponse) ask(at, request)).results().stream()
                    .anyMatch(each -> each.errorCode() == Errors.INVALID_REQUEST);
        } catch (Refused | Unreachable _) {
            return false;
        }
    }

    /// Returns settings by the name of their resource, without the resources that the broker does not describe.
    Map<String, Map<String, String>> configs(Endpoint at, byte type, List<String> names, List<String> keys) {
        var request = DescribeConfigsRequest.DEFAULT.withResources(
                names.stream().map(name -> new DescribeConfigsRequest.Resource(type, name, keys)).toList());
        var found = new HashMap<String, Map<String, String>>();
        for (var each : ((DescribeConfigsResponse) ask(at, request)).results()) {
            if (each.errorCode() != Errors.NONE) continue;
            var values = new HashMap<String, String>();
            for (var config : each.configs()) if (config.value() != null) values.put(config.name(), config.value());
            found.put(each.resourceName(), values);
        }
        return found;
    }
}
