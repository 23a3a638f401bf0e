/// The scripts in `.ci`, each run in a small git repository of its own.
package moldau.trials.ci;
