package moldau.kafkatests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// ClassRunner LIST RESULTS TIMEOUT_S [EXCLUDE]: runs the classes (or Class#method) of LIST one after the other and
/// appends a line "class method invocation seconds status reason" (tabs) per test to RESULTS. What it or its
/// siblings (results.*.tsv) already have is not run again, so that after a hang ([#GO_ON]) the same command
/// goes on with the rest.
public final class ClassRunner {
    /// The exit status that asks to be started again for the rest.
    static final int GO_ON = 99;
    /// Tests leave threads and native memory behind.
    private static final int CLASSES_OF_A_MACHINE = 80;

    private static Path results;
    private static long timeoutMs;
    private static final Map<String, Long> RUNNING = new ConcurrentHashMap<>();
    private static volatile String currentClass = "";
    private static volatile long lastEvent = System.currentTimeMillis();
    private static final Set<String> DONE = ConcurrentHashMap.newKeySet();
    private static final Set<String> EXCLUDED = ConcurrentHashMap.newKeySet();

    public static void main(String[] args) throws Exception {
        List<String> list = lines(Path.of(args[0]));
        results = Path.of(args[1]);
        timeoutMs = Long.parseLong(args[2]) * 1000;
        if (args.length > 3 && Files.isRegularFile(Path.of(args[3])))
            EXCLUDED.addAll(lines(Path.of(args[3])));
        Set<String> doneClasses = new HashSet<>();
        try (var siblings =
                Files.newDirectoryStream(results.toAbsolutePath().getParent(), "results.*.tsv")) {
            for (Path p : siblings)
                for (String l : Files.readAllLines(p)) {
                    String[] f = l.split("\t");
                    if (f[1].equals("*")) doneClasses.add(f[0]);
                    else DONE.add(f[0] + "#" + f[1] + "|" + f[2]);
                }
        }
        Thread w = new Thread(ClassRunner::watch, "kit-watchdog");
        w.setDaemon(true);
        w.start();
        virtualThreads();
        // The JDK's timer thread for futures never ends either.
        new CompletableFuture<Void>().completeOnTimeout(null, 1, TimeUnit.MILLISECONDS).join();
        int count = 0;
        for (String entry : list) {
            String cls = entry.contains("#") ? entry.substring(0, entry.indexOf('#')) : entry;
            if (doneClasses.contains(cls) || EXCLUDED.contains(cls)) continue;
            if (count++ >= CLASSES_OF_A_MACHINE) Runtime.getRuntime().exit(GO_ON);
            currentClass = cls;
            lastEvent = System.currentTimeMillis();
            LauncherDiscoveryRequest r =
                    LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectClass(cls))
                            .filters(
                                    (PostDiscoveryFilter)
                                            d -> {
                                                TestSource s = d.getSource().orElse(null);
                                                if (s instanceof MethodSource m) {
                                                    String k =
                                                            m.getClassName()
                                                                    + "#"
                                                                    + m.getMethodName();
                                                    if (entry.contains("#")
                                                            && !entry.endsWith(
                                                                    "#" + m.getMethodName()))
                                                        return FilterResult.excluded("");
                                                    return FilterResult.includedIf(
                                                            !DONE.contains(k + "|")
                                                                    && !EXCLUDED.contains(k));
                                                }
                                                return FilterResult.included("");
                                            })
                            .configurationParameter(
                                    "junit.jupiter.extensions.autodetection.enabled", "true")
                            .configurationParameter(
                                    "junit.jupiter.execution.timeout.testable.method.default",
                                    timeoutMs / 1000 + " s")
                            .build();
            int[] n = {0};
            LauncherFactory.create().execute(r, new Listener(n));
            if (!entry.contains("#")) record(cls, "*", "", 0, "done", n[0] + " tests");
        }
        Runtime.getRuntime().exit(0);
    }

    private static List<String> lines(Path p) throws IOException {
        List<String> r = new ArrayList<>();
        for (String l : Files.readAllLines(p)) {
            String t = l.split("\t")[0].trim();
            if (!t.isEmpty() && !t.startsWith("# ")) r.add(t);
        }
        return r;
    }

    /// The JDK's own threads behind them are to be there before a test that looks for leaked threads.
    private static void virtualThreads() throws InterruptedException {
        Object lock = new Object();
        Thread t;
        synchronized (lock) {
            t =
                    Thread.ofVirtual()
                            .start(
                                    () -> {
                                        synchronized (lock) {
                                            try {
                                                Thread.sleep(10);
                                            } catch (InterruptedException e) {
                                                throw new IllegalStateException(e);
                                            }
                                        }
                                    });
            Thread.sleep(50);
        }
        t.join();
    }

    private static void watch() {
        while (true) {
            try {
                Thread.sleep(1000);
            } catch (InterruptedException e) {
                return;
            }
            if (System.currentTimeMillis() - lastEvent > timeoutMs + 5_000) {
                if (RUNNING.isEmpty())
                    record(
                            currentClass,
                            "*",
                            "",
                            timeoutMs / 1000.0,
                            "fail",
                            "hung outside of a test");
                else
                    for (String k : RUNNING.keySet()) {
                        String[] f = k.split("\t", -1);
                        record(f[0], f[1], f[2], timeoutMs / 1000.0, "fail", "hung");
                    }
                ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
                Runtime.getRuntime().halt(GO_ON);
            }
        }
    }

    private static synchronized void record(
            String cls,
            String method,
            String invocation,
            double seconds,
            String status,
            String reason) {
        String line =
                String.join(
                                "\t",
                                cls,
                                method,
                                clean(invocation, 300),
                                String.format(Locale.ROOT, "%.1f", seconds),
                                status,
                                clean(reason, 300))
                        + "\n";
        try {
            Files.writeString(results, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        if (!method.equals("*") || status.equals("fail")) System.out.print(line);
    }

    /// Empty for a plain test; "[2] Combined" for a cluster type's invocation; else what JUnit shows.
    private static String invocation(String method, String display) {
        if (display.matches(Pattern.quote(method) + "\\([^()]*\\)")) return "";
        Matcher m =
                Pattern.compile(".*?(\\[\\d+\\]) Type=Raft-(\\w+),.*", Pattern.DOTALL)
                        .matcher(display);
        String c = clean(m.matches() ? m.group(1) + " " + m.group(2) : display, 2000);
        return c.length() <= 120
                ? c
                : c.substring(0, 120) + "~" + Integer.toHexString(c.hashCode());
    }

    private static String clean(String s, int max) {
        String r =
                s == null
                        ? ""
                        : s.replaceAll("[\\s\\p{Cntrl}]+", " ")
                                .replaceAll("@[0-9a-f]{6,8}\\b", "@x");
        return r.length() > max ? r.substring(0, max) : r;
    }

    private static final class Listener implements TestExecutionListener {
        private final Map<String, Long> starts = new ConcurrentHashMap<>();
        private final int[] n;

        Listener(int[] n) {
            this.n = n;
        }

        private static String[] name(TestIdentifier t) {
            TestSource s = t.getSource().orElse(null);
            if (s instanceof MethodSource m) {
                return new String[] {
                    m.getClassName(),
                    m.getMethodName(),
                    invocation(m.getMethodName(), t.getDisplayName())
                };
            }
            if (s instanceof ClassSource c) return new String[] {c.getClassName(), "(class)", ""};
            return new String[] {currentClass, t.getDisplayName(), ""};
        }

        @Override
        public void executionStarted(TestIdentifier t) {
            lastEvent = System.currentTimeMillis();
            starts.put(t.getUniqueId(), lastEvent);
            if (t.isTest()) RUNNING.put(String.join("\t", name(t)).replace("\n", " "), lastEvent);
        }

        @Override
        public void executionFinished(TestIdentifier t, TestExecutionResult r) {
            lastEvent = System.currentTimeMillis();
            if (t.isTest()) RUNNING.remove(String.join("\t", name(t)).replace("\n", " "));
            boolean ok = r.getStatus() == TestExecutionResult.Status.SUCCESSFUL;
            if (!t.isTest() && ok) return;
            n[0]++;
            String[] f = name(t);
            double s = (lastEvent - starts.getOrDefault(t.getUniqueId(), lastEvent)) / 1000.0;
            String status =
                    ok
                            ? "pass"
                            : r.getStatus() == TestExecutionResult.Status.ABORTED ? "skip" : "fail";
            record(f[0], f[1], f[2], s, status, r.getThrowable().map(Listener::reason).orElse(""));
            if (status.equals("fail"))
                r.getThrowable().ifPresent(Throwable::printStackTrace);
        }

        @Override
        public void executionSkipped(TestIdentifier t, String reason) {
            lastEvent = System.currentTimeMillis();
            if (reason.contains("kit: ")) return;
            String[] f = name(t);
            n[0]++;
            record(f[0], f[1], f[2], 0, "skip", reason);
        }

        private static String reason(Throwable t) {
            StringBuilder b = new StringBuilder();
            for (Throwable c = t; c != null; c = c.getCause() == c ? null : c.getCause()) {
                if (c instanceof LinkageError && c.getMessage() != null)
                    return missing((LinkageError) c);
                if (b.length() < 260)
                    b.append(b.length() > 0 ? " <- " : "")
                            .append(
                                    c.toString().length() > 150
                                            ? c.toString().substring(0, 150)
                                            : c);
            }
            for (StackTraceElement e : t.getStackTrace())
                if (e.getClassName().startsWith("moldau.kafkatests.")
                        || e.getClassName().equals(currentClass)) {
                    b.insert(0, "@" + e.getMethodName() + ":" + e.getLineNumber() + " ");
                    break;
                }
            return b.toString();
        }

        /// What the product lacks, in one line that is the same wherever it is lacking.
        private static String missing(LinkageError e) {
            if (e instanceof MissingClass) return e.getMessage();
            Matcher before =
                    Pattern.compile("Exception \\S+MissingClass: (.*?)( \\[in thread.*)?")
                            .matcher(
                                    e.getCause() == null || e.getCause().getMessage() == null
                                            ? ""
                                            : e.getCause().getMessage());
            if (before.matches()) return before.group(1);
            String m =
                    e.getMessage()
                            .replaceAll("org\\.apache\\.kafka\\.", "")
                            .replaceAll(
                                    "Receiver class \\S+ does not define .* the resolved method",
                                    "not implemented");
            return e instanceof NoSuchMethodError || e instanceof NoSuchFieldError
                    ? "missing member " + m
                    : e.getClass().getSimpleName() + " " + m.replaceAll("\\s+", " ");
        }
    }

    /// Leaves out single invocations: named in the exclude file as Class#method|invocation, or done. Where a test
    /// shuffles its invocations, Class#method|~text names those that contain the text.
    public static final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext c) {
            if (c.getTestMethod().isEmpty()) return ConditionEvaluationResult.enabled("");
            String m = c.getTestMethod().get().getName();
            String k =
                    c.getRequiredTestClass().getName()
                            + "#"
                            + m
                            + "|"
                            + invocation(m, c.getDisplayName());
            String prefix = c.getRequiredTestClass().getName() + "#" + m + "|~";
            boolean isNamedByPart = EXCLUDED.stream().anyMatch(
                    each -> each.startsWith(prefix) && c.getDisplayName().contains(each.substring(prefix.length())));
            return isNamedByPart || EXCLUDED.contains(k) || DONE.contains(k)
                    ? ConditionEvaluationResult.disabled("kit: excluded or done")
                    : ConditionEvaluationResult.enabled("");
        }
    }
}
