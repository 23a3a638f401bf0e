package moldau.apply;

import java.nio.file.Path;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.sim.Decoder;
import moldau.base.sim.Decoders;

/// The decoder of this module. The samples name no other files, so that the fuzzer reads none.
public final class Fuzzing {
    static final Decoders DECODERS = new Decoders().add(Decoder.ofText("cluster-file", Fuzzing::read,
            "topics:\n  a: &a {partitions: 3, settings: {retention.ms: 7d}}\n  \"b\\x41\": {<<: *a}\n",
            "acls:\n- {principal: a, allow: [read], topic: a*, host: 10.0.0.0/8}\nquotas: [{user: '*'}]\n",
            "users: {a: {password: {env: A}}}\nschemas: {subjects: {a: {versions: [schema: '\"int\"']}}}\n").checked());

    private Fuzzing() {}

    /// Called by the fuzzer.
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        DECODERS.fuzz(input);
    }

    /// A failure with an exit code and a text is as good an answer as any.
    private static void read(String text) {
        try {
            ClusterFile.parse("f", text, new FileInputs(Path.of("f"), Map.of("A", "secret")));
        } catch (Failure failure) {
            if (failure.exit() == Exit.OK || failure.text().isBlank()) throw failure;
        }
    }
}
