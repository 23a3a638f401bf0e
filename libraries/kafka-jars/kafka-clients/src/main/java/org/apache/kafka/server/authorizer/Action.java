package org.apache.kafka.server.authorizer;

import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourcePattern;

/// What somebody wants to do to one resource.
///
/// @param resourceReferenceCount how often the request names it
/// @param logIfAllowed whether a yes belongs into an audit
/// @param logIfDenied whether a no does; not where the resource is only left out of a list
public record Action(
        AclOperation operation, ResourcePattern resourcePattern, int resourceReferenceCount, boolean logIfAllowed,
        boolean logIfDenied) {}
