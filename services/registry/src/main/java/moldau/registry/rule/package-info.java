/// What may be registered, deleted and set: subjects and a wish in, records or a refusal out. No I/O.
package moldau.registry.rule;
