/// `moldau analytics`: web analytics for one's own sites. The program itself is in the module `demo`.
package moldau.cli.analytics;
