package org.apache.kafka.common.test;

import java.lang.reflect.Proxy;
import moldau.kafkatests.MissingClass;
import moldau.kafkatests.NodeProcesses;

/// A broker as tests see it: can be stopped and started, and is closed otherwise.
final class Brokers {
    static Object of(NodeProcesses nodes, int id) {
        return Proxy.newProxyInstance(
                Brokers.class.getClassLoader(),
                new Class<?>[] {kafka.server.KafkaBroker.class},
                (proxy, m, args) -> {
                    switch (m.getName()) {
                        case "shutdown":
                            nodes.stopBroker(id);
                            return null;
                        case "startup":
                            nodes.startBroker(id);
                            return null;
                        case "awaitShutdown":
                            return null;
                        case "isShutdown":
                            return !nodes.alive(id);
                        case "hashCode":
                            return id;
                        case "equals":
                            return proxy == args[0];
                        case "toString":
                            return "broker " + id;
                        default:
                            throw new MissingClass("needs the broker's " + m.getName());
                    }
                });
    }

    private Brokers() {}
}
