package moldau.broker.api;

import java.util.Set;
import moldau.state.cluster.Features;

/// Which of Kafka's features this version has. Here, and nowhere else, one is switched on.
///
/// The cluster's levels and what a broker registers do not depend on it: brokers of Apache Kafka
/// may be in the same cluster, or come back to its directories.
public final class Offers {
    private static final Set<String> MISSING = Set.of(Features.STREAMS);

    private Offers() {}

    /// @param feature one of the names in [Features]
    public static boolean has(String feature) {
        return !MISSING.contains(feature);
    }
}
