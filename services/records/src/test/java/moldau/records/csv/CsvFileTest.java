package moldau.records.csv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.records.input.InputTimes;
import moldau.records.json.PlainJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvFileTest {
    private static final String CLEAN = """
            name,zip,total,paid
            "Müller, A.",10115,1234.5,true
            "say ""hi""
            twice",01067,-2.25,false
            Zoë,20095,,true
            """;
    private static final String GERMAN = """
            name;zip;total;paid
            Müller, A.;10115;1.234,5;TRUE
            "say ""hi""
            twice";01067;-2,25;FALSE
            Zoë;20095;#N/A;TRUE
            """;
    private static final List<String> RECORDS = List.of(
            "{\"name\":\"Müller, A.\",\"zip\":\"10115\",\"total\":1234.5,\"paid\":true}",
            "{\"name\":\"say \\\"hi\\\"\\ntwice\",\"zip\":\"01067\",\"total\":-2.25,\"paid\":false}",
            "{\"name\":\"Zoë\",\"zip\":\"20095\",\"total\":null,\"paid\":true}");

    @TempDir
    Path directory;

    private final List<String> notices = new ArrayList<>();

    /// The options that these words of `moldau produce` stand for.
    private static CsvOptions options(List<String> words) {
        BinaryOperator<String> given =
                (name, usual) -> words.contains(name) ? words.get(words.indexOf(name) + 1) : usual;
        Function<String, List<String>> names =
                name -> words.contains(name) ? List.of(given.apply(name, "").split(",")) : List.of();
        return new CsvOptions((char) 0, Charset.forName(given.apply("--charset", "UTF-8")),
                words.contains("comma") ? ',' : (char) 0, Integer.parseInt(given.apply("--header-line", "0")),
                names.apply("--columns"), given.apply("--key-column", null), given.apply("--time-column", null),
                InputTimes.of(null, ZoneId.of(given.apply("--time-zone", "UTC")), null), names.apply("--text-columns"),
                names.apply("--mixed-columns"), words.contains("--tombstone"), words.contains("--allow-missing"));
    }

    private List<String> read(byte[] bytes, String... options) throws IOException {
        Path path = Files.write(directory.resolve("file.csv"), bytes);
        CsvFile file = CsvFile.open(path, options(List.of(options)), Map.of(), notices::add);
        var values = new ArrayList<String>();
        if (file == null) return values;
        file.forEach(false, it -> values.add(it.plainValue() == null ? null : new String(it.plainValue(), UTF_8)));
        return values;
    }

    private List<String> read(String text, String... options) throws IOException {
        return read(text.getBytes(UTF_8), options);
    }

    private void assertRefused(String cause, byte[] bytes, String... options) {
        String message = assertThrows(Failure.class, () -> read(bytes, options)).text();
        assertTrue(message.contains(cause), message);
    }

    private void assertRefused(String cause, String text, String... options) {
        assertRefused(cause, text.getBytes(UTF_8), options);
    }

    @Test
    void filesAsPeopleSaveThemGiveTheSameRecords() throws IOException {
        for (String each : List.of(CLEAN, GERMAN, GERMAN.replace(';', '\t'), "sep=;\n" + GERMAN,
                CLEAN.replace("\n", "\r\n"), CLEAN.replace('\n', '\r'), CLEAN.strip(), "\n" + CLEAN + "\n,,,\n\n",
                "Orders of March\n\n" + CLEAN, "Orders;;;\nExported:;today;;\n;;;\n" + GERMAN, "# a, b\n" + CLEAN,
                CLEAN.replace(",1", " , 1"), CLEAN.replace("true\n", "true,\n"), CLEAN + "name,zip,total,paid\n",
                CLEAN.replace("1234.5", "\"1,234.5\""), CLEAN.replace("-2.25", "(2.25)"),
                GERMAN.replace("-2,25", "2,25-"), CLEAN.replace("1234.5", "１２３４．５"))) {
            assertEquals(RECORDS, read(each), each);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16"})
    void spacesAroundQuotesAndAReturnWithinThemAreReadWhereverTheyAre(String charset) throws IOException {
        String start = "a,b\n" + "x,y\n".repeat(20_000);

        for (String row : List.of("x, \"y\"\n", "x,\"y\"\t\n", "\"x\" ,y")) {
            assertEquals("{\"a\":\"x\",\"b\":\"y\"}", read((start + row).getBytes(charset)).getLast());
        }
        assertEquals(20_002, read((start + "x,\"y\r\"\nx,y\n").getBytes(charset)).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void aByteOrderMarkNamesTheEncoding(String charset) throws IOException {
        assertEquals(RECORDS, read(("\ufeff" + CLEAN).getBytes(charset)));
        assertEquals(RECORDS, read(("\ufeff" + CLEAN).getBytes(charset), "--charset", "windows-1252"));
        assertEquals(List.of(), notices);
    }

    @Test
    void anEncodingWithoutAMarkIsNeverGuessed() throws IOException {
        byte[] czech = "name\nAnn\nDvořák\n".getBytes("windows-1250");

        assertRefused("line 3: the text is not valid UTF-8", czech);
        assertEquals(List.of("{\"name\":\"Ann\"}", "{\"name\":\"Dvořák\"}"), read(czech, "--charset", "windows-1250"));
        assertRefused("line 2: the text is not valid UTF-8", CLEAN.getBytes("windows-1252"));
        assertEquals(RECORDS, read(CLEAN.getBytes("windows-1252"), "--charset", "windows-1252"));
        assertRefused("line 1: there is a zero byte", CLEAN.getBytes("UTF-16LE"));
        assertEquals(RECORDS, read(CLEAN.getBytes("UTF-16LE"), "--charset", "UTF-16LE"));
    }

    @Test
    void invalidBytesBehindAMarkAreNotReplaced() throws IOException {
        byte[] whole = "name\nAnn\nBob".getBytes("UTF-16");
        byte[] latin = "\u00ef\u00bb\u00bfname\nZoë\n".getBytes("windows-1252");

        assertRefused("line 3: the text is not valid", Arrays.copyOf(whole, whole.length - 1));
        assertRefused("line 2: the text is not valid", latin, "--charset", "windows-1252");
        assertEquals(List.of("{\"name\":\"Zo\ufffd\"}"), read("name\nZo\ufffd\n"));
    }

    @Test
    void whatCannotBeKnownIsRefusedWithItsLine() {
        assertRefused("line 2: '1.234' in column 'n' may have a decimal separator", "a;n\nx;1.234\n");
        assertRefused("line 3: column 'n' has '2,5' with a decimal comma", "a;n\nx;1.5\ny;2,5\n");
        assertRefused("line 3: the row has 3 cells", "a,b\nx,y\nx,y,z\nx,y\n");
        assertRefused("line 3: the row has 1 cell", "a,b\nx,y\nx\n");
        assertRefused("line 2: a quote", "a,b\nx,\"y\nx,y\n");
        assertRefused("line 1: this row does not look like the column names", "x,1\ny,2\n");
        assertRefused("two columns are called 'a'", "a,a\nx,y\n");
        assertRefused("line 4: the last row begins with 'Total'", "a,n\nx,1\ny,2\nTotal,3\n");
        assertRefused("line 2: the row has text where", "a,n\n,kg\nx,1\ny,2\n");
        assertRefused("line 2: the row has text where", "a,n\n,-\nx,1\ny,2\n");
    }

    @Test
    void aRowThatIsTooWideIsNotBlamedOnAQuote() throws IOException {
        String names = IntStream.range(0, 16_385).mapToObj(i -> "c" + i).collect(Collectors.joining(","));

        assertRefused(InputLimit.CSV_COLUMNS.refusal("line 1"), names + "\n");
        assertRefused(InputLimit.CSV_COLUMNS.refusal("line 3"), "a,b\n1,2\n" + names + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {",", "\t"})
    void aCellAndARowMayReachTheirLimitsAndAreRefusedForThem(String separator) throws IOException {
        String cell = "x".repeat(InputLimit.CSV_CELL.max());
        String header = "a,b,c\n".replace(",", separator);
        String fullRow = cell + separator + cell + separator;

        assertEquals(1, read(header + fullRow + "\n").size());
        assertEquals(1, read(fullRow + "\n", "--columns", "a,b,c").size());
        assertRefused(InputLimit.CSV_ROW.refusal("line 2"), header + fullRow + "x\n");
        assertRefused(InputLimit.CSV_CELL.refusal("line 2"), header + "x" + cell + separator + separator);
        assertRefused(InputLimit.CSV_CELL.refusal("line 2"), header + cell.repeat(3) + separator + separator);
        assertRefused("if a quote is never closed", header + '"' + cell.repeat(3));
    }

    @Test
    void digitsInGroupsAreNumbersOnlyIfTheirColumnShowsAmounts() throws IOException {
        assertEquals(List.of("{\"a\":\"602 123 456\",\"b\":\"100.200.300\",\"c\":1200,\"d\":1200300.5}",
                        "{\"a\":\"420 777 888 999\",\"b\":\"100.200.301\",\"c\":950,\"d\":100200300}"),
                read("a;b;c;d\n602 123 456;100.200.300;1 200;1.200.300,5\n"
                        + "420 777 888 999;100.200.301;950;100.200.300\n"));
        assertRefused("line 2: '12.345.678' in column 'n' may be an amount, or a code", "n\n12.345.678\n23.456.789\n");
        assertEquals(List.of("{\"n\":12500}"), read("n\n12 500\n", "--decimal", "comma"));
    }

    @Test
    void aLineThatMayBeARowIsNotDroppedAsATitle() {
        for (String each : List.of("name,city,,", "17,,,")) {
            assertRefused("line 1: this row may be a title", each + "\nAnn,Brno,a,b\nBob,Linz,c,d\n");
        }
        assertRefused("line 1: this row may be a title", ",name\na,Ann\nb,Bob\n");
    }

    @Test
    void aFenceOfMarkdownIsNeitherATitleNorAName() {
        for (String each : List.of(CLEAN, "name\nAnn\nBob\n")) {
            assertRefused("line 1: this is the fence of a code block", "```csv\n" + each + "```\n");
        }
    }

    @Test
    void aRowWithoutItsKeyOrTimeIsSentOnlyIfTheUserSaysSo() throws IOException {
        String rows = "id,at,n\n1,2026-03-01,1\n,,2\n";

        assertRefused("line 3: the record has nothing in column 'id'", rows, "--key-column", "id");
        assertRefused("line 3: the record has nothing in column 'at'", rows, "--time-column", "at");
        assertEquals(2, read(rows, "--key-column", "id", "--time-column", "at", "--allow-missing").size());
    }

    @Test
    void aChangeThatTheWholeValueWouldUndoIsRefused() throws IOException {
        String whole = "{\"n\":7,\"zip\":\"01067\",\"at\":\"2026-03-01T08:00:00Z\",\"u\":{\"long\":1},\"x\":NaN}";
        String export = "_offset,n,zip,at,u,x,_value\n0,%s," + CsvLine.of(List.of(whole)) + "\n";

        assertEquals(List.of(whole), read(export.formatted("7,\"01067\",2026-03-01T08:00:00Z,1,NaN")));
        assertEquals(List.of(whole), read(export.formatted("7.0,1067,2026-03-01 08:00:00+00:00,1,")));
        assertRefused("column 'n' has '8', which contradicts", export.formatted("8,1067,2026-03-01T08:00Z,1,"));
        assertRefused("column 'zip' has '', which contradicts", export.formatted("7,,2026-03-01T08:00Z,1,"));
        assertRefused("column 'at'", export.formatted("7,1067,2026-03-02T08:00Z,1,"));
        assertRefused("column 'n' has '1', which contradicts", "_offset,n,_value\n0,1,\\N\n");
    }

    @Test
    void digitsThatHaveLostTheirQuotesStayText() throws IOException {
        assertEquals(List.of("{\"zip\":\"10115\"}", "{\"zip\":\"01067\"}"), read("_offset,zip\n0,10115\n1,01067\n"));
    }

    /// The export of one field with these values.
    private static String exported(Object... values) {
        var writer = new CsvCells(false);
        List<String> names = List.of("_timestamp", "_offset", "v");
        // The console counts the cells in a first pass.
        for (Object each : values) writer.row(names, List.of("2026-03-01T08:00:00Z", 0, each), _ -> false);
        return writer.header(names) + IntStream.range(0, values.length)
                .mapToObj(i -> "\n" + writer.row(names, List.of("2026-03-01T08:00:00Z", i, values[i]), _ -> false))
                .collect(Collectors.joining());
    }

    private static List<String> records(Object... values) {
        return Arrays.stream(values).map(each -> PlainJson.write(Map.of("v", each))).toList();
    }

    @Test
    void anExportWithAMixedColumnComesBackWithoutOptions() throws IOException {
        for (Object[] each : new Object[][] {{"Ann", 123}, {123, "a, b"}, {"Ann", true}, {1, false}, {"Ann", "123"}}) {
            assertEquals(records(each), read(exported(each)));
        }
        assertEquals(List.of(), notices);
        assertEquals(-1, exported("Ann", "Bob").indexOf('"'));
    }

    @Test
    void aNumberAmongTextsIsRefusedOnceAProgramMayHaveDroppedItsQuotes() throws IOException {
        String saved = exported("Ann", "123").replace("\"", "");

        assertEquals(saved, exported("Ann", 123).replace("\"", ""));
        assertRefused("line 3: '123' in column 'v' may be a text that has lost its quotes", saved);
        assertRefused("--text-columns 'v'", saved.replace("Ann", "\"Ann, B.\""));
        assertRefused("--mixed-columns 'v'", saved.replace("123", "True"));
        assertRefused("'123' in column 'v'", "\"_offset\",\"v\"\n0,\"Ann\"\n1,123\n");
        assertEquals(records("Ann", "123"), read(saved, "--text-columns", "v"));
        assertEquals(records("Ann", 123), read(saved, "--mixed-columns", "v"));
        assertRefused("--mixed-columns is only for an export", "v\nAnn\n123\n", "--mixed-columns", "v");
    }

    @Test
    void aNumberIsSpelledTheSameInJsonAndForASerializer() throws IOException {
        Path path = Files.writeString(directory.resolve("file.csv"), "n,t\n" + Stream.of("0", "-0", "-0.0", "-0.5",
                ".5", "0.000001", "0.0000001", "1.50", "-12", "1.5e3", "1 200", "9".repeat(19), "1." + "0".repeat(30))
                .map(each -> each + ",\"\u0001\\/\"\"~\u007fé😀\"\n").collect(Collectors.joining()));
        CsvFile file = CsvFile.open(path, options(List.of()), Map.of(), notices::add);
        var written = new ArrayList<String>();
        var typed = new ArrayList<String>();

        file.forEach(false, each -> written.add(new String(each.bytes(), UTF_8)));
        file.forEach(true, each -> typed.add(PlainJson.writeRecord(each.value())));

        assertEquals(typed, written);
    }

    @Test
    void aLastRowThatAddsUpTheOthersIsRefusedWhateverItsLabel() throws IOException {
        String sales = "article;pieces;amount\nbike;1;1'200.50\nbell;2;30.25\n";
        for (String label : List.of("", "Total CHF", "Ergebnis", "Gesamtergebnis", "Total général", "März Summe")) {
            assertRefused("line 4: the last row", sales + label + ";;1'230.75\n");
        }
        assertRefused("line 4: the last row", "day;what;n\n1.3.2026;a;1,5\n2.3.2026;b;2\n;Total;3,5\n");

        assertEquals(3, read(sales + ";;1'230.75\n", "--header-line", "1").size());
        assertEquals(3, read(sales + "Total Recall;1;9.90\n").size());
        assertEquals(3, read(sales + "lamp;3;9.90\n").size());
        assertEquals(3, read(sales + ";1;9.90\n").size());
        assertEquals(3, read("note,n\n,1\nx,2\n,3\n").size());
    }

    @Test
    void joinedFilesWithOtherColumnsAreRefused() throws IOException {
        String january = "article,net,gross\nbike,100,108\n";

        assertRefused("line 3: the row seems to be another header", january + "article,gross,net\nbell,54,50\n");
        assertRefused("line 3: the row seems to be another header", january + "\ufeffarticle,net,tax\nbell,50,4\n");
        assertEquals(2, read(january + "article,1,2\n").size());
        assertEquals(1, read("yes,no\nno,yes\n", "--header-line", "1").size());
    }

    @Test
    void aColumnIsReadByItsOwnCellsAlone() throws IOException {
        assertEquals(List.of("{\"address\":\"192.168.100.101\",\"seconds\":1.250}"),
                read("address,seconds\n192.168.100.101,1.250\n"));
        assertEquals(List.of("{\"grade\":\"1-\"}", "{\"grade\":\"2\"}"), read("grade\n1-\n2\n"));
        assertRefused("'1.250' in column 'b' may have a decimal separator", "a,b\n1.000.000,1.250\n5,1.250\n");
        assertRefused("'1.250' in column 'b' may have a decimal separator", "a;b\n2,5;1.250\n");
        assertRefused("'1,250' in column 'b' may have a decimal separator", "a;b\n2.5;1,250\n");
    }

    @Test
    void optionsSettleWhatIsOpen() throws IOException {
        assertEquals(List.of("{\"a\":\"x\",\"n\":1234}"), read("a;n\nx;1.234\n", "--decimal", "comma"));
        assertEquals(List.of("{\"a\":\"x\",\"n\":\"1\"}"), read("x,1\n", "--columns", "a,n", "--text-columns", "n"));
        assertEquals(List.of("{\"a\":\"x\",\"2026\":1}"), read("b,c\na,2026\nx,1\n", "--header-line", "2"));
    }

    @Test
    void aColumnThatOneCellTurnsIntoTextIsReported() throws IOException {
        assertEquals(List.of("{\"n\":\"1\"}", "{\"n\":\"2\"}", "{\"n\":\"three\"}"), read("n\n1\n2\nthree\n"));
        assertEquals(List.of("column 'n' is read as text, because line 4 has 'three'"), notices);
    }

    @Test
    void anotherProgramsColumnCalledValueDoesNotReplaceTheOtherColumns() throws IOException {
        assertEquals(List.of("{\"_field\":\"load\",\"_value\":1.5,\"host\":\"a\"}"),
                read("_field,_value,host\nload,1.5,a\n"));
        assertEquals(List.of("plain"), read("_key,_value\nk,plain\n"));
        assertEquals(List.of("plain"), read("id,_value\nk,plain\n", "--key-column", "id"));
    }

    @Test
    void anExportedEmptyValueDoesNotBecomeATombstone() throws IOException {
        assertEquals(Arrays.asList("", null, "{\"n\":1}"), read("_offset,n,_value\n0,,\"\"\n1,,\\N\n2,1,\n"));
        assertRefused("line 2: the row has no fields", "_offset,_key,n,_value\n0,a,,\n");
    }

    @Test
    void anExportedTextDoesNotComeBackAsANumberOrAsMissing() throws IOException {
        for (String text : List.of("601 234 567", "1'000", "(5)", "5-", "1e+5", "1.2E+05", "１２", "−3", "N/A",
                "NaN", "\\N")) {
            assertEquals(List.of("{\"a\":3}", PlainJson.write(Map.of("a", text))),
                    read("_offset,a\n0,3\n" + CsvLine.of(List.of(1, text)) + "\n"));
        }
    }

    @Test
    void aTitleThatFillsItsColumnsIsNotTakenForTheirNames() throws IOException {
        String table = "Name,City\nAnn,Prague\nBob,Brno\n";
        for (String title : List.of("Customers,March 2026\n", "Exported:,today\n", "Customers,Europe\n\n")) {
            assertRefused("line 1: this row may be a title", title + table);
        }
        assertRefused("--header-line 2", "Customers,Europe\n" + table.replace("Name,City", "name,city"));
        assertEquals(2, read(table).size());
        assertEquals(3, read("User,Role\nann,admin\nbob,guest\neve,guest\n").size());
    }

    @Test
    void aRowWithoutFieldsIsATombstoneOnlyIfTheFileOrTheUserSaysSo() throws IOException {
        String result = "_offset,_key,n\n0,a,1\n1,b,\n";

        assertRefused("line 3: the row has no fields", result);
        assertEquals(Arrays.asList("{\"n\":1}", null), read(result, "--tombstone"));
        assertEquals(Arrays.asList("{\"id\":1,\"n\":2}", null),
                read("id,n\n1,2\n1,\n", "--tombstone", "--key-column", "id"));
    }

    @Test
    void anExportThatAnotherProgramHasSavedKeepsItsNumbers() throws IOException {
        assertEquals(List.of("{\"n\":120.5}"), read("_offset,n\n0,1.205E+02\n"));
        assertEquals(List.of("{\"n\":1}"), read("\"_offset\",\"n\",\"m\",\"_value\"\n\"0\",\"1\",\"\",\"\"\n"));
    }

    @Test
    void anExportThatIsSavedWithSemicolonsKeepsTheListsThatNeedNoQuotes() throws IOException {
        assertEquals(List.of("{\"a\":[1,2],\"n\":1.5}", "{\"a\":[],\"n\":2}", "{\"a\":{},\"n\":3}",
                        "{\"a\":\"[1]\",\"n\":4}", "{\"a\":\"[draft]\",\"n\":5}"),
                read("_offset;a;n\n0;[1,2];1,5\n1;[];2\n2;{};3\n3;'[1];4\n4;[draft];5\n"));
    }

    @Test
    void aTimeThatItsZoneRepeatsOrSkipsIsRefused() throws IOException {
        String[] options = {"--time-column", "at", "--time-zone", "Europe/Prague"};

        assertRefused("line 3: '2026-10-25 02:30' in column 'at' is 2026-10-25 02:30, which Europe/Prague repeats",
                "at\n2026-10-25 01:30\n2026-10-25 02:30\n", options);
        assertRefused("which Europe/Prague skips", "at\n2026-03-29 02:30\n", options);
        assertEquals(1, read("at\n2026-10-25 02:30+01:00\n", options).size());
        assertEquals(1, read("at\n2018-11-04\n", "--time-column", "at", "--time-zone", "America/Sao_Paulo").size());
    }

    @Test
    void aRepeatedTimeIsToldApartByItsOwnOffsetOrTheNameOfItsZone() {
        InputTimes times = InputTimes.of("dd.MM.yyyy HH:mm[XXX] z", ZoneOffset.UTC, null);

        Map.of("25.10.2026 02:30 CEST", "00:30", "25.10.2026 02:30 CET", "01:30",
                "25.10.2026 02:30+01:00 Europe/Prague", "01:30").forEach((cell, inUtc) ->
                        assertEquals(Instant.parse("2026-10-25T" + inUtc + ":00Z"),
                                Instant.ofEpochMilli(times.timestampMs(2, "at", cell)), cell));
        assertThrows(Failure.class, () -> times.timestampMs(2, "at", "25.10.2026 02:30 Europe/Prague"));
    }

    @Test
    void theLineThatNamesTheSeparatorIsNoRowOfAFileWithoutAHeader() throws IOException {
        assertEquals(List.of("{\"a\":1,\"b\":2}"), read("sep=;\n1;2\n", "--columns", "a,b"));
        assertEquals(List.of("{\"a\":1,\"b\":2}"), read("sep=\t\n1\t2\n", "--columns", "a,b"));
    }

    @Test
    void aFileWithoutRowsHasNoRecords() throws IOException {
        assertEquals(List.of(), read(""));
        assertEquals(List.of(), read("a,b\n"));
    }
}
