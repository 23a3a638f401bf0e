/// What is said of records, whoever reads or writes them.
package moldau.client.common.record;
