/// What a broker tells its clients about the schema registry.
package moldau.wire.registry;
