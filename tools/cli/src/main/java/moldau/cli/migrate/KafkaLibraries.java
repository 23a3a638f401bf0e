package moldau.cli.migrate;

import java.util.List;
import java.util.regex.Pattern;

/// Detects third-party libraries that are compiled against Apache Kafka's interfaces. Their serdes, interceptors and
/// templates do not work in a program that imports Moldau's classes instead.
final class KafkaLibraries {
    /// Matches imports from Kafka-specific vendors, and from the `kafka` packages of general frameworks.
    private static final Pattern IMPORT = Pattern.compile(
            "(?m)^\\s*import\\s+(?:static\\s+)?((?:io\\.confluent|io\\.apicurio\\.registry\\.serde|io\\.strimzi"
            + "|(?:org\\.springframework|io\\.micrometer|io\\.opentelemetry|io\\.smallrye|io\\.quarkus|io\\.micronaut"
            + "|io\\.vertx|io\\.cloudevents|org\\.apache\\.(?!kafka)\\w+|reactor|akka|brave|zio|fs2)[\\w.]*\\.kafka"
            + "|com\\.amazonaws\\.services\\.schemaregistry|software\\.amazon\\.msk)\\b[\\w.]*\\w)");

    private KafkaLibraries() {}

    /// Returns the imports of third-party Kafka libraries in a source file.
    static List<Rewritten.Left> in(String source) {
        String code = SourceText.codeOf(source);
        return IMPORT.matcher(code).results().map(found -> new Rewritten.Left(
                1 + (int) code.chars().limit(found.start(1)).filter(each -> each == '\n').count(), found.group(1)))
                .toList();
    }
}
