package moldau.streams.twin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each form of each operation of the DSL, with and without names, makes the nodes, stores and topics that it makes in
/// Apache Kafka Streams, and uses up as many numbers: those of an aggregation after it show that.
@Tag("long")
@Tag("libraries")
class EveryOperationTest {
    private static final List<String> RECEIVERS = List.of("StreamsBuilder", "KStream", "KTable", "KGroupedStream",
            "KGroupedTable", "TimeWindowedKStream", "TimeWindowedKStream/sliding", "SessionWindowedKStream",
            "CogroupedKStream", "TimeWindowedCogroupedKStream", "TimeWindowedCogroupedKStream/sliding",
            "SessionWindowedCogroupedKStream");
    private static final int STRICT = 8;
    private static final Pattern GENERATED = Pattern.compile("[\\w-]*\\d{10}[\\w-]*");
    private static final Duration SECOND = Duration.ofSeconds(1);

    @Test
    void namesAndNumbersAreThoseOfApacheKafkaStreams() throws Exception {
        Map<String, String> expected = all("org.apache.kafka.streams.", 0, STRICT);
        Map<String, String> found = all("moldau.streams.", 0, STRICT);

        expected.values().removeIf(text -> !text.startsWith("Topologies"));
        assertTrue(expected.size() > 1000, "Kafka Streams refuses most of the programs");
        assertAlike(expected, found);
    }

    @Test
    void theSameGeneratedNamesAreRefusedOnRequest() throws Exception {
        Map<String, String> expected = all("org.apache.kafka.streams.", STRICT, STRICT + 4);
        expected.values().removeIf(text -> !text.startsWith("["));

        assertTrue(expected.size() > 400, "Kafka Streams takes most of the programs");
        assertAlike(expected, all("moldau.streams.", STRICT, STRICT + 4));
    }

    private static void assertAlike(Map<String, String> expected, Map<String, String> found) {
        List<String> differing = expected.keySet().stream()
                .filter(call -> !expected.get(call).equals(found.get(call))).toList();
        for (String call : differing) {
            assertEquals(expected.get(call), found.get(call), call + ", the first of " + differing.size());
        }
    }

    /// By the call and the number of its variant, whose bits [Trial] reads.
    private static Map<String, String> all(String library, int fromVariant, int toVariant)
            throws ReflectiveOperationException {
        Map<String, String> texts = new TreeMap<>();
        for (String receiver : RECEIVERS) {
            for (Method method : new Trial(library, 0).type(receiver.split("/")[0]).getMethods()) {
                if (method.getDeclaringClass() == Object.class || method.getName().matches("build|add.*|query.*")) {
                    continue;
                }
                for (int variant = fromVariant; variant < toVariant; variant++) {
                    String call = receiver + "." + method.getName()
                            + Arrays.stream(method.getParameterTypes()).map(Class::getSimpleName).toList() + variant;
                    texts.put(call, new Trial(library, variant).text(receiver, method));
                }
            }
        }
        return texts;
    }

    /// One call in a program of its own, by reflection, so that one text serves both libraries.
    private static final class Trial {
        private final String library;
        private final boolean namesNodes;
        private final boolean namesStores;
        private final boolean isOptimized;
        private final Object builder;
        private int names;

        Trial(String library, int variant) throws ReflectiveOperationException {
            this.library = library;
            namesNodes = (variant & 1) != 0;
            namesStores = (variant & 2) != 0;
            isOptimized = (variant & 4) != 0;
            builder = variant < STRICT ? type("StreamsBuilder").getConstructor().newInstance() : strictBuilder();
        }

        private Object strictBuilder() throws ReflectiveOperationException {
            Object made = Class.forName(library + "StreamsConfig").getConstructor(Map.class).newInstance(Map.of(
                    "application.id", "app", "bootstrap.servers", "none:1",
                    "processing.exception.handler.global.enabled", true,
                    "ensure.explicit.internal.resource.naming", true));
            for (String around : List.of("TopologyConfig", "StreamsBuilder")) {
                made = Class.forName(library + around).getConstructor(made.getClass()).newInstance(made);
            }
            return made;
        }

        Class<?> type(String name) throws ClassNotFoundException {
            return Class.forName(library + (name.equals("StreamsBuilder") ? "" : "kstream.") + name);
        }

        String text(String receiver, Method method) throws ReflectiveOperationException {
            Object target = make(receiver);
            try {
                Object result = invoke(target, method);
                if (type("KStream").isInstance(result)) call(result, "KStream", "join", "KTable", "ValueJoiner");
                if (type("KTable").isInstance(result)) call(result, "KTable", "toStream");
                call(make("KGroupedStream"), "KGroupedStream", "count");
                Properties settings = new Properties();
                if (isOptimized) settings.put("topology.optimization", "all");
                Object topology = builder.getClass().getMethod("build", Properties.class).invoke(builder, settings);
                return topology.getClass().getMethod("describe").invoke(topology).toString();
            } catch (InvocationTargetException thrown) {
                Throwable cause = thrown.getCause();
                if (!cause.getClass().getSimpleName().equals("TopologyException")) return cause.toString();
                return GENERATED.matcher(cause.getMessage()).results().map(MatchResult::group).distinct().sorted()
                        .toList().toString();
            }
        }

        private Object call(Object target, String type, String name, String... parameters)
                throws ReflectiveOperationException {
            return invoke(target, method(type(type), name, parameters));
        }

        private static Method method(Class<?> type, String name, String... parameters) {
            return Arrays.stream(type.getMethods()).filter(each -> each.getName().equals(name) && Arrays.stream(
                    each.getParameterTypes()).map(Class::getSimpleName).toList().equals(List.of(parameters)))
                    .findFirst().orElseThrow();
        }

        private Object invoke(Object target, Method method) throws ReflectiveOperationException {
            List<Object> arguments = new ArrayList<>();
            for (Class<?> parameter : method.getParameterTypes()) {
                Object made = make(parameter.getSimpleName());
                arguments.add(made != null ? made : idle(parameter));
            }
            return method.invoke(Modifier.isStatic(method.getModifiers()) ? null : target, arguments.toArray());
        }

        /// A function that is never called, or a supplier of such.
        private static Object idle(Class<?> type) {
            return Proxy.newProxyInstance(EveryOperationTest.class.getClassLoader(), new Class<?>[] {type},
                    (_, method, _) -> switch (method.getName()) {
                        case "get" -> idle(Class.forName(type.getName().replace("Supplier", "")));
                        case "hashCode" -> 0;
                        case "toString" -> "function";
                        default -> null;
                    });
        }

        /// Null for functions.
        private Object make(String what) throws ReflectiveOperationException {
            return switch (what) {
                case "StreamsBuilder" -> builder;
                case "String" -> "name" + names++;
                case "String[]" -> new String[0];
                case "Collection" -> List.of(make("String"));
                case "Pattern" -> Pattern.compile("other.*");
                case "KStream" -> call(call(builder, "StreamsBuilder", "stream", "String"),
                        "KStream", "selectKey", "KeyValueMapper");
                case "KTable" -> call(builder, "StreamsBuilder", "table", "String");
                case "GlobalKTable" -> call(builder, "StreamsBuilder", "globalTable", "String");
                case "KGroupedStream" -> call(make("KStream"), "KStream", "groupByKey", "Grouped");
                case "KGroupedTable" -> call(make("KTable"), "KTable", "groupBy", "KeyValueMapper", "Grouped");
                case "CogroupedKStream" -> call(make("KGroupedStream"), "KGroupedStream", "cogroup", "Aggregator");
                default -> what.matches(".*Windowed.*") ? windowed(what) : options(what);
            };
        }

        private Object windowed(String what) throws ReflectiveOperationException {
            String grouped = what.contains("Cogrouped") ? "CogroupedKStream" : "KGroupedStream";
            return call(make(grouped), grouped, "windowedBy",
                    what.endsWith("sliding") ? "SlidingWindows" : what.startsWith("Time")
                            ? "Windows" : "SessionWindows");
        }

        private Object options(String what) throws ReflectiveOperationException {
            return switch (what) {
                case "Windows" -> lasting("TimeWindows", "ofSizeWithNoGrace");
                case "SessionWindows" -> lasting(what, "ofInactivityGapWithNoGrace");
                case "SlidingWindows" -> lasting(what, "ofTimeDifferenceWithNoGrace");
                case "JoinWindows" -> lasting(what, namesStores && isOptimized ? "of" : "ofTimeDifferenceWithNoGrace");
                case "EmitStrategy" -> call(null, what, "onWindowClose");
                case "Printed" -> call(null, what, "toSysOut");
                case "Named" -> call(null, what, "as", "String");
                case "Materialized" -> namesStores ? call(null, what, "as", "String") : plain(what, 2);
                case "StreamJoined" -> named(what, namesStores ? call(null, what, "as", "String") : plain(what, 3));
                case "Joined" -> named(what, plain(what, 3));
                case "Consumed", "Produced", "Grouped", "Repartitioned", "TableJoined" -> named(what, plain(what, 2));
                case "Suppressed" -> {
                    Class<?> buffer = type("Suppressed$BufferConfig");
                    yield named(what, type(what).getMethod("untilTimeLimit", Duration.class, buffer)
                            .invoke(null, SECOND, buffer.getMethod("unbounded").invoke(null)));
                }
                default -> null;
            };
        }

        private Object lasting(String type, String factory) throws ReflectiveOperationException {
            return type(type).getMethod(factory, Duration.class).invoke(null, SECOND);
        }

        /// Options in which nothing is said.
        private Object plain(String type, int parameters) throws ReflectiveOperationException {
            String[] types = new String[parameters];
            Arrays.fill(types, type.equals("TableJoined") ? "StreamPartitioner" : "Serde");
            return method(type(type), "with", types).invoke(null, new Object[parameters]);
        }

        private Object named(String type, Object options) throws ReflectiveOperationException {
            return namesNodes ? call(options, type, "withName", "String") : options;
        }
    }
}
