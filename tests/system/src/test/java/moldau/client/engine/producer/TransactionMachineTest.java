package moldau.client.engine.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import moldau.base.Loop;
import moldau.client.engine.producer.ProducerSimulation.Told;
import moldau.wire.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The producer's transactions in a [ProducerSimulation]; and, as a test of that, faults that are put into the machine
/// one at a time, of which it must find each. It is in this module because it runs against the broker's coordinator.
///
/// `-Dmoldau.transactions=N` sets the number of transactions.
@Tag("long")
class TransactionMachineTest {
    private static final int TRANSACTIONS = Integer.getInteger("moldau.transactions", 100_000);
    private static final int SEEDS = TRANSACTIONS / ProducerSimulation.TRANSACTIONS;
    private static final Path SOURCE =
            Path.of("libraries/client/src/main/java/moldau/client/engine/producer/TransactionMachine.java");

    @TempDir
    private Path dir;

    @Test
    void noTransactionIsCommittedInPartOrOtherwiseThanItsProgramWasTold() {
        var counts = new EnumMap<Told, Integer>(Told.class);
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                for (var each : new ProducerSimulation(seed).run()) counts.merge(each.told(), 1, Integer::sum);
            } catch (AssertionError | RuntimeException broken) {
                throw new AssertionError("seed " + seed + ": " + broken, broken);
            }
        }
        assertTrue(counts.get(Told.COMMITTED) > TRANSACTIONS / 2, counts.toString());
        assertTrue(counts.get(Told.ABORTED) > TRANSACTIONS / 5, counts.toString());
        assertTrue(counts.get(Told.NOTHING) > TRANSACTIONS / 100, counts.toString());
    }

    static List<Arguments> mutants() {
        return List.of(
                Arguments.of("a record that fails does not stop the commit",
                        "fail(why, why instanceof Refused refused && endsProducer(refused.code()));", "unsettled--;"),
                Arguments.of("the commit does not wait for records",
                        "unsettled > 0 || !offsets.isEmpty() ? nextAddition()", "!offsets.isEmpty() ? nextAddition()"),
                Arguments.of("the commit does not wait for offsets",
                        "unsettled > 0 || !offsets.isEmpty() ? nextAddition()", "unsettled > 0 ? nextAddition()"),
                Arguments.of("a commit that comes late ends the next transaction",
                        "if (answer.isSilence() && !keepsEpoch) isEpochSpoilt = true;", ""),
                Arguments.of("what was given up leaves its sequence numbers to the next transaction",
                        "if (isAnnounced && (unsettled > 0 || !offsets.isEmpty())) isEpochSpoilt = true;", ""),
                Arguments.of("an abort says ok after a commit whose result was not heard",
                        "if (unreportedCall != null) {", "if (running != null) {"),
                Arguments.of("a producer whose transaction timed out is dead",
                        "return error == Errors.PRODUCER_FENCED ||",
                        "return error == Errors.INVALID_PRODUCER_EPOCH || error == Errors.PRODUCER_FENCED ||"),
                Arguments.of("a record that waited for room joins the next transaction",
                        "if (itsTurn == turn) return;", "if (itsTurn <= turn) return;"),
                Arguments.of("what was given up is still sent",
                        "if (unsettled > 0) effects.add(new DropRecords(why));", ""),
                Arguments.of("a refused commit counts as done",
                        "fail(why, !(isCommit && isAborted));", "ready();"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void everyFaultIsFound(String fault, String right, String wrong) throws Exception {
        String source = Files.readString(Files.exists(SOURCE) ? SOURCE : Path.of("../..").resolve(SOURCE));
        assertEquals(2, source.split(Pattern.quote(right), -1).length, "not once in the machine: " + right);
        compile(source.replace(right, wrong));

        assertNotEquals(-1L, new Mutated(dir).firstBroken(SEEDS), fault);
    }

    @Test
    void nothingIsFoundWithoutAFault() throws Exception {
        assertEquals(-1L, new Mutated(dir).firstBroken(100));
    }

    private void compile(String source) throws IOException {
        Path changed = Files.writeString(dir.resolve(SOURCE.getFileName()), source);
        var compiler = ToolProvider.getSystemJavaCompiler();
        var said = new StringWriter();
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            String classPath = String.join(File.pathSeparator, home(TransactionMachine.class),
                    home(Errors.class), home(Loop.class));
            boolean done = compiler.getTask(said, files, null,
                    List.of("-proc:none", "-d", dir.toString(), "-cp", classPath),
                    null, files.getJavaFileObjects(changed)).call();
            assertTrue(done, said::toString);
        }
    }

    /// The whole class path of this module would take the compiler a second to open.
    private static String home(Class<?> type) {
        return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()))
                .toString();
    }

    /// The classes of this package once more, changed ones from a folder.
    private static final class Mutated extends ClassLoader {
        private static final String PACKAGE = TransactionMachine.class.getPackageName() + ".";

        private final Path changed;

        Mutated(Path changed) {
            super(TransactionMachine.class.getClassLoader());
            this.changed = changed;
            // The simulation is to find a fault by what readers see, not by the machine's own assertions.
            setClassAssertionStatus(TransactionMachine.class.getName(), false);
        }

        long firstBroken(int seeds) throws ReflectiveOperationException {
            var simulation = loadClass(ProducerSimulation.class.getName()).getDeclaredMethod("firstBroken", int.class);
            simulation.setAccessible(true);
            return (long) simulation.invoke(null, seeds);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(PACKAGE)) return super.loadClass(name, resolve);
            synchronized (getClassLoadingLock(name)) {
                Class<?> known = findLoadedClass(name);
                return known != null ? known : define(name);
            }
        }

        private Class<?> define(String name) throws ClassNotFoundException {
            String file = name.replace('.', '/') + ".class";
            try (InputStream in = Files.exists(changed.resolve(file))
                    ? Files.newInputStream(changed.resolve(file)) : getParent().getResourceAsStream(file)) {
                if (in == null) throw new ClassNotFoundException(name);
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
