package moldau.trials.streams;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import moldau.client.TopicPartition;
import moldau.streams.KafkaStreams;
import moldau.streams.processor.StateRestoreListener;

/// An application in a process of its own, which can be killed.
final class CountingProcess {
    /// Begins a line that says how many records a store was missing before its task could run.
    static final String RESTORED = "restored ";
    /// Begins a line that says of how many tasks the state is here, up to the last few records.
    static final String READY = "ready ";

    private static final long FEW = 200;
    private static final long LOOK_MS = 50;

    private CountingProcess() {}

    /// Runs [CountedWords] with the settings given, each as `key=value`.
    public static void main(String[] args) throws InterruptedException {
        Properties settings = new Properties();
        for (String each : args) settings.put(each.split("=", 2)[0], each.split("=", 2)[1]);
        KafkaStreams streams = new KafkaStreams(CountedWords.ours(true), settings);
        streams.setGlobalStateRestoreListener(new Telling());
        streams.start();
        long told = -1;
        while (true) {
            long ready = ready(streams);
            if (ready != told) System.out.println(READY + ready);
            told = ready;
            Thread.sleep(LOOK_MS);
        }
    }

    private static long ready(KafkaStreams streams) {
        return streams.allLocalStorePartitionLags().values().stream().flatMap(each -> each.values().stream())
                .filter(each -> each.offsetLag() <= FEW).count();
    }

    private static final class Telling implements StateRestoreListener {
        @Override
        public void onRestoreStart(TopicPartition partition, String store, long first, long end) {}

        @Override
        public void onBatchRestored(TopicPartition partition, String store, long last, long count) {}

        @Override
        public void onRestoreEnd(TopicPartition partition, String store, long total) {
            System.out.println(RESTORED + total);
        }
    }

    static Process start(Properties settings, Path log) throws IOException {
        return start(settings, log, "");
    }

    /// @param first comes before the class path of the tests, with its separator
    static Process start(Properties settings, Path log, String first) throws IOException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java",
                "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-ea:moldau...",
                "--enable-native-access=ALL-UNNAMED", "-cp",
                first + System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                CountingProcess.class.getName()));
        for (Map.Entry<Object, Object> each : settings.entrySet()) {
            command.add(each.getKey() + "=" + each.getValue());
        }
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }
}
