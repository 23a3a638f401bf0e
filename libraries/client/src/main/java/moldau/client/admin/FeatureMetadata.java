package moldau.client.admin;

import java.util.Map;
import java.util.Optional;

/// The cluster's finalized feature levels, and the levels that a node supports.
///
/// @param finalizedFeaturesEpoch empty if the node does not know the finalized levels yet
public record FeatureMetadata(Map<String, FinalizedVersionRange> finalizedFeatures,
        Optional<Long> finalizedFeaturesEpoch, Map<String, SupportedVersionRange> supportedFeatures) {}
