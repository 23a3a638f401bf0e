/// What the Helm chart runs before its nodes start: [ReleasePreparation] generates the credentials of a release, and
/// [PodPreparation] is the init container of each pod.
package moldau.cli.pod;
