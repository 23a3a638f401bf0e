package moldau.cli.migrate;

import java.util.List;
import java.util.regex.Pattern;

/// Libraries of others that are compiled against Apache Kafka's interfaces. Their serdes, interceptors and templates
/// do not fit a program whose imports are ours.
final class KafkaLibraries {
    /// Makers all of whose classes are for Kafka, and frameworks of which a package `kafka` is.
    private static final Pattern IMPORT = Pattern.compile(
            "(?m)^\\s*import\\s+(?:static\\s+)?((?:io\\.confluent|io\\.apicurio\\.registry\\.serde|io\\.strimzi"
            + "|(?:org\\.springframework|io\\.micrometer|io\\.opentelemetry|io\\.smallrye|io\\.quarkus|io\\.micronaut"
            + "|io\\.vertx|io\\.cloudevents|org\\.apache\\.(?!kafka)\\w+|reactor|akka|brave|zio|fs2)[\\w.]*\\.kafka"
            + "|com\\.amazonaws\\.services\\.schemaregistry|software\\.amazon\\.msk)\\b[\\w.]*\\w)");

    private KafkaLibraries() {}

    /// What a source imports of them.
    static List<Rewritten.Left> in(String source) {
        String code = SourceText.codeOf(source);
        return IMPORT.matcher(code).results().map(found -> new Rewritten.Left(
                1 + (int) code.chars().limit(found.start(1)).filter(each -> each == '\n').count(), found.group(1)))
                .toList();
    }
}
