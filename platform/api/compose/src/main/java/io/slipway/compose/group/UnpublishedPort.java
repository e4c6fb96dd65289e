package io.slipway.compose.group;

/**
 * A port that the file keeps private, but that has a host port.
 *
 * @param index its place among the app's ports
 */
public record UnpublishedPort(String app, int index, int containerPort, String protocol) {}
