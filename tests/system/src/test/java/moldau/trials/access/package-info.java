/// Who may do what, beside Apache Kafka's own authorizer and controller.
package moldau.trials.access;
