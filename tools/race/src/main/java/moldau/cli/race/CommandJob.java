package moldau.cli.race;

import static moldau.cli.race.CommandPeer.DUCKDB;
import static moldau.cli.race.CommandPeer.FASTAVRO;
import static moldau.cli.race.CommandPeer.JQ;
import static moldau.cli.race.CommandPeer.KCAT;

import java.util.List;

/// The jobs that the commands are timed with, each as a line for the shell beside the line that people use instead.
/// The topic `source` has the round's records, and the topic `target` is empty.
enum CommandJob {
    PRODUCE_LINES("produce-lines", "`produce` of lines", Outcome.SENT,
            "moldau produce target " + SampleFiles.LINES,
            Other.SEND + " < " + SampleFiles.LINES, KCAT),
    PRODUCE_CSV("produce-csv", "`produce --csv`", Outcome.SENT,
            "moldau produce target --csv " + SampleFiles.CSV,
            Other.duckDb("copy (from read_csv('" + SampleFiles.CSV + "', sample_size=-1)) to 'out.json'")
                    + " && " + Other.SEND + " < out.json", DUCKDB, KCAT),
    PRODUCE_AVRO("produce-avro", "`produce --encode`, Avro", Outcome.SENT,
            "moldau produce target --schema \"$AVRO_SUBJECT\" " + SampleFiles.LINES,
            Other.ENCODE, FASTAVRO),
    PRODUCE_PROTOBUF("produce-protobuf", "`produce --encode`, Protobuf", Outcome.SENT,
            "moldau produce target --schema \"$PROTOBUF_SUBJECT\" " + SampleFiles.LINES,
            Other.ENCODE, FASTAVRO),
    CONSUME_VALUES("consume-values", "`consume`", Outcome.LINES,
            "moldau consume source --from-beginning --exit",
            Other.READ, KCAT),
    CONSUME_JSON("consume-json", "`consume -o json`", Outcome.LINES,
            "moldau consume source --from-beginning --exit -o json",
            Other.READ + " -J", KCAT),
    CONSUME_CSV("consume-csv", "`consume -o csv`", Outcome.ROWS,
            "moldau consume source --from-beginning --exit -o csv",
            Other.READ + " | jq -r '[.[]] | @csv'", KCAT, JQ),
    CONSUME_WHERE("consume-where", "`consume --where`", Outcome.LARGE_ORDERS,
            "moldau consume source --from-beginning --exit --where '" + Other.IS_LARGE + "'",
            Other.READ + " | jq -c 'select(." + Other.IS_LARGE + ")'", KCAT, JQ),
    SQL_CSV("sql-csv", "`sql` into CSV", Outcome.ROWS,
            "moldau sql 'from source' -o csv",
            Other.duckDb("copy (from '" + SampleFiles.LINES + "') to 'out.csv'"), DUCKDB),
    SQL_PARQUET("sql-parquet", "`sql` into Parquet", Outcome.FILE,
            "moldau sql 'from source' --file out.parquet",
            Other.duckDb("copy (from '" + SampleFiles.LINES + "') to 'out.parquet'"), DUCKDB),
    REPLAY("replay", "`replay`", Outcome.SENT,
            "moldau replay source --to target --yes",
            Other.READ + " | " + Other.SEND, KCAT);

    /// What shows that our command has done the whole job.
    enum Outcome {
        /// The topic `target` has all records.
        SENT,
        /// The output has a line for each record.
        LINES,
        /// The output has a header, and a line for each record.
        ROWS,
        /// The output has a line for each large order.
        LARGE_ORDERS,
        /// Only the command's status tells.
        FILE
    }

    /// The parts of the other programs' lines.
    static final class Other {
        static final String SEND = "kcat -P -b \"$MOLDAU_BROKERS\" -t target";
        static final String READ = "kcat -C -b \"$MOLDAU_BROKERS\" -e -q -t source";
        static final String IS_LARGE = SampleShape.TOTAL + " > " + SampleFiles.LARGE_TOTAL;
        static final String ENCODE = """
                python3 -c "import fastavro, io, json
                schema = fastavro.parse_schema(json.load(open('%s')))
                for line in open('%s', encoding='utf-8'):
                    fastavro.schemaless_writer(io.BytesIO(), schema, json.loads(line))"\
                """.formatted(SampleFiles.AVRO, SampleFiles.LINES);

        private Other() {}

        static String duckDb(String statement) {
            return "python3 -c \"import duckdb; duckdb.execute(\\\"" + statement + "\\\")\"";
        }
    }

    final String id;
    final String text;
    final Outcome outcome;
    final String ours;
    final String theirs;
    final List<CommandPeer> peers;

    CommandJob(String id, String text, Outcome outcome, String ours, String theirs, CommandPeer... peers) {
        this.id = CommandRace.ID + "-" + id;
        this.text = text;
        this.outcome = outcome;
        this.ours = ours;
        this.theirs = theirs;
        this.peers = List.of(peers);
    }

    /// Whether the job has no counterpart for objects and lists.
    boolean needsFlatRecords() {
        return this == PRODUCE_CSV || this == CONSUME_CSV;
    }
}
