package io.slipway.alerts.message;

/**
 * The sender of messages.
 *
 * @param cluster its name
 * @param url of its web UI
 */
public record Origin(String cluster, String url) {}
