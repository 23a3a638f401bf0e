/// Administration as programs written for Kafka know it: [moldau.client.admin.Admin].
package moldau.client.admin;
