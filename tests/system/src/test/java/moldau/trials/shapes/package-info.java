/// Other clients read every shape of log that Moldau writes.
package moldau.trials.shapes;
