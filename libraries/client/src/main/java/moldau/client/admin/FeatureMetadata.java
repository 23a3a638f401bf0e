package moldau.client.admin;

import java.util.Map;
import java.util.Optional;

/// The levels at which a cluster has its features, and those that a node's software could have.
///
/// @param finalizedFeaturesEpoch empty if the node does not know the levels yet
public record FeatureMetadata(Map<String, FinalizedVersionRange> finalizedFeatures,
        Optional<Long> finalizedFeaturesEpoch, Map<String, SupportedVersionRange> supportedFeatures) {}
