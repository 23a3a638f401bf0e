/// The REST APIs of Confluent and Apicurio, apart from any server of HTTP, and a client of the first.
package moldau.registry.rest;
