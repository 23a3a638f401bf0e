/// What the three formats share: the types of values, the sinks that take them, and the plans that give them their
/// meaning. Each format implements [ParsedSchema] in its own package, whose libraries load with its first schema.
package moldau.records.format;
