/// What is no part of Kafka's promise, and is used by so many programs that it is here too.
package moldau.client.common.internals;
