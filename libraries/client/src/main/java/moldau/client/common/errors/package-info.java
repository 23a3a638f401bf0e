/// What can go wrong between a client and its brokers, one class for each thing, under the names
/// that programs written for Kafka catch.
///
/// [moldau.client.common.errors.RetriableException] tells what may be tried again as it is, and
/// [moldau.client.common.errors.ApplicationRecoverableException] what needs a new client.
package moldau.client.common.errors;
