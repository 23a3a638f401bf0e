/// Two simulated clusters and a mirror between them, with faults in both. [moldau.trials.mirroring.MirrorTrial] tells
/// the story of one seed.
package moldau.trials.mirroring;
