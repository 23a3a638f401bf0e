/// A large cluster in the simulator, with the time that its work really takes: `moldau simulate scale`.
package moldau.trials.scale;
