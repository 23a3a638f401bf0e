package moldau.cli.topic;

import java.io.PrintStream;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.ReadAsOptions;
import moldau.cli.session.RegistryOption;
import moldau.cli.terminal.Terminal;
import moldau.client.Received;
import moldau.records.condition.SearchBounds;
import moldau.records.condition.Where;
import moldau.records.json.FieldSelection;
import moldau.records.value.Decoded;
import moldau.records.value.LatestSchemas;
import moldau.records.value.LazyRecord;
import moldau.records.value.ReadAs;
import moldau.records.value.RecordDecoder;
import moldau.records.value.RecordFields;
import moldau.registry.rest.RegistryClient;

/// `--decode`, `--key-as`, `--value-as` and `--where` of `moldau consume`. The filter always sees decoded records, but
/// they are printed in decoded form only on request.
final class Decoding implements LazyRecord.Parts {
    static final String SKIP = "--skip-undecodable";
    static final String SKIP_HELP = "let --where pass over the records that it cannot read";
    /// Limits the warnings about undecodable records, because a topic in another format would cause one per record.
    private static final int WARNINGS_MAX = 10;

    /// @param record with the text of what was decoded, unless it becomes a row of a table
    /// @param isKeyJson whether the key was decoded to an object or a list; so with `isValueJson`
    /// @param fields null unless the record becomes a row of a table
    record Printed(Received record, boolean isKeyJson, boolean isValueJson, RecordFields fields) {}

    /// Whether records are only searched, or also printed as they are, decoded, or as rows of a table.
    enum Use { SEARCH, PRINT, DECODE, TABLE }

    private final Use use;
    private final PrintStream err;
    private final boolean decodes;
    private final boolean isSearch;
    private final boolean skips;
    /// Null if no option needs decoding.
    private final RecordDecoder decoder;
    /// Null unless fields are read, by a condition or for a table.
    private final LatestSchemas latest;
    private final Where wanted;
    private final ReadAsOptions choices;
    private int warnings;
    private long unreadTold;
    private boolean hasExplained;
    private long matches;

    Decoding(Terminal terminal, Arguments given, ClusterClients cluster) {
        this(terminal, given, cluster,
                given.all("--output").contains("csv") ? Use.TABLE : given.has("--decode") ? Use.DECODE : Use.PRINT);
    }

    Decoding(Terminal terminal, Arguments given, ClusterClients cluster, Use use) {
        this.use = use;
        err = terminal.err();
        boolean isTable = use == Use.TABLE;
        decodes = use == Use.DECODE || isTable;
        choices = ReadAsOptions.of(given);
        isSearch = given.has("--where");
        given.require(SKIP, "--where");
        skips = given.has(SKIP);
        boolean isAsked = decodes || isSearch || !choices.equals(ReadAsOptions.NONE);
        RegistryClient registry = isAsked ? RegistryOption.open(terminal, given, cluster).forDecoding() : null;
        decoder = isAsked ? new RecordDecoder(registry) : null;
        latest = isTable || isSearch ? LatestSchemas.current(registry) : null;
        try {
            wanted = isAsked ? Where.parse(given.get("--where", "")) : null;
        } catch (IllegalArgumentException e) {
            throw given.grammar().misused("--where: " + e.getMessage());
        }
    }

    static Grammar addTo(Grammar grammar) {
        return RegistryOption.addTo(ReadAsOptions.addTo(grammar
                .flag("--decode", "print Avro, Protobuf and JSON Schema records (using the registry), CBOR and"
                        + " MessagePack as JSON")
                .value("--where", "condition",
                        "print only records that match, such as 'total > 100 and key = \"a\"'")
                .flag(SKIP, SKIP_HELP)));
    }

    static void check(Arguments given) {
        boolean mayDecode = given.has("--where") || given.all("--output").contains("csv")
                || !ReadAsOptions.of(given).equals(ReadAsOptions.NONE);
        if (!mayDecode) given.require(RegistryOption.NAME, "--decode");
        // A share consumer would acknowledge the records that it filters out, so no other member would get them.
        given.exclude("--where", "--share");
    }

    /// Decodes a record as the options say. Returns null if it does not match `--where`.
    Printed apply(Received record) {
        if (decoder == null) return new Printed(record, false, false, null);
        ReadAs keyAs = choices.key(record.topic());
        ReadAs valueAs = choices.value(record.topic());
        decoder.readAs(keyAs, valueAs);
        var lazy = new LazyRecord(record, this, decoder);
        if (!wanted.matches(lazy)) {
            if (skips || wanted.unread().lastCorruption() == null) return null;
            unreadTold = wanted.unread().count();
            hasExplained = true;
            throw Failure.of(Exit.FAILED, "M-2052 UNREADABLE_RECORD", "--where cannot tell whether a record matches: "
                    + wanted.unread().lastCorruption()).hint("to leave out such records", SKIP);
        }
        matches++;
        Decoded key = decodes || keyAs != null ? lazy.key() : null;
        Decoded value = decodes || valueAs != null ? told(lazy.value(), record, "value") : null;
        if (use == Use.TABLE) return new Printed(record, false, false, lazy.whole());
        return new Printed(RecordDecoder.readable(record, key, value), isJson(key), isJson(value), null);
    }

    /// Decodes a record that [#apply] has returned before, and says nothing about it again.
    RecordFields fieldsAgain(Received record) {
        decoder.readAs(choices.key(record.topic()), choices.value(record.topic()));
        var quiet = new LazyRecord.Parts() {
            @Override
            public Decoded key(Received stored) {
                return answered(decoder.key(stored));
            }

            @Override
            public Decoded value(Received stored, FieldSelection fields) {
                return Decoding.this.value(stored, fields);
            }
        };
        return new LazyRecord(record, quiet, decoder).whole();
    }

    /// Where the records that match `--where` can be; null without that option.
    SearchBounds bounds() {
        return isSearch ? wanted.bounds() : null;
    }

    @Override
    public Decoded key(Received record) {
        return told(answered(decoder.key(record)), record, "key");
    }

    @Override
    public Decoded value(Received record, FieldSelection fields) {
        return answered(latest == null ? decoder.value(record) : decoder.valueBy(latest, record, fields));
    }

    /// Called when the reading has come to its end. A condition that no record could be compared by has a mistake.
    ///
    /// @param max the number of matches at which the reading would have ended earlier
    void checkCondition(long max) {
        if (wanted == null || matches >= max || !wanted.isMistaken()) return;
        throw Failure.of(Exit.FAILED, "M-2053 CONDITION_DOES_NOT_FIT", "--where: " + wanted.remarks())
                .hint("for a field that may be absent, add", "and NAME != null");
    }

    /// Says how many records the condition could not read, unless it has said that number before.
    void tellUnread() {
        if (wanted == null || wanted.unread().count() == unreadTold) return;
        unreadTold = wanted.unread().count();
        err.println("% --where: " + wanted.unread().remark());
    }

    /// Says once that the condition could not read some records, and once why a comparison could not be made with any
    /// record so far.
    void explain() {
        if (unreadTold == 0) tellUnread();
        String remarks = wanted == null || hasExplained ? "" : wanted.remarks();
        if (remarks.isEmpty()) return;
        hasExplained = true;
        err.println("% --where: " + remarks);
    }

    private static boolean isJson(Decoded decoded) {
        return decoded instanceof Decoded.Text it && it.isStructure();
    }

    private static Decoded answered(Decoded decoded) {
        if (decoded instanceof Decoded.Unanswered it) throw it.why();
        return decoded;
    }

    private Decoded told(Decoded decoded, Received record, String part) {
        if (decoded instanceof Decoded.Undecodable it && warnings < WARNINGS_MAX) {
            err.println("% the " + part + " at offset " + record.offset() + " of " + record.topic() + "-"
                    + record.partition() + " cannot be decoded and is " + (use == Use.SEARCH ? "searched" : "printed")
                    + " unchanged: " + Printable.escape(it.why())
                    + (++warnings == WARNINGS_MAX ? " (further errors are not shown)" : ""));
        }
        return decoded;
    }
}
