/// The rules for registering, deleting and configuring. They take the current subjects and a request, and return the
/// records to write or throw an error. They do no I/O.
package moldau.registry.rule;
