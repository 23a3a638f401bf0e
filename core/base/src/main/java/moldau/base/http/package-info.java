/// Turns settings into the routes of outgoing HTTP requests, which [moldau.base.os.OsWeb] sends.
package moldau.base.http;
