package moldau.registry.rule;

import static java.util.Collections.synchronizedMap;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import moldau.base.failure.InputLimit;
import moldau.records.format.ParsedSchema;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaType;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;

/// Parses schemas with their references, and keeps them in an LRU cache. Thread-safe.
public final class SchemaCache {
    /// The estimated memory of a parsed schema per character of its text.
    private static final int BYTES_PER_CHAR = 20;
    private static final int KEPT_BYTES_MAX = 20 << 20;
    private static final int SCHEMAS_MAX = 500;
    private static final int REFERENCES_MAX = 1_000;
    /// Parsing a large schema takes tens of megabytes.
    private static final int PARSED_AT_ONCE = 2;

    /// The cache key, which holds everything that a parsed schema depends on.
    private record Texts(String type, String text, SequencedMap<String, String> references) {
        long size() {
            return text.length() + references.values().stream().mapToLong(String::length).sum();
        }

        long parsedBytes() {
            return size() * BYTES_PER_CHAR;
        }
    }

    /// What is remembered of a stored version's identity, also after its parsed schema has left the cache.
    ///
    /// @param sourceHash of all that the identity was worked out from
    private record Fingerprint(int sourceHash, int identityHash) {}

    /// Where the memory for parsed schemas comes from.
    public interface Memory {
        Memory UNLIMITED = new Memory() {
            @Override
            public boolean add(long bytes) {
                return true;
            }

            @Override
            public void remove(long bytes) {}
        };

        /// Reserves memory, and may wait for it. Returns false if none is available.
        boolean add(long bytes);

        void remove(long bytes);
    }

    private final long keptBytesMax;
    private final long schemaBytesMax;
    private final Memory memory;
    private final SequencedMap<Texts, ParsedSchema> kept = new LinkedHashMap<>(16, 0.75f, true);
    /// For the plain and the normalized identities. An entry goes when its version has left the registry's snapshots.
    private final Map<SubjectVersion, Fingerprint> fingerprints = synchronizedMap(new WeakHashMap<>());
    private final Map<SubjectVersion, Fingerprint> normalFingerprints = synchronizedMap(new WeakHashMap<>());
    private final Semaphore parsing = new Semaphore(PARSED_AT_ONCE, true);
    private long keptBytes;

    public SchemaCache() {
        this(KEPT_BYTES_MAX, Long.MAX_VALUE, Memory.UNLIMITED);
    }

    /// @param keptBytesMax the cache's capacity; a larger schema is cached alone
    /// @param schemaBytesMax a schema that needs more memory is refused
    public SchemaCache(long keptBytesMax, long schemaBytesMax, Memory memory) {
        this.keptBytesMax = Math.min(keptBytesMax, KEPT_BYTES_MAX);
        this.schemaBytesMax = schemaBytesMax;
        this.memory = memory;
    }

    /// The most memory that one parsed schema may take. The texts of all schemas together may take as much.
    long schemaBytesMax() {
        return schemaBytesMax;
    }

    /// @param context the context in which unqualified references are resolved
    /// @param versions looks up a version by subject and number, or returns null
    /// @throws RegistryError if the schema is invalid, or a reference is missing
    public ParsedSchema parse(SchemaDefinition definition, String context,
            BiFunction<String, Integer, SubjectVersion> versions) {
        return parse(definition, texts(definition, context, versions), true);
    }

    /// As [#parse], for one of many old versions, which is kept only if there is room. A long history would otherwise
    /// push out all else at each check, and its schemas would live just long enough to fill the old generation.
    ParsedSchema parseInPassing(SubjectVersion stored, BiFunction<String, Integer, SubjectVersion> versions) {
        return parse(stored.definition(), texts(stored.definition(), stored.context(), versions), false);
    }

    /// As [#parse], for the schema of a request. A small one can refer to more text than the heap could hold parsed.
    ParsedSchema parseSent(SchemaDefinition definition, String context,
            BiFunction<String, Integer, SubjectVersion> versions) {
        Texts texts = texts(definition, context, versions);
        if (texts.size() <= InputLimit.SCHEMA.max()) return parse(definition, texts, true);
        throw new RegistryError(RegistryError.TOO_LARGE, InputLimit.SCHEMA.refusal("the schema with its references"));
    }

    /// Whether a stored version has this [ParsedSchema#identity]. Each new schema is compared with all versions of its
    /// subject, so a version is parsed again only if it is likely to match.
    boolean hasIdentity(SubjectVersion stored, String identity, boolean normalize,
            BiFunction<String, Integer, SubjectVersion> versions) {
        Texts texts = texts(stored.definition(), stored.context(), versions);
        Map<SubjectVersion, Fingerprint> known = normalize ? normalFingerprints : fingerprints;
        Fingerprint earlier = known.get(stored);
        boolean isKnown = earlier != null && earlier.sourceHash == texts.hashCode();
        if (isKnown && earlier.identityHash != identity.hashCode()) return false;
        String own = parse(stored.definition(), texts, isKnown).identity(normalize);
        known.put(stored, new Fingerprint(texts.hashCode(), own.hashCode()));
        return own.equals(identity);
    }

    private static Texts texts(SchemaDefinition definition, String context,
            BiFunction<String, Integer, SubjectVersion> versions) {
        var references = new LinkedHashMap<String, String>();
        gather(definition, context, versions, new HashSet<>(), references);
        return new Texts(definition.type(), definition.text(), references);
    }

    /// @param displaces whether other schemas leave the cache for this one
    private ParsedSchema parse(SchemaDefinition definition, Texts texts, boolean displaces) {
        synchronized (kept) {
            ParsedSchema known = kept.get(texts);
            if (known != null) return known;
        }
        if (texts.parsedBytes() > schemaBytesMax) {
            throw new RegistryError(RegistryError.TOO_LARGE, "the schema and its references are too large for this"
                    + " node's heap, which allows " + schemaBytesMax / BYTES_PER_CHAR + " characters");
        }
        parsing.acquireUninterruptibly();
        try {
            // A schema that is larger than the whole cache needs the memory of the others.
            return parseAndKeep(definition, texts, displaces || texts.parsedBytes() > keptBytesMax);
        } finally {
            parsing.release();
        }
    }

    private ParsedSchema parseAndKeep(SchemaDefinition definition, Texts texts, boolean displaces) {
        synchronized (kept) {
            if (displaces) makeRoom(texts.parsedBytes());
        }
        if (!memory.add(texts.parsedBytes())) {
            throw new RegistryError(RegistryError.STORE_FAILED, "the node has no memory for the schema; try again");
        }
        boolean isKept = false;
        try {
            ParsedSchema parsed = SchemaType.named(definition.type()).parse(definition.text(), texts.references);
            synchronized (kept) {
                if (displaces) makeRoom(texts.parsedBytes());
                isKept = hasRoom(texts.parsedBytes()) && kept.put(texts, parsed) == null;
                if (isKept) keptBytes += texts.parsedBytes();
            }
            return parsed;
        } catch (IllegalArgumentException e) {
            throw invalid(definition, e);
        } finally {
            if (!isKept) memory.remove(texts.parsedBytes());
        }
    }

    private boolean hasRoom(long bytes) {
        return kept.isEmpty() || keptBytes + bytes <= keptBytesMax && kept.size() < SCHEMAS_MAX;
    }

    private void makeRoom(long bytes) {
        while (!hasRoom(bytes)) {
            long freed = kept.pollFirstEntry().getKey().parsedBytes();
            keptBytes -= freed;
            memory.remove(freed);
        }
    }

    static RegistryError invalid(SchemaDefinition definition, IllegalArgumentException why) {
        return new RegistryError(RegistryError.INVALID_SCHEMA,
                "invalid " + definition.type() + " schema: " + why.getMessage());
    }

    private static void gather(SchemaDefinition definition, String context,
            BiFunction<String, Integer, SubjectVersion> versions, Set<String> seen, Map<String, String> into) {
        for (SchemaDefinition.Use each : definition.references()) {
            if (!seen.add(each.name())) continue;
            if (seen.size() > REFERENCES_MAX) {
                throw new RegistryError(RegistryError.TOO_LARGE,
                        "the schema has more than " + REFERENCES_MAX + " references");
            }
            String subject = SubjectNames.in(context, each.subject());
            SubjectVersion found = versions.apply(subject, each.version());
            if (found == null) throw missing(each);
            gather(found.definition(), SubjectNames.context(subject), versions, seen, into);
            into.put(each.name(), found.definition().text());
        }
    }

    static RegistryError missing(SchemaDefinition.Use reference) {
        return new RegistryError(RegistryError.INVALID_SCHEMA, "the reference '" + reference.name() + "' points to "
                + (reference.version() < 0 ? "" : "version " + reference.version() + " of ") + "'" + reference.subject()
                + "', which does not exist");
    }
}
