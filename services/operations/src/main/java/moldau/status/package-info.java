/// What operators find out, the same for the console's pages and for the commands.
package moldau.status;
