/// The REST APIs of Confluent's and Apicurio's registries, independent of any HTTP server, and a client for Confluent's
/// API.
package moldau.registry.rest;
