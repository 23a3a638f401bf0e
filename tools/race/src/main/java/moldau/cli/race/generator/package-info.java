/// The load generator of `moldau race --only cluster`. It speaks the Kafka protocol itself and sends prepared batches,
/// so that a record costs it little more than the kernel's copies. Read `LoadGenerator` first.
package moldau.cli.race.generator;
