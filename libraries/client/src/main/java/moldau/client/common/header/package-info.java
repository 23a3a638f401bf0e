/// Headers of records.
package moldau.client.common.header;
