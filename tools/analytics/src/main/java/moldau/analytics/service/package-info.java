/// Runs the Streams program as a service, and serves its dashboard. [AnalyticsService] puts the parts together.
package moldau.analytics.service;
