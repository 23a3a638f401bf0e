/// Reads the access logs of nginx and Apache httpd into the input topic, each line exactly once.
package moldau.analytics.logs;
