package moldau.swap.trials;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.consumer.internals.ShareAcknowledgementMode;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;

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
        Utils.closeQuietly(() -> answers.add("closed"), "a list");
        Path tree = scratch.resolve("tree");
        Files.createSymbolicLink(Files.createDirectories(tree.resolve("branch")).resolve("link"), scratch);
        Utils.delete(tree.toFile());
        Utils.delete(tree.toFile());
        answers.add(Files.exists(tree) + " " + Files.exists(scratch));
        return answers.toString();
    }

    private static Object checked(String server) {
        try {
            return ClientUtils.parseAndValidateAddresses(List.of(server), "use_all_dns_ips");
        } catch (ConfigException _) {
            return "refused";
        }
    }
}
