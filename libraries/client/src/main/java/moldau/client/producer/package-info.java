/// Records and what becomes of them as programs that send them know them.
package moldau.client.producer;
