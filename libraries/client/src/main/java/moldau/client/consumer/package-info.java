/// Records and offsets as programs that read them know them.
package moldau.client.consumer;
