package moldau.cli.apply;

import java.nio.file.Path;
import java.util.Map;
import moldau.base.sim.Decoder;
import moldau.cli.Fuzzing;

/// The file of `moldau apply`. The samples name no other files, so that the fuzzer reads none.
public final class ClusterFileFuzz {
    public static final Decoder YAML = Decoder.ofText("cluster-file", ClusterFileFuzz::read,
            "topics:\n  a: &a {partitions: 3, settings: {retention.ms: 7d}}\n  \"b\\x41\": {<<: *a}\n",
            "acls:\n- {principal: a, allow: [read], topic: a*, host: 10.0.0.0/8}\nquotas: [{user: '*'}]\n",
            "users: {a: {password: {env: A}}}\nschemas: {subjects: {a: {versions: [schema: '\"int\"']}}}\n").checked();

    private ClusterFileFuzz() {}

    private static void read(String text) {
        Fuzzing.answered(() -> ClusterFile.parse("f", text, new FileInputs(Path.of("f"), Map.of("A", "secret"))));
    }
}
