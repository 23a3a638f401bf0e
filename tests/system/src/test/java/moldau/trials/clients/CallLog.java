package moldau.trials.clients;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;

/// What one run of [RandomCalls] has called and got, in words that are the same for both clients.
final class CallLog {
    static final String OK = "ok";

    private final List<String> lines = new ArrayList<>();
    private final String name;

    /// @param name of the run, which is left out
    CallLog(String name) {
        this.name = name;
    }

    List<String> lines() {
        return lines;
    }

    void say(String call, Object outcome) {
        lines.add((call + " -> " + outcome).replace(name + "_", "").replace(name, "NAME"));
    }

    /// @return whether the call returned
    boolean run(String call, Runnable code) {
        String outcome = outcome(() -> {
            code.run();
            return OK;
        });
        say(call, outcome);
        return outcome.equals(OK);
    }

    void ask(String call, Callable<?> code) {
        say(call, outcome(code));
    }

    static String outcome(Callable<?> code) {
        try {
            return String.valueOf(code.call());
        } catch (ExecutionException e) {
            return "later " + describe(e.getCause());
        } catch (Exception e) {
            return describe(e);
        }
    }

    /// Programs decide by the class, and by the cause if the class says nothing. Messages differ on purpose.
    static String describe(Throwable thrown) {
        if (thrown == null) return OK;
        boolean isWrapped = thrown.getClass() == KafkaException.class && thrown.getCause() != null;
        return thrown.getClass().getSimpleName() + (isWrapped ? " of " + describe(thrown.getCause()) : "");
    }

    static List<String> sorted(Collection<?> all) {
        return all.stream().map(String::valueOf).sorted().toList();
    }
}
