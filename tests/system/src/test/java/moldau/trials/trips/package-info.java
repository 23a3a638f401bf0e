/// Counts the requests and round trips of commands and of the admin client.
package moldau.trials.trips;
