/// Settings of clients and streams as names and values that are checked.
package moldau.client.common.config;
