package moldau.cli.race;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.random.RandomGenerator;
import moldau.cli.race.SampleType.Scalar;
import moldau.cli.race.SampleType.Struct;
import moldau.records.json.PlainJson;

/// The input of one round: the same records as JSON Lines and, if they are flat, as CSV, with their schemas.
///
/// @param largeOrders how many of the records have a total above [#LARGE_TOTAL]
record SampleFiles(int records, int largeOrders, boolean isFlat) {
    static final String LINES = "in.jsonl";
    static final String CSV = "in.csv";
    static final String AVRO = "in.avsc";
    static final String PROTOBUF = "in.proto";
    /// One order in a hundred is larger.
    static final int LARGE_TOTAL = 990;

    static SampleFiles write(Path folder, Struct type, int records, RandomGenerator random) throws IOException {
        Files.writeString(folder.resolve(AVRO), PlainJson.write(type.avro()));
        Files.writeString(folder.resolve(PROTOBUF), "syntax = \"proto3\";\n" + type.messages());
        boolean isFlat = type.fields().values().stream().allMatch(Scalar.class::isInstance);
        int largeOrders = 0;
        try (Writer lines = Files.newBufferedWriter(folder.resolve(LINES));
                Writer csv = Files.newBufferedWriter(folder.resolve(CSV))) {
            csv.write(row(type.fields().keySet()));
            for (int i = 0; i < records; i++) {
                Map<String, Object> order = type.draw(random);
                if ((double) order.get(SampleShape.TOTAL) > LARGE_TOTAL) largeOrders++;
                lines.append(PlainJson.write(order)).append('\n');
                if (isFlat) csv.write(row(order.values()));
            }
        }
        return new SampleFiles(records, largeOrders, isFlat);
    }

    /// No made-up text has a quote or a line break, so only a comma needs care.
    private static String row(Collection<?> cells) {
        return cells.stream().map(Object::toString).map(cell -> cell.contains(",") ? '"' + cell + '"' : cell)
                .collect(joining(",", "", "\n"));
    }
}
