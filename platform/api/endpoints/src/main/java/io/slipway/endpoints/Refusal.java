package io.slipway.endpoints;

/**
 * A load balancer leaves out one version of an app, because of its labels.
 *
 * @param configuredAt identifies the version, as the feed for load balancers writes it
 * @param reason for users
 */
public record Refusal(String app, String configuredAt, String reason) {}
