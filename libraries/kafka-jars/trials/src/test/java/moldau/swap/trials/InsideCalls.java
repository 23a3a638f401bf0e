package moldau.swap.trials;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.consumer.internals.ShareAcknowledgementMode;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;
import org.apache.kafka.common.cache.SynchronizedCache;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.AbstractIterator;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.apache.kafka.common.utils.internals.ThreadUtils;

/// Calls the insides of Apache's client that we have too. The answers must be the same with either jar.
final class InsideCalls {
    private InsideCalls() {}

    static String answers(Path scratch) throws Exception {
        var answers = new ArrayList<Object>();
        for (String key : List.of("", "a", "ab", "abc", "abcd", "Vltava über Prag")) {
            int hash = Utils.murmur2(Utils.utf8(key));
            answers.addAll(List.of(hash, Utils.toPositive(hash), Utils.abs(hash), Utils.isBlank(key)));
        }
        answers.add(Utils.abs(Integer.MIN_VALUE));
        for (String address : List.of("a.b-c:1", "SASL_SSL://a_b:9092", "[::1]:9092", ":1", "a", "a:b", "a b:1")) {
            answers.add(Utils.getHost(address) + " " + Utils.getPort(address));
        }
        ByteBuffer buffer = ByteBuffer.wrap(Utils.utf8("moldau")).slice(1, 4).position(1);
        answers.addAll(Arrays.asList(Utils.utf8(buffer), Utils.utf8(Utils.toArray(buffer)), buffer.position(),
                Utils.toNullableArray(null)));
        answers.add(Utils.mkMap(Utils.mkEntry("b", null), Utils.mkEntry("a", 1)));
        answers.add(Utils.mkProperties(Utils.mkMap(Utils.mkEntry("a", "b"))));
        for (String server : List.of("127.0.0.1:9", "127.0.0.1", "127.0.0.1:65536", "")) answers.add(checked(server));
        answers.add(ShareAcknowledgementMode.IMPLICIT.name() + ShareAcknowledgementMode.EXPLICIT.name());
        answers.addAll(List.of(Utils.utf8(Utils.readBytes(buffer)), buffer.position(),
                List.of(Utils.enumOptions(ShareAcknowledgementMode.AcknowledgementMode.class)),
                AppInfoParser.getVersion(), cached(), counted(), namesOfQuarkus()));
        for (String name : List.of("java.util.ArrayList", "java.util.List", "java.lang.String", "no.Such")) {
            answers.add(outcome(() -> Utils.newInstance(name, List.class)));
        }
        answers.add(outcome(() -> JaasContext.loadClientContext(Map.of()).name()));
        for (String login : List.of("a.Module required user=\"ann\";", "a.Module")) {
            Map<String, Password> settings = Map.of("sasl.jaas.config", new Password(login));
            answers.add(outcome(() -> JaasContext.loadClientContext(settings).name()));
        }
        answers.addAll(List.of(settings(), varints(), threads()));
        Utils.closeQuietly(() -> answers.add("closed"), "a list");
        Path tree = scratch.resolve("tree");
        Files.createSymbolicLink(Files.createDirectories(tree.resolve("branch")).resolve("link"), scratch);
        Utils.delete(tree.toFile());
        Utils.delete(tree.toFile());
        answers.add(Files.exists(tree) + " " + Files.exists(scratch));
        return answers.toString();
    }

    private static Object outcome(Callable<?> call) {
        try {
            return call.call();
        } catch (Exception failed) {
            return failed.getClass().getSimpleName();
        }
    }

    private static List<?> settings() {
        var defaults = new Properties();
        defaults.putAll(Map.of("a.b", "default", "c", "default"));
        var given = new Properties(defaults);
        given.putAll(Map.of("a.b", 1, "a.", "x"));
        var login = Map.of("sasl.jaas.config", new Password("a.Module required user=\"ann\";"));
        AppConfigurationEntry entry = JaasContext.loadClientContext(login).configurationEntries().getFirst();
        return List.of(new TreeMap<>(Utils.propsToMap(given)), new TreeMap<>(Utils.propsToStringMap(given)),
                Utils.entriesWithPrefix(Utils.propsToMap(given), "a."),
                outcome(() -> Utils.castToStringObjectMap(Map.of(1, 2))), entry.getLoginModuleName(),
                entry.getOptions(), BrokerSecurityConfigs.SSL_CLIENT_AUTH_DEFAULT,
                Stream.of(ArrayList.class, AbstractList.class, String.class).map(type -> outcome(() -> {
                    Utils.ensureConcreteSubclass(List.class, type);
                    return "concrete";
                })).toList());
    }

    private static List<?> varints() {
        var answers = new ArrayList<Object>();
        for (int value : new int[] {0, 1, -1, 63, 64, -65, 8192, 1 << 27, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
            ByteBuffer buffer = ByteBuffer.allocate(ByteUtils.sizeOfVarint(value));
            ByteUtils.writeVarint(value, buffer);
            answers.add(Arrays.toString(buffer.array()) + ByteUtils.readVarint(buffer.flip()));
        }
        answers.add(outcome(() -> ByteUtils.readVarint(ByteBuffer.wrap(new byte[] {-1, -1, -1, -1, -1, 0}))));
        answers.add(outcome(() -> ByteUtils.readVarint(ByteBuffer.wrap(new byte[] {-1}))));
        return answers;
    }

    private static List<?> threads() throws Exception {
        ExecutorService executor = Executors.newSingleThreadExecutor(ThreadUtils.createThreadFactory("job-%d", true));
        Thread thread = executor.submit(Thread::currentThread).get();
        ThreadUtils.shutdownExecutorServiceQuietly(executor, 1, TimeUnit.MINUTES);
        return List.of(thread.getName(), thread.isDaemon(), executor.isTerminated());
    }

    private static List<?> cached() {
        Cache<String, Integer> cache = new SynchronizedCache<>(new LRUCache<>(2));
        cache.put("used", 1);
        cache.put("idle", 2);
        cache.get("used");
        cache.put("new", 3);
        return Arrays.asList(cache.get("idle"), cache.get("used"), cache.remove("new"), cache.remove("new"),
                cache.size());
    }

    private static List<?> counted() {
        Iterator<Integer> numbers = new AbstractIterator<>() {
            private int last;

            @Override
            protected Integer makeNext() {
                return ++last == 3 ? allDone() : Integer.valueOf(last);
            }
        };
        return List.of(numbers.hasNext(), numbers.hasNext(), numbers.next(), numbers.next(), numbers.hasNext(),
                outcome(numbers::next));
    }

    /// They are looked for and not loaded, since one of Apache's needs a library that is not here.
    private static List<Boolean> namesOfQuarkus() {
        return Stream.of("authenticator/AbstractLogin$DefaultLoginCallbackHandler", "authenticator/DefaultLogin",
                        "authenticator/SaslClientCallbackHandler", "oauthbearer/BrokerJwtValidator",
                        "oauthbearer/internals/OAuthBearerRefreshingLogin",
                        "oauthbearer/internals/OAuthBearerSaslClient$OAuthBearerSaslClientFactory",
                        "scram/internals/ScramSaslClient$ScramSaslClientFactory")
                .map(name -> JaasContext.class.getResource(name + ".class") != null).toList();
    }

    private static Object checked(String server) {
        try {
            return ClientUtils.parseAndValidateAddresses(List.of(server), "use_all_dns_ips");
        } catch (ConfigException _) {
            return "refused";
        }
    }
}
