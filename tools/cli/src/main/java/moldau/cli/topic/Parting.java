package moldau.cli.topic;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Lines;

/// How an input is split into records.
///
/// @param delimiter null to split at line ends; empty to send the whole input as one record
record Parting(byte[] delimiter) {
    static Parting of(Arguments given) {
        given.exclude("--whole", "--delimiter", "--json");
        if (given.has("--whole")) return new Parting(new byte[0]);
        if (!given.has("--delimiter")) return new Parting(null);
        String text = given.get("--delimiter", "")
                .replace("\\0", "\0").replace("\\n", "\n").replace("\\r", "\r").replace("\\t", "\t");
        if (text.isEmpty()) throw given.grammar().misused("-D is empty; use --whole to send each file as one record");
        return new Parting(text.getBytes(StandardCharsets.UTF_8));
    }

    boolean isWhole() {
        return delimiter != null && delimiter.length == 0;
    }

    Lines lines(InputStream in) {
        return delimiter == null ? new Lines(in) : new Lines(in, delimiter);
    }
}
