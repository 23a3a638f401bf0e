package moldau.broker.api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import moldau.base.Loop;
import moldau.broker.config.Configs;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.Logback;
import moldau.broker.partition.Shards;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Problem;
import moldau.wire.Errors;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;

/// Changes of configs: loggers are this process's own, everything else is the controller's
/// (behaviours 129-136).
public final class AlterConfigs implements Handler {
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte APPEND = 2;

    private final int nodeId;
    private final ControllerChannel controller;
    private final Cordoning cordoning;
    private final Shards shards;
    /// By loop.
    private final Configs[] configs;

    /// Of a node without log directories of partitions.
    public AlterConfigs(int nodeId, ControllerChannel controller) {
        this(nodeId, controller, null, null, null);
    }

    AlterConfigs(int nodeId, ControllerChannel controller, Cordoning cordoning, Shards shards, Configs[] configs) {
        this.nodeId = nodeId;
        this.controller = controller;
        this.cordoning = cordoning;
        this.shards = shards;
        this.configs = configs;
    }

    @Override
    public void handle(Request request, Responder responder) {
        var body = Bodies.read(request, IncrementalAlterConfigsRequest::read);
        var results = new ArrayList<IncrementalAlterConfigsResponse.Resource>();
        var loggers = new ArrayList<IncrementalAlterConfigsRequest.Resource>(0);
        var others = new ArrayList<IncrementalAlterConfigsRequest.Resource>(body.resources().size());
        for (var each : body.resources()) {
            Problem wrong = isOurs(each) ? cordoning.check(each) : Problem.NONE;
            if (wrong.isNone() && isOurs(each)) wrong = checkListeners(each, request.loop());
            if (!wrong.isNone()) results.add(result(each, wrong.code(), wrong.message()));
            else (each.resourceType() == ConfigResource.BROKER_LOGGER ? loggers : others).add(each);
        }
        for (var each : loggers) results.add(alterLoggers(each, body.validateOnly()));
        if (others.isEmpty()) {
            responder.send(IncrementalAlterConfigsResponse.DEFAULT.withResponses(results)::write);
            return;
        }
        var question = body.withResources(others);
        controller.ask(request.asker(), question, request.version(), request.loop(), request.callback(answer -> {
            results.addAll(((IncrementalAlterConfigsResponse) answer).responses());
            responder.send(IncrementalAlterConfigsResponse.DEFAULT.withResponses(results)::write);
        }));
    }

    private boolean isOurs(IncrementalAlterConfigsRequest.Resource resource) {
        return cordoning != null && resource.resourceType() == ConfigResource.BROKER
                && resource.resourceName().equals(Integer.toString(nodeId));
    }

    /// Which listeners may change depends on this broker's file. Another node's controller would store a change that
    /// is then ignored, and a plain listener would stay open although its operator was told otherwise.
    private Problem checkListeners(IncrementalAlterConfigsRequest.Resource resource, Loop loop) {
        if (resource.configs().stream().noneMatch(each -> each.name().startsWith("listener"))) return Problem.NONE;
        var changes = new HashMap<String, String>();
        for (var each : resource.configs()) {
            if (each.configOperation() == DELETE) changes.put(each.name(), null);
            else if (each.configOperation() == SET && each.value() != null) changes.put(each.name(), each.value());
            else return Problem.NONE;
        }
        return configs[loop.index()].checkOwn(shards.on(loop).image(), changes);
    }

    private IncrementalAlterConfigsResponse.Resource alterLoggers(
            IncrementalAlterConfigsRequest.Resource resource, boolean validateOnly) {
        if (!resource.resourceName().equals(Integer.toString(nodeId))) {
            return result(resource, Errors.INVALID_REQUEST, "Log levels belong to one node. This is node " + nodeId
                    + ", so send the request to node " + resource.resourceName() + ".");
        }
        if (!Logback.isInUse()) return result(resource, Errors.INVALID_REQUEST, Logback.MISSING);
        LogLevels levels = LogLevels.ofProcess();
        var wanted = new TreeMap<String, String>();
        for (var config : resource.configs()) {
            Problem wrong = check(levels, config);
            if (!wrong.isNone()) return result(resource, wrong.code(), wrong.message());
            wanted.put(config.name(), config.configOperation() == SET ? config.value() : null);
        }
        if (!validateOnly) wanted.forEach(levels::set);
        return result(resource, Errors.NONE, null);
    }

    private static Problem check(LogLevels levels, IncrementalAlterConfigsRequest.Config config) {
        return switch (config.configOperation()) {
            // Apache Kafka's integration tests match on this text.
            case SET -> config.value() == null
                    ? new Problem(Errors.INVALID_REQUEST,
                            "Null value not supported for : " + config.name())
                    : levels.check(config.name(), config.value());
            case DELETE -> levels.check(config.name(), null);
            case APPEND -> notAllowed("APPEND");
            default -> notAllowed("SUBTRACT");
        };
    }

    private static Problem notAllowed(String operation) {
        // Apache Kafka's integration tests match on this text.
        return new Problem(Errors.INVALID_REQUEST,
                operation + " operation is not allowed for the BROKER_LOGGER resource");
    }

    private static IncrementalAlterConfigsResponse.Resource result(
            IncrementalAlterConfigsRequest.Resource resource, short error, String message) {
        return new IncrementalAlterConfigsResponse.Resource(
                error, message, resource.resourceType(), resource.resourceName());
    }
}
