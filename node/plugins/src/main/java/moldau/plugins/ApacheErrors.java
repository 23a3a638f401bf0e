package moldau.plugins;

import java.util.HashMap;
import java.util.Map;
import moldau.state.cluster.Problem;
import moldau.wire.Errors;
import moldau.wire.WireWriter;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.Translation;

/// The error of the protocol that an exception of Kafka's stands for.
final class ApacheErrors {
    private static final Map<Class<?>, Short> CODES = new HashMap<>();

    static {
        for (short code = 1; code < WireWriter.ERRORS; code++) {
            CODES.putIfAbsent(Translation.of(code, "").getClass(), code);
        }
    }

    private ApacheErrors() {}

    /// Maps an exception to the error code of its class, or of the nearest superclass that has one.
    static Problem problem(ApiException said) {
        for (Class<?> type = said.getClass(); type != ApiException.class; type = type.getSuperclass()) {
            if (CODES.containsKey(type)) return new Problem(CODES.get(type), said.getMessage());
        }
        return new Problem(Errors.UNKNOWN_SERVER_ERROR, said.getMessage());
    }
}
