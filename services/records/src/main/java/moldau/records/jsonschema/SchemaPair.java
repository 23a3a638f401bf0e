package moldau.records.jsonschema;

/// Two parts of JSON Schemas. Pairs are equal if they have the very same parts, because schemas can be cyclic.
///
/// @param path where the first one stands, for messages
record SchemaPair(Object first, Object second, String path) {
    @Override
    public boolean equals(Object other) {
        return other instanceof SchemaPair pair && first == pair.first && second == pair.second;
    }

    @Override
    public int hashCode() {
        return 31 * System.identityHashCode(first) + System.identityHashCode(second);
    }
}
