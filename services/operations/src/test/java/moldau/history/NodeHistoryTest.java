package moldau.history;

import static moldau.history.Measure.BEHIND_MS;
import static moldau.history.Measure.BYTES_IN;
import static moldau.history.Measure.DISK_FREE;
import static moldau.history.Measure.SIZE;
import static moldau.history.Measure.WRITE_MS;
import static moldau.history.Measured.NODE;
import static moldau.history.NodeHistory.STEP_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeHistoryTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 1_440 * MINUTE;
    /// Where a block of each ring begins.
    private static final long BEGIN = 20_000 * DAY;
    private static final double GAP = Double.NaN;

    @TempDir
    Path data;

    private static HistorySample written(long atMs, double bytes) {
        return new HistorySample(atMs).put(NODE, BYTES_IN, bytes);
    }

    /// As another process reads it.
    private List<Double> read(Measured of, Measure measure, long fromMs, long toMs, long nowMs) {
        return new NodeHistory(data).course(of, fromMs, toMs, 100, nowMs).samples().stream()
                .map(each -> each.get(of, measure)).toList();
    }

    private List<Double> written(long fromMs, int steps, long nowMs) {
        return read(NODE, BYTES_IN, fromMs, fromMs + steps * STEP_MS, nowMs);
    }

    @Test
    void timeWhenTheNodeWasDownIsAGapAndZeroIsNot() throws IOException {
        var first = new NodeHistory(data);
        first.add(written(BEGIN, 5));
        first.add(written(BEGIN + STEP_MS, 0));
        var again = new NodeHistory(data);
        again.add(written(BEGIN + 3 * STEP_MS, 0));
        again.add(written(BEGIN + 4 * STEP_MS, -1));
        // The clock was set back.
        again.add(written(BEGIN + STEP_MS, 9));

        assertEquals(List.of(5.0, 0.0, GAP, 0.0, GAP), written(BEGIN, 5, BEGIN + MINUTE));
    }

    @Test
    void valuesKeepThreeDigitsFromMicrosecondsToPetabytes() throws IOException {
        double[] values = {0.001, 0.37, 1, 2047, 123_456, 9.87e11, 2e15};
        var history = new NodeHistory(data);
        for (int i = 0; i < values.length; i++) history.add(written(BEGIN + i * STEP_MS, values[i]));

        List<Double> found = written(BEGIN, values.length, BEGIN);
        for (int i = 0; i < values.length; i++) assertEquals(values[i], found.get(i), values[i] / 2_000);
    }

    @Test
    void fiveMinutesKeepMeansAndTheWorstAlsoWhereTheNodeWasKilledInThem() throws IOException {
        var killed = new NodeHistory(data);
        killed.add(written(BEGIN, 10).put(NODE, WRITE_MS, 900).put(NODE, DISK_FREE, 7));
        killed.add(written(BEGIN + STEP_MS, 30).put(NODE, WRITE_MS, 1).put(NODE, DISK_FREE, 9));
        new NodeHistory(data).add(written(BEGIN + 120 * MINUTE, 1));

        long later = BEGIN + 30 * DAY;
        assertEquals(List.of(20.0, GAP), read(NODE, BYTES_IN, BEGIN, BEGIN + 10 * MINUTE, later));
        assertEquals(List.of(900.0), read(NODE, WRITE_MS, BEGIN, BEGIN + MINUTE, later));
        assertEquals(List.of(7.0), read(NODE, DISK_FREE, BEGIN, BEGIN + MINUTE, later));
    }

    @Test
    void theRingsGoRoundWithinTheirBytesAndShowNothingOfTheRoundBefore() throws IOException {
        var history = new NodeHistory(data);
        long end = BEGIN + 33 * DAY;
        for (long at = BEGIN; at < end; at += 100 * MINUTE) history.add(written(at, 1 + (at - BEGIN) / DAY));

        assertTrue(Files.size(data.resolve(NodeHistory.FILE)) < 7_300_000);
        assertEquals(List.of(GAP), read(NODE, BYTES_IN, BEGIN, BEGIN + MINUTE, end));
        assertEquals(List.of(6.0), read(NODE, BYTES_IN, BEGIN + 5 * DAY, BEGIN + 5 * DAY + MINUTE, end));
        for (HistorySample each : history.course(NODE, end - DAY, end, 8_640, end).samples()) {
            assertEquals((each.atMs() - BEGIN) % (100 * MINUTE) == 0 ? 33 : GAP, each.get(NODE, BYTES_IN));
        }
    }

    @Test
    void ofThousandsTheBusiestAreKeptAndTheOthersAreUnknown() throws IOException {
        var history = new NodeHistory(data);
        for (int slot = 0; slot < 60; slot++) {
            HistorySample sample = written(BEGIN + slot * STEP_MS, slot);
            for (int i = 0; i < 500; i++) {
                sample.put(Measured.topic("quiet-" + i), BYTES_IN, 0).put(Measured.topic("quiet-" + i), SIZE, 1);
                sample.put(Measured.topic("busy-" + i), BYTES_IN, 1 + i + slot % 2);
                sample.put(Measured.group("late-" + i), BEHIND_MS, 1 + i + slot % 2);
            }
            sample.put(Measured.topic("sudden"), BYTES_IN, slot < 50 ? 0 : 2_000);
            sample.put(Measured.group("x".repeat(300)), BEHIND_MS, 9_000);
            history.add(sample);
        }

        long end = BEGIN + 10 * MINUTE;
        for (int i = 490; i < 500; i++) {
            assertTrue(!read(Measured.topic("busy-" + i), BYTES_IN, BEGIN, end, end).contains(GAP), "topic " + i);
            assertTrue(!read(Measured.group("late-" + i), BEHIND_MS, BEGIN, end, end).contains(GAP), "group " + i);
        }
        assertEquals(2_000, read(Measured.topic("sudden"), BYTES_IN, BEGIN, end, end).get(50));
        assertEquals(GAP, read(Measured.topic("busy-0"), BYTES_IN, BEGIN, end, end).get(30));
    }

    @Test
    void whateverIsDoneToTheFileNothingUntrueIsReadAndTheNodeGoesOn() throws IOException {
        var history = new NodeHistory(data);
        for (int i = 0; i < 20; i++) history.add(written(BEGIN + i * STEP_MS, i).put(Measured.topic("t" + i), SIZE, i));
        Path file = data.resolve(NodeHistory.FILE);
        byte[] whole = Files.readAllBytes(file);
        int start = whole.length - whole.length % HistoryBlock.BYTES;
        var chance = new Random(1);
        for (int round = 0; round < 20; round++) {
            int at = chance.nextInt(start, whole.length);
            byte[] damaged = Arrays.copyOf(whole, round % 2 == 0 ? at : whole.length);
            if (round % 2 == 1) damaged[at] ^= (byte) chance.nextInt(1, 256);
            Files.write(file, damaged);
            new NodeHistory(data).add(written(BEGIN + 20 * STEP_MS, 20));

            List<Double> found = written(BEGIN, 21, BEGIN);
            for (int i = 0; i < 20; i++) assertTrue(found.get(i).isNaN() || found.get(i) == i, found.toString());
            assertEquals(GAP, found.get(19));
            assertEquals(20, found.get(20));
        }
    }

    @Test
    void whatTheDiskRefusedIsShownAndSavedLater() throws IOException {
        var history = new NodeHistory(data);
        Path obstacle = Files.createDirectory(data.resolve(NodeHistory.FILE));
        assertThrows(IOException.class, () -> history.add(written(BEGIN, 1)));
        assertEquals(1, history.all(BEGIN, BEGIN + MINUTE, BEGIN).samples().getFirst().get(NODE, BYTES_IN));

        Files.delete(obstacle);
        history.add(written(BEGIN + STEP_MS, 2));

        assertEquals(List.of(1.0, 2.0), written(BEGIN, 2, BEGIN));
    }

    @Test
    void alsoIfItWasTheLastOfItsBlock() throws IOException {
        var history = new NodeHistory(data);
        Path obstacle = Files.createDirectory(data.resolve(NodeHistory.FILE));
        assertThrows(IOException.class, () -> history.add(written(BEGIN - STEP_MS, 1)));

        Files.delete(obstacle);
        history.add(written(BEGIN, 2));

        assertEquals(List.of(1.0, 2.0), written(BEGIN - STEP_MS, 2, BEGIN));
    }
}
