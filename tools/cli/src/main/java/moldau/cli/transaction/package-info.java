/// `moldau txn`: transactions of producers.
package moldau.cli.transaction;
