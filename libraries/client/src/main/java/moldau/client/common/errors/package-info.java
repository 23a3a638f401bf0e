/// The exceptions of Kafka's client API, with one class for each error.
///
/// After a [moldau.client.common.errors.RetriableException], the same operation may succeed. After an
/// [moldau.client.common.errors.ApplicationRecoverableException], the program needs a new client.
package moldau.client.common.errors;
