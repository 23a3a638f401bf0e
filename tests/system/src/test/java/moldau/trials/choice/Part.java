package moldau.trials.choice;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// A part of `.ci/run`, with the paths that make it due. Whole modules are named, so a new package needs no entry.
/// The files of tests are not meant: those choose the tests that use them.
enum Part {
    LINT("(?<!\\.md)$"),
    /// The short tests. Some of them always run.
    VERIFY(),
    /// The long tests that have the tag of no other part.
    LONG("^(core|node|libraries/(client|embedded)|bin|config)/", "^moldau$", "^tools/cli/.*/cli/(server|kafka)/"),
    /// These are due with the simulator's module, whose POM says what that stands on.
    SEEDS(),
    STORED_DATA("^(core|node|libraries|services|tools|bin|tests/compatibility)/"),
    PUBLIC_API("^(core|libraries|node/server|services|tools|bin|tests/compatibility)/"),
    JAVA_17("^(core|libraries|tests/apache)/"),
    PACKAGES("/pom\\.xml$", "^moldau$", "^(bin|config|examples)/", "^\\.ci/(tour|walk)$", "^dist/(?!helm/)",
            "/server/NodeOptions", "^tests/compatibility/release", "^docs/get-started/install\\.md$"),
    CHART("^dist/(helm|image)/", "^dist/trials/(chart|kube|release|machine|in-cgroups)",
            "^tools/cli/.*/cli/(server|pod)/", "/(Monitoring|Stop)Route", "^docs/.*/kubernetes\\.md$"),
    CONNECT("^bin/(worker|connect)", "[/-]connect/", "/sql/", "/Connect[A-Z][^/]*$", "connectors\\."),
    BROWSER("^(services/(console|http)|tools/analytics)/"),
    MIXED("^(core|node/(?!server/)[^/]+)/", "/cli/kafka/"),
    TORTURE("^(core|node/(log|replication|state))/"),
    LIBRARIES("^(core|libraries|tests/apache)/"),
    SERVICES("^(core|services|tools|node/server|libraries/client)/"),
    SITE("^(docs|site)/", "\\.md$", "^\\.ci/(site|javadoc|public-api\\.sh)$", "/public-api\\.txt$",
            "/web/(tokens\\.css|icon\\.svg)$"),
    /// The long tests that are left to `.ci/release`, unless a change singles them out.
    SLOW(),
    ARM();

    private final List<Pattern> paths;

    Part(String... paths) {
        this.paths = Arrays.stream(paths).map(Pattern::compile).toList();
    }

    /// A module's README is only a page, and does not stand for the module.
    boolean isDueAfter(String path) {
        if (path.endsWith(".md") && !path.startsWith("docs/") && !path.contains("/src/")) return this == SITE;
        return paths.stream().anyMatch(each -> each.matcher(path).find());
    }

    /// Whether it runs as a whole only when it is named.
    boolean isOptional() {
        return this == SLOW || this == ARM;
    }

    /// Its name on the command line, and JUnit's tag for its tests.
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Part of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
